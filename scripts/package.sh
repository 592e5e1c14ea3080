#!/usr/bin/env bash
# package.sh [deb] [archive] [image]: builds the programs, and makes of them in build/packages what is named, or all
# three, with checksums. The image needs root, or buildah set up for your user.
set -euo pipefail
umask 022
cd "$(dirname "${BASH_SOURCE[0]}")/.."
[ $# -gt 0 ] || set -- deb archive image
for wanted in "$@"; do
  [[ $wanted =~ ^(deb|archive|image)$ ]] || { echo "usage: package.sh [deb] [archive] [image]" >&2; exit 2; }
done
scripts/install_packages.sh package
scripts/quickstart.sh --no-start

# Each commit's package is newer than those before it.
version=${STATUSHIVE_PACKAGE_VERSION:-$(build/release/bin/statushived --version | cut -d' ' -f2)+$(git rev-list --count HEAD)}
SOURCE_DATE_EPOCH=$(git log -1 --format=%ct)
export SOURCE_DATE_EPOCH
out=${STATUSHIVE_PACKAGE_DIR:-$PWD/build/packages}
work=$PWD/build/packaging
staged=$work/staged
rm -rf "$work"
mkdir -p "$out" "$work"
rm -f "$out"/statushive[-_]*

libraries() { ldd "$staged"/bin/* | grep -o '/[^ ]*\.so[^ ]*' | sort -u; }
# /lib is /usr/lib, and dpkg knows each file under one of the two.
package_of() { { dpkg-query -S "$1" 2>/dev/null || dpkg-query -S "/usr$1"; } | cut -d: -f1; }

stage() {
  cmake --install build/release --prefix "$staged" --strip >/dev/null
  local doc=$staged/share/doc/statushive parts=(libraft-dev libcli11-dev libboost1.81-dev) one
  for one in $(libraries); do parts+=("$(package_of "$one")"); done
  mapfile -t parts < <(printf '%s\n' "${parts[@]}" | sort -u)
  node packaging/sbom.mjs "$version" "${parts[@]}" | tee "$out/statushive-$version.cdx.json" >"$doc/sbom.cdx.json"
  mkdir "$doc/licenses"
  for one in "${parts[@]}"; do cp "/usr/share/doc/$one/copyright" "$doc/licenses/$one"; done
}

deb() {
  mkdir "$work/deb"
  cp -r packaging/debian "$work/deb"
  cat >"$work/deb/debian/changelog" <<TEXT
statushive ($version) bookworm; urgency=medium

  * Built from commit $(git rev-parse --short HEAD).

 -- $(sed -n 's/^Maintainer: //p' packaging/debian/control)  $(date -Ru -d "@$SOURCE_DATE_EPOCH")
TEXT
  (cd "$work/deb" && STAGED=$staged DEB_BUILD_OPTIONS=noautodbgsym dpkg-buildpackage -us -uc -b >../deb.log 2>&1) ||
    { tail -n 20 "$work/deb.log" >&2; exit 1; }
  mv "$work"/statushive_*.deb "$out"
}

# With all libraries but those of C and C++, which are the system's own.
archive() {
  local name
  name=statushive-$version-linux-$(uname -m)
  cp -r "$staged" "$work/$name"
  mkdir "$work/$name/lib"
  libraries | grep -Ev '/(ld-linux|lib(c|m|dl|rt|pthread|resolv|stdc\+\+|gcc_s)\.so)' | xargs cp -t "$work/$name/lib"
  # shellcheck disable=SC2016
  patchelf --set-rpath '$ORIGIN/../lib' "$work/$name"/bin/* "$work/$name"/lib/*
  tar -C "$work" --sort=name --mtime="@$SOURCE_DATE_EPOCH" --owner=0 --group=0 --numeric-owner -I 'zstd -10' \
    -cf "$out/$name.tar.zst" "$name"
}

image() {
  local root=$work/image/root
  mkdir -p "$root"/{etc/ssl/certs,usr/share/doc} "$work/image/data"
  cp -r "$staged/bin" "$root/usr"
  cp -r "$staged/share/doc/statushive" "$root/usr/share/doc"
  libraries | xargs cp --parents -t "$root"
  cp -r /usr/share/zoneinfo "$root/usr/share"
  # Debian's, without those that this machine trusts besides.
  cat /usr/share/ca-certificates/mozilla/*.crt >"$root/etc/ssl/certs/ca-certificates.crt"
  echo 'statushive:x:10001:10001::/data:' >"$root/etc/passwd"
  echo 'statushive:x:10001:' >"$root/etc/group"
  local buildah=(buildah --storage-driver vfs --root "$work/storage" --runroot "$work/run")
  # Only Docker's format has a health check.
  "${buildah[@]}" build --quiet --isolation chroot --format docker --timestamp "$SOURCE_DATE_EPOCH" -t statushive \
    --build-arg "VERSION=$version" --build-arg "REVISION=$(git rev-parse HEAD)" -f packaging/container/Containerfile \
    "$work/image" >/dev/null
  "${buildah[@]}" push --quiet statushive "docker-archive:$out/statushive-$version-image.tar:localhost/statushive:latest"
  "${buildah[@]}" rmi statushive >/dev/null
}

stage
for wanted in "$@"; do "$wanted"; done
cd "$out"
sha256sum statushive[-_]* >SHA256SUMS
du -h "$PWD"/statushive[-_]*
