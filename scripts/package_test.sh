#!/usr/bin/env bash
# package_test.sh [bookworm|trixie]: builds the Dockerfile from a fresh clone of HEAD, on a base image of Debian 12 (the
# default) or 13. It tries package, archive and image as their users would: in bare systems, the package under a real
# systemd. Runs on Debian 12 and 13, and needs root but no container engine or registry. Only the first run compiles all.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
suite=${1:-bookworm}
[[ $suite =~ ^(bookworm|trixie)$ ]] || { echo "usage: package_test.sh [bookworm|trixie]" >&2; exit 2; }
[ "$(id -u)" = 0 ] || { echo "error: package_test.sh needs root: run it with sudo" >&2; exit 1; }
[ -e .git ] || { echo "error: package_test.sh tests a commit: run it in a git clone" >&2; exit 1; }
git diff --quiet HEAD || echo "warning: changes that are not committed are not part of the build" >&2
scripts/install_packages.sh package package-test
work=$(realpath -m build/package-test)
made=$work/packages
mkdir -p "$work/tmp"
. scripts/package_version.sh

# bare SUITE FOLDER PACKAGES: a system of only these, from this machine's mirror; kept between runs.
bare() {
  [ "$(cat "$2.packages" 2>/dev/null)" != "$1 $3" ] || return 0
  rm -rf "$2"
  local mirror
  # shellcheck disable=SC2016
  mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Origin: Debian' "Codename: $(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" | sed -n 1p)
  mmdebstrap --quiet --variant=minbase --include="$3" "$1" "$2" ${mirror:+"$mirror"}
  echo "$1 $3" >"$2.packages"
}
# Images and the compiler's cache, which Buildah keeps below TMPDIR, stay in the work folder.
buildah() { TMPDIR=$work/tmp BUILDAH_ISOLATION=chroot command buildah --root "$work/storage" --runroot "$work/run" "$@"; }
# build OPTION...
build() {
  buildah build --layers --format docker --pull-never --build-arg "BASE=localhost/base:$suite" --build-arg "VERSION=$version" \
    --build-arg "REVISION=$revision" --build-arg "SOURCE_DATE_EPOCH=$SOURCE_DATE_EPOCH" "$@" "$work/clone" >>"$work/build.log" 2>&1 ||
    { tail -n 40 "$work/build.log"; exit 1; }
}
# try_image ARCHIVE FOLDER: unpacks an image, and runs it with the user and the variables that it names.
try_image() {
  local layer environment config
  rm -rf "$2"
  mkdir -p "$2/root"
  tar -C "$2" -xf "$1"
  for layer in $(jq -r '.[0].Layers[]' "$2/manifest.json"); do tar -C "$2/root" --numeric-owner -xf "$2/$layer"; done
  config=$2/$(jq -r '.[0].Config' "$2/manifest.json")
  (cd "$2/root" && find . -printf '%p %y %m %U:%G\n' | sort) >"$2/contents"
  jq '.config | {User, Env, Entrypoint, Volumes, ExposedPorts, Healthcheck}' "$config" >>"$2/contents"
  jq -e '.config | .User == "10001:10001" and .Healthcheck.Test[0] == "CMD"' "$config" >/dev/null
  if find "$2/root" -name sh -o -name bash | grep .; then exit 1; fi
  mapfile -t environment < <(jq -r '.config.Env[]' "$config")
  tests/packaging/first_process.sh "$2/root" 10001:10001 /usr/bin "${environment[@]}"
}

echo "== the base image"
buildah rm --all >/dev/null
if ! buildah inspect --type image "localhost/base:$suite" >/dev/null 2>&1; then
  bare "$suite" "$work/base" ca-certificates
  # It trusts what this machine trusts, such as the certificate of a proxy in front of npm's registry.
  cp -r /usr/local/share/ca-certificates "$work/base/usr/local/share"
  chroot "$work/base" update-ca-certificates >/dev/null
  base=$(buildah from scratch)
  buildah add --quiet "$base" "$work/base" /
  buildah config --env PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$base"
  buildah commit --quiet --rm "$base" "localhost/base:$suite" >/dev/null
fi

echo "== the Dockerfile, from a fresh clone (see build/package-test/build.log)"
rm -rf "$work"/{clone,build.log,image.tar,previous} "$made"
git -c advice.detachedHead=false clone --quiet . "$work/clone"
build --tag statushive
buildah push --quiet statushive "docker-archive:$work/image.tar:localhost/statushive:latest"
try_image "$work/image.tar" "$work/image"
[ "$(buildah inspect --type image statushive | jq -r '.Docker.config.Labels | ."org.opencontainers.image.version", ."org.opencontainers.image.revision"' | xargs)" = "$version $revision" ] ||
  { echo "error: the image's labels do not say $version and $revision" >&2; exit 1; }
build --target packages --output "$made"
(cd "$made" && sha256sum --quiet -c SHA256SUMS)

echo "== package.sh makes the same image"
build --target packaging --tag packaging
builder=$(buildah from --pull-never packaging)
mkdir "$work/previous"
# Buildah inside Buildah needs to mount. This run also makes the older package that the upgrade starts from.
buildah run --cap-add CAP_SYS_ADMIN --volume "$work/previous:/previous" --volume "$work/clone/Dockerfile:/src/Dockerfile:ro" "$builder" \
  env STATUSHIVE_PACKAGE_VERSION=0.0.1 STATUSHIVE_PACKAGE_DIR=/previous scripts/package.sh --no-build deb image >/dev/null
try_image "$work"/previous/*-image.tar "$work/previous/image"
diff "$work/image/contents" "$work/previous/image/contents"
# The tag `packaging` keeps the layers that the next run can use.
buildah rm --all >/dev/null
buildah rmi --prune >/dev/null

echo "== lintian"
lintian --pedantic --fail-on error,warning,pedantic "$made"/*.deb

echo "== the service"
bare "$suite" "$work/system" "systemd,systemd-sysv,dbus,$(dpkg-deb -f "$made"/*.deb Depends | sed -E 's/ *(\([^)]*\)|\|[^,]*)//g; s/ //g')"
rm -rf "$work/machine"
cp -a "$work/system" "$work/machine"
mkdir "$work/machine/test"
cp "$work"/previous/*.deb "$work/machine/test/previous.deb"
cp "$made"/*.deb "$work/machine/test/new.deb"
cp tests/packaging/{main_job,service}.sh "$work/machine/test"
timeout 600 systemd-nspawn --quiet --register=no --keep-unit --private-network --console=passive -D "$work/machine" -b -- \
  systemd.run=/test/service.sh systemd.run_success_action=poweroff systemd.run_failure_action=poweroff >"$work/console.log"
cat "$work/machine/test/log"
[ -e "$work/machine/test/passed" ]

echo "== the archive, on Debian 13"
bare trixie "$work/trixie" ca-certificates,tzdata
rm -rf "$work"/trixie/{opt/*,data}
tar -C "$work/trixie/opt" --strip-components=1 -xf "$made"/*.tar.zst
install -d -o 10001 -g 10001 "$work/trixie/data"
tests/packaging/first_process.sh "$work/trixie" 10001:10001 /opt/bin STATUSHIVE_DATA_DIR=/data

echo "== completion"
PATH=$work/trixie/opt/bin:$PATH tests/packaging/completion.sh "$work/trixie/opt"

if [ "$suite" = bookworm ]; then
  echo "== the archive needs nothing that Ubuntu 22.04 lacks"
  tests/packaging/symbol_versions.sh "$work"/trixie/opt/{bin,lib}/*
fi
echo "all passed"
