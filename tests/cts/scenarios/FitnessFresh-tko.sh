# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034
SCENARIO_TEXT="A check of the gateway that needs ten failures still decides a split against the node without clients"
lab_checked_pair witness
LAB_QARB=${FITNESS_ROUTER/tko: 2/tko: 10}
LAB_QARB=${LAB_QARB/10.77.0.99/$(lab_addr "$FITNESS_CLIENT")}

scenario_boot() { lab_client_boot; }
scenario() { scene_clientless; }
