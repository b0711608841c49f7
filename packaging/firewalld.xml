<?xml version="1.0" encoding="utf-8"?>
<!-- SPDX-License-Identifier: GPL-2.0-or-later -->
<service>
  <short>qarb witness</short>
  <description>The witness keeps quorum disks for Corosync clusters that use qarb. Allow this service on the witness, for the nodes of those clusters.</description>
  <port protocol="tcp" port="10809"/>
</service>
