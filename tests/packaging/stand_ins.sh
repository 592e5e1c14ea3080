# shellcheck shell=bash
# A small harness for tests of the scripts. Each function named test_* runs in a fresh copy of the scripts, below a path
# with spaces, where stand-ins take the place of other programs and note their calls.
sources=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

# stand_in PATH [CODE]: a program that notes its arguments in $calls, each in brackets, and then runs CODE.
stand_in() {
  mkdir -p "$(dirname "$1")"
  rm -f "$1"
  # shellcheck disable=SC2016
  printf '#!/bin/sh\necho "${0##*/}$(for word; do printf " [%%s]" "$word"; done)" >>"%s"\n%s\n' "$calls" "${2:-}" >"$1"
  chmod +x "$1"
}
fail() { echo "$*"; tail -n 30 "$calls" "$output"; exit 1; }
# contains FILE TEXT...
contains() {
  local text
  for text in "${@:2}"; do grep -qF -- "$text" "$1" || fail "${1##*/} lacks: $text"; done
}
lacks() { ! grep -qF -- "$2" "$1" || fail "${1##*/} has: $2"; }
# eventually COMMAND...
eventually() {
  local end=$((SECONDS + 30))
  until "$@"; do
    [ $SECONDS -lt $end ] || fail "never true: $*"
    sleep 0.02
  done
}
# exits_with CODE COMMAND...: keeps what it prints in $output.
exits_with() {
  local code=0
  "${@:2}" >"$output" 2>&1 || code=$?
  [ "$code" = "$1" ] || fail "exit code $code instead of $1: ${*:2}"
}

run_tests() {
  local test failed=0
  top=$(mktemp -d)
  trap 'rm -rf "$top"' EXIT
  unset "${!STATUSHIVE_@}"
  for test in $(compgen -A function test_); do
    home=$top/$test
    clone="$home/my clone" bin=$home/bin calls=$home/calls output=$home/output
    mkdir -p "$clone" "$bin"
    touch "$calls" "$output"
    cp -r "$sources/scripts" "$clone"
    # Not in a condition, where `set -e` would have no effect.
    set +e
    (set -e; cd "$clone"; set_up; "$test")
    # shellcheck disable=SC2181
    if [ $? = 0 ]; then echo "passed: ${test#test_}"; else echo "FAILED: ${test#test_}"; failed=1; fi
    set -e
  done
  return $failed
}
