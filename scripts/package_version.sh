# shellcheck shell=bash disable=SC2034
# Sourced in the repository's root: sets `version`, `revision` and SOURCE_DATE_EPOCH for packages and images.
# STATUSHIVE_PACKAGE_VERSION, STATUSHIVE_PACKAGE_REVISION and SOURCE_DATE_EPOCH win where they are set.
project_version=$(sed -nE 's/^project\(statushive VERSION ([0-9.]+).*/\1/p' CMakeLists.txt)
if [ -e .git ]; then
  # Each commit's package is newer than those before it.
  version=${STATUSHIVE_PACKAGE_VERSION:-$project_version+$(git rev-list --count HEAD)}
  revision=${STATUSHIVE_PACKAGE_REVISION:-$(git rev-parse HEAD)}
  SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(git log -1 --format=%ct)}
else
  # A source download, or the Dockerfile's copy. `git archive` gives each file the time of the commit.
  version=${STATUSHIVE_PACKAGE_VERSION:-$project_version}
  revision=${STATUSHIVE_PACKAGE_REVISION:-}
  SOURCE_DATE_EPOCH=${SOURCE_DATE_EPOCH:-$(date -r CMakeLists.txt +%s)}
fi
export SOURCE_DATE_EPOCH
