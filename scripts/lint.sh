#!/usr/bin/env bash
# clang-format and clang-tidy on the C++ files, ESLint and Prettier on the scripts,
# that commit 54485a9 did not have; what was only moved since is not new.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
since=54485a9
if ! git cat-file -e "$since^{commit}" 2>/dev/null; then
  echo "lint: this clone does not have commit $since, so nothing is known to be new"
  exit 0
fi
# Moves are followed from commit to commit: a file may have changed beyond recognition since.
moved_old_files() {
  git log --reverse --format= --name-status --find-renames -l9999 --diff-filter=ADR "$since.." | awk -F '\t' '
    $1 == "A" { added[$2] }
    $1 ~ /^R/ { if ($2 in added) added[$3]; else moved[$3] }
    $1 != "A" { delete moved[$2] }
    END { for (file in moved) if (!(file in added)) print file }'
}
mapfile -t files < <({
  git diff --name-only --diff-filter=A --find-renames=40% -l9999 "$since" -- '*.cpp' '*.hpp'
  git ls-files --others --exclude-standard -- '*.cpp' '*.hpp'
} | grep -vxFf <(moved_old_files))
[ ${#files[@]} -gt 0 ] || { echo "lint: no file is new"; exit 0; }
echo "lint: ${#files[@]} new files"
code=0
clang-format-22 --dry-run -Werror "${files[@]}" || code=1
cp tests/integration/npm/eslint.config.mjs build/npm
git diff --name-only --diff-filter=A "$since" -- '*.mjs' '*.ts' '*.tsx' |
  xargs -r build/npm/node_modules/.bin/eslint --config build/npm/eslint.config.mjs || code=1
build/npm/node_modules/.bin/prettier --log-level warn --check 'rest/dashboard/**/*.{ts,tsx,css,mjs}' || code=1

# A build folder of its own, with the benchmarks, in which only generated and precompiled headers are made.
build=build/lint
cmake --preset work -B "$build" -DSTATUSHIVE_UNITY=ON -DSTATUSHIVE_BENCH=ON -DSTATUSHIVE_WERROR=OFF -DCCACHE_PROGRAM= \
  -DSTATUSHIVE_DASHBOARD=OFF -DSTATUSHIVE_TEST_BATCH_SIZE=40 >/dev/null
made() { ninja -C "$build" -t targets all | sed -nE "s/^([^/][^:]*\.$1):.*/\1/p"; }
made 'pb\.h' | xargs ninja -C "$build" >/dev/null
# By their commands alone: ninja would build the libraries below them first.
made pch | xargs ninja -C "$build" -t commands -s | (cd "$build" && xargs -d '\n' -n 1 -P "$(nproc)" sh -c)
new="/($(printf '%s\n' "${files[@]}" | paste -sd'|'))"
# Much of its time goes into reading headers, so new sources that are compiled together are read together.
units() {
  sed -n 's/^ *"file": "\(.*\)".*/\1/p' "$build/compile_commands.json" | sort -u | while read -r unit; do
    if [[ $unit == */Unity/* ]]; then
      sed -i -nE "s,$new\"\$,& // NOLINT(bugprone-suspicious-include),p" "$unit"
      [ ! -s "$unit" ] || echo "$unit"
    elif [[ $unit =~ $new$ ]]; then
      echo "$unit"
    fi
  done
}
units | xargs -r -d '\n' -n 1 -P "$(nproc)" clang-tidy-22 -p "$build" --quiet --warnings-as-errors='*' \
  --extra-arg=-Wno-unknown-warning-option --header-filter="$new\$" 2>/dev/null || code=1
exit $code
