#!/usr/bin/env bash
# package.sh [deb] [archive] [image]: builds the programs on Debian 12 or 13, and makes of them in build/packages what is
# named, or all three, with checksums. The image needs root, or buildah set up for your user.
# For the Dockerfile, --no-build as the first argument takes build/release as it is, and `layout` only lays out the
# image's files in build/packaging/image.
set -euo pipefail
umask 022
cd "$(dirname "${BASH_SOURCE[0]}")/.."
should_build=yes
if [ "${1:-}" = --no-build ]; then should_build=no; shift; fi
[ $# -gt 0 ] || set -- deb archive image
for wanted in "$@"; do
  [[ $wanted =~ ^(deb|archive|image|layout)$ ]] || { echo "usage: package.sh [deb] [archive] [image]" >&2; exit 2; }
done
[ "$*" = layout ] || scripts/install_packages.sh package
[ $should_build = no ] || scripts/build.sh

. scripts/package_version.sh
out=${STATUSHIVE_PACKAGE_DIR:-$PWD/build/packages}
work=$PWD/build/packaging
staged=$work/staged
rm -rf "$work"
mkdir -p "$out" "$work"
rm -f "$out"/statushive[-_]*

libraries() { ldd "$staged"/bin/* | grep -o '/[^ ]*\.so[^ ]*' | sort -u; }
# /lib is /usr/lib, and dpkg knows each file under one of the two.
package_of() { { dpkg-query -S "$1" "/usr$1" 2>/dev/null || true; } | grep -v '^diversion ' | cut -d: -f1 | sort -u; }

stage() {
  cmake --install build/release --prefix "$staged" --strip >/dev/null
  local doc=$staged/share/doc/statushive parts=(libraft-dev libcli11-dev) one
  for one in /usr/include/boost/version.hpp $(libraries); do parts+=("$(package_of "$one")"); done
  mapfile -t parts < <(printf '%s\n' "${parts[@]}" | sort -u)
  node packaging/sbom.mjs "$version" "${parts[@]}" | tee "$out/statushive-$version.cdx.json" >"$doc/sbom.cdx.json"
  mkdir "$doc/licenses"
  for one in "${parts[@]}"; do cp "/usr/share/doc/$one/copyright" "$doc/licenses/$one"; done
}

deb() {
  mkdir "$work/deb"
  cp -r packaging/debian "$work/deb"
  cat >"$work/deb/debian/changelog" <<TEXT
statushive ($version) $(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release); urgency=medium

  * Built from ${revision:+commit }${revision:-a source download}.

 -- $(sed -n 's/^Maintainer: //p' packaging/debian/control)  $(date -Ru -d "@$SOURCE_DATE_EPOCH")
TEXT
  # -d: nothing is compiled here, so build-essential need not be installed.
  (cd "$work/deb" && STAGED=$staged DEB_BUILD_OPTIONS=noautodbgsym dpkg-buildpackage -d -us -uc -b >../deb.log 2>&1) ||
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

layout() {
  packaging/container/lay_out.sh "$staged/bin" "$work/image"
  cp -r "$staged/share/doc/statushive" "$work/image/root/usr/share/doc"
}

# The Dockerfile's last stage, on the files of this build: nothing is compiled again, and no base image is pulled.
image() {
  layout
  local buildah=(buildah --storage-driver vfs --root "$work/storage" --runroot "$work/run")
  # Only Docker's format has a health check.
  "${buildah[@]}" build --quiet --isolation chroot --format docker --timestamp "$SOURCE_DATE_EPOCH" -t statushive \
    --build-arg "VERSION=$version" --build-arg "REVISION=$revision" --build-context "files=$work/image" \
    -f Dockerfile "$work/image" >/dev/null
  "${buildah[@]}" push --quiet statushive "docker-archive:$out/statushive-$version-image.tar:localhost/statushive:latest"
  "${buildah[@]}" rmi statushive >/dev/null
}

stage
for wanted in "$@"; do "$wanted"; done
cd "$out"
sha256sum statushive[-_]* >SHA256SUMS
du -h "$PWD"/statushive[-_]*
