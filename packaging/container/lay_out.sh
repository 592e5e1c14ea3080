#!/usr/bin/env bash
# lay_out.sh BIN FOLDER: puts the files of the image into FOLDER/root, and its empty volume into FOLDER/data.
# They are the two programs of BIN, the libraries that they load, certificate authorities and time zones. There is no shell.
set -euo pipefail
umask 022
programs=("$1/statushived" "$1/statushivectl")
root=$2/root
mkdir -p "$root"/{etc/ssl/certs,usr/bin,usr/share/doc} "$2/data"
cp "${programs[@]}" "$root/usr/bin"
ldd "${programs[@]}" | grep -o '/[^ ]*\.so[^ ]*' | sort -u | xargs cp --parents -t "$root"
cp -r /usr/share/zoneinfo "$root/usr/share"
# Debian's, without those that this machine trusts besides.
cat /usr/share/ca-certificates/mozilla/*.crt >"$root/etc/ssl/certs/ca-certificates.crt"
echo 'statushive:x:10001:10001::/data:' >"$root/etc/passwd"
echo 'statushive:x:10001:' >"$root/etc/group"
