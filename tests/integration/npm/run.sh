#!/usr/bin/env bash
# Runs the checks from a copy beside their packages: run.sh PACKAGES_FOLDER OUTPUT_FOLDER [no-browser|status-pages|public-page|FILE.mjs]
# status-pages looks at rendered samples (STATUSHIVE_SAMPLE_PAGES is the program that writes them) and needs no node.
# public-page looks at a page of a node that runs already (STATUSHIVE_PAGE describes it).
# scripts/install_npm.sh installs the packages; STATUSHIVE_BIN_DIR says where statushived is.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
packages=$1 output=$2
shift 2
fail() { echo "error: $*" >&2; exit 1; }
command -v node >/dev/null || fail "node is missing: run scripts/test.sh, or install nodejs and npm"
[ -d "$packages/node_modules" ] || fail "no packages in $packages: run scripts/install_npm.sh"
[[ " $* " == *" no-browser "* || -x /usr/bin/chromium ]] || fail "/usr/bin/chromium is missing: run scripts/test.sh"
mkdir -p "$output"
output=$(cd "$output" && pwd)
# Beside the packages, because modules are looked for in the folders above a script.
run=$packages/run-$(basename "$output")/integration/npm
mkdir -p "$run" "$run/../../bench"
cp "$here"/../../bench/*.mjs "$run/../../bench"
cp -r "$here"/{accounts,checks,dashboard,edge,faults,notifications,release} "$here"/*.mjs "$here"/*.ts "$here"/package.json "$run"
script=run.mjs
[[ " $* " != *" status-pages "* ]] || script=status_pages.mjs
[[ " $* " != *" public-page "* ]] || script=public_page.mjs
[[ "${1:-}" != *.mjs ]] || script=$1
STATUSHIVE_SOURCE_DIR=$here/../../.. exec node "$run/$script" "$output" "$@"
