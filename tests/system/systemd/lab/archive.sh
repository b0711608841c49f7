# SPDX-License-Identifier: GPL-2.0-or-later
#
# A node has no way to Debian's archive, so it gets an archive of its own.

# offer_package NODE PACKAGE [SED-SCRIPT]: the package is made from the installed files. The script edits its fields.
offer_package() {
	# shellcheck disable=SC2016 # for the shell of the node
	on "$1" sh -e -c '
		mkdir -p "/tmp/$1/DEBIAN" && cd "/tmp/$1"
		for file in $(dpkg --listfiles "$1"); do
			[ ! -f "$file" ] || cp --parents "$file" .
		done
		dpkg --status "$1" | grep -v -e ^Status: -e ^Conffiles: -e "^ /" | sed "$2" >DEBIAN/control
		for file in /var/lib/dpkg/info/"$1"[.:]*; do
			[ "${file##*.}" = list ] || cp "$file" "DEBIAN/${file##*.}"
		done
		cd /srv && dpkg-deb -Znone --build "/tmp/$1" . && dpkg-scanpackages . >Packages
		echo "deb [trusted=yes] file:/srv ./" >/etc/apt/sources.list && apt-get update' sh "$2" "${3:-}"
}
