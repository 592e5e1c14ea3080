#!/usr/bin/env bash
# release.sh draft|build|publish: the steps of .github/workflows/release.yml. Each may be repeated.
#   draft     checks the tag, and opens a draft release
#   build     builds and tries the files and the image for this machine's processor, and uploads them
#   publish   joins the images under one name, adds the chart and the checksums, and publishes the release
# It needs docker with buildx, gh and helm, and reads GITHUB_REPOSITORY, GITHUB_REF_NAME, GITHUB_ACTOR and GH_TOKEN.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
[[ $# = 1 && $1 =~ ^(draft|build|publish)$ ]] || { echo "usage: release.sh draft|build|publish" >&2; exit 2; }
fail() { echo "error: $*" >&2; exit 1; }
. scripts/package_version.sh
tag=${GITHUB_REF_NAME:?}
export GH_REPO=${GITHUB_REPOSITORY:?}
[ "$tag" = "v$project_version" ] || fail "the tag is $tag, but CMakeLists.txt has the version $project_version: change one of them"
# Registries allow lower case only.
image=ghcr.io/${GH_REPO,,}
work=$PWD/build/release-files
rm -rf "$work"
mkdir -p "$work/upload"

sign_in() { docker login ghcr.io --username "${GITHUB_ACTOR:?}" --password-stdin <<<"${GH_TOKEN:?}"; }
# docker_build DEBIAN OPTION...
docker_build() {
  docker buildx build --build-arg "BASE=docker.io/library/debian:$1-slim" --build-arg "VERSION=$version" \
    --build-arg "REVISION=$revision" --build-arg "SOURCE_DATE_EPOCH=$SOURCE_DATE_EPOCH" "${@:2}" .
}

# try_image NAME: its node must check a monitor, with the restrictions of compose.yaml.
try_image() {
  container=$(docker run --detach --read-only --cap-drop ALL --sysctl 'net.ipv4.ping_group_range=10001 10001' "$1")
  trap 'docker logs "$container"; docker rm --force --volumes "$container"' EXIT
  ctl() { docker exec "$container" statushivectl --local "$@"; }
  . tests/packaging/main_job.sh
  watch_itself 8080
}

draft() {
  gh release view "$tag" >/dev/null 2>&1 || gh release create "$tag" --draft --verify-tag --title "StatusHive $project_version" --notes ''
}

build() {
  local architecture debian
  architecture=$(dpkg --print-architecture)
  # A package depends on the libraries of one release.
  for debian in 12 13; do
    docker_build $debian --target packages --output "$work/$debian"
    cp "$work/$debian"/*.deb "$work/upload/statushive_${version}_debian${debian}_$architecture.deb"
    cp "$work/$debian"/*.cdx.json "$work/upload/statushive_${version}_debian${debian}_$architecture.cdx.json"
  done
  cp "$work"/12/*.tar.zst "$work/upload"
  tar -C "$work/12" --strip-components=1 -xf "$work"/12/*.tar.zst
  tests/packaging/symbol_versions.sh "$work"/12/{bin,lib}/*

  docker_build 12 --load --tag "$image:$project_version-$architecture" --label "org.opencontainers.image.source=https://github.com/$GH_REPO"
  try_image "$image:$project_version-$architecture"
  sign_in
  docker push "$image:$project_version-$architecture"
  gh release upload "$tag" --clobber "$work"/upload/*
}

publish() {
  sign_in
  docker buildx imagetools create --tag "$image:$project_version" --tag "$image:latest" "$image:$project_version"-{amd64,arm64}
  # Only now does the image exist, so only this copy of the chart names it.
  cp -r packaging/helm/statushive "$work/chart"
  sed -i -e '/# Required: where you pushed/d' -e "s|^  repository: \"\"|  repository: $image|" "$work/chart/values.yaml"
  gh release download "$tag" --dir "$work/upload" --pattern 'statushive*'
  helm package "$work/chart" --version "$project_version" --app-version "$project_version" --destination "$work/upload"
  (cd "$work/upload" && sha256sum statushive* >SHA256SUMS)
  gh release upload "$tag" --clobber "$work/upload/SHA256SUMS" "$work/upload/statushive-$project_version.tgz"
  gh release edit "$tag" --draft=false --notes "The image for amd64 and arm64 is \`$image:$project_version\`. docs/install.md explains the files."
}

"$1"
