# SPDX-License-Identifier: GPL-2.0-or-later
#
# With a qnetd, PostgreSQL's primary loses power again and again. history gives the time that a client has waited.
# Needs: own-cluster

. "${here:?}/lab/database.sh"

make_database
play_rounds votes
