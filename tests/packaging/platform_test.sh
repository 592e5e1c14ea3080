#!/usr/bin/env bash
# How quickstart.sh and test.sh choose between a native build, Docker and Podman, and what they then call.
# TESTED_BASH names another bash to run them with, such as the 3.2 of macOS.
# shellcheck disable=SC2016,SC2317
set -euo pipefail
# shellcheck source=tests/packaging/stand_ins.sh
. "$(dirname "${BASH_SOURCE[0]}")/stand_ins.sh"

# Like macOS: no os-release, and only POSIX programs, so neither setsid nor realpath.
set_up() {
  local program
  ln -s "${TESTED_BASH:-$BASH}" "$bin/bash"
  for program in cat dirname getconf grep mkdir mktemp nice rm sed sleep tr; do ln -s "$(command -v $program)" "$bin"; done
  stand_in "$bin/uname" 'echo Darwin'
  stand_in "$bin/id" 'case $1 in -u) echo 501 ;; -g) echo 20 ;; esac'
  export STATUSHIVE_OS_RELEASE=$home/os-release
}
system_is() { printf 'PRETTY_NAME="%s"\nID=%s\nVERSION_CODENAME=%s\n' "$@" >"$STATUSHIVE_OS_RELEASE"; }
# engine NAME [CASES]: an engine that works, apart from what CASES of a `case` on its arguments say.
engine() { stand_in "$bin/$1" "case \"\$*\" in ${2:-} run*) echo 'statushived ready http=0.0.0.0:8080 cluster=- node=a' ;; esac"; }
debian() {
  system_is Debian debian "$1"
  ln -sf "$(command -v realpath)" "$bin"
  stand_in scripts/install_packages.sh
  stand_in scripts/build.sh "${2:-}"
  stand_in build/release/bin/statushived 'trap "echo stopped >&2; exit 0" TERM
    echo "statushived ready http=127.0.0.1:4711 cluster=- node=a"; while [ -d scripts ]; do sleep 0.02; done'
}
quickstart() { PATH=$bin "$clone/scripts/quickstart.sh" "$@"; }
run_test_sh() { PATH=$bin "$clone/scripts/test.sh" "$@"; }
# Starts quickstart.sh, and sets `script` to its process.
quickstart_in_background() {
  # A shell cannot trap a signal that was ignored when it started, as nohup leaves SIGHUP.
  env --default-signal PATH="$bin" scripts/quickstart.sh >"$output" 2>&1 &
  script=$!
  trap 'kill "$script" 2>/dev/null || true' EXIT
}
# both_refuse TEXT...: with one line that has these words.
both_refuse() {
  local command
  for command in quickstart run_test_sh; do
    exits_with 1 $command
    contains "$output" "$@"
    [ "$(wc -l <"$output")" = 1 ] || fail "more than one line"
  done
  lacks "$calls" '[build]'
}
is_gone() { ! grep -qs '^State:[[:space:]]*[^Z[:space:]]' "/proc/$1/status"; }

test_debian_12_and_13_build_natively_even_with_an_engine() {
  engine docker
  for release in bookworm trixie; do
    debian $release
    exits_with 0 quickstart --no-start
    contains "$output" 'built: build/release/bin/statushived'
  done
  lacks "$calls" docker
}
test_other_releases_and_derivatives_of_debian_use_the_engine() {
  engine docker
  for system in 'debian bullseye' 'debian forky' 'ubuntu noble' 'linuxmint bookworm'; do
    system_is Other "${system% *}" "${system#* }"
    exits_with 0 quickstart --no-start
    contains "$output" 'built: the image localhost/statushive'
  done
  lacks "$calls" '[run]'
}
test_the_variable_chooses_an_engine_even_on_debian() {
  debian bookworm
  engine docker
  STATUSHIVE_ENGINE=podman both_refuse 'STATUSHIVE_ENGINE is podman, but it is not installed'
  STATUSHIVE_ENGINE=lxc exits_with 2 quickstart
  contains "$output" '"lxc"' 'docker or podman'
  engine podman
  STATUSHIVE_ENGINE=$' Podman\r' exits_with 0 quickstart --no-start
  contains "$calls" 'podman [build]'
}
test_without_an_engine_one_sentence_names_the_options() {
  both_refuse 'On Darwin' 'Docker or Podman' 'Debian 12 or 13'
  system_is 'Ubuntu 24.04 LTS' ubuntu noble
  both_refuse 'On Ubuntu 24.04 LTS'
}
test_a_32_bit_system_is_refused_before_the_build() {
  engine docker
  stand_in "$bin/getconf" 'echo 32'
  both_refuse '64-bit'
}
test_an_engine_that_is_not_running_is_named() {
  engine docker 'info) echo "Cannot connect to the Docker daemon" >&2; exit 1 ;;'
  engine podman 'info) exit 125 ;;'
  both_refuse 'start Docker Desktop' 'podman machine start'
}
test_a_missing_permission_is_named() {
  engine docker 'info) echo "permission denied while trying to connect to the Docker daemon socket" >&2; exit 1 ;;'
  both_refuse 'join the group docker'
}
test_podman_is_used_when_docker_does_not_answer() {
  engine docker 'info) exit 1 ;;'
  engine podman
  exits_with 0 quickstart
  contains "$calls" 'podman [run]'
}
test_podman_under_the_name_of_docker_is_called_by_its_own() {
  engine docker '--version) echo "podman version 4.3.1" ;;'
  engine podman
  exits_with 0 quickstart
  contains "$calls" 'podman [run]'
}
test_docker_needs_buildx_from_version_23() {
  engine docker 'buildx*) exit 1 ;; --version) echo "Docker version 28.2.2, build e6534b4" ;;'
  both_refuse docker-buildx
  engine docker 'buildx*) exit 1 ;; --version) echo "Docker version 20.10.24+dfsg1" ;; build*) [ "$DOCKER_BUILDKIT" = 1 ] ;;'
  exits_with 0 quickstart --no-start
}
test_one_node_needs_no_compose_and_gets_its_port_and_variables() {
  engine docker 'compose*) exit 1 ;;'
  STATUSHIVE_ADMIN_PASSWORD=hunter2hunter2 exits_with 0 quickstart --port ' 09090'
  contains "$calls" '[--publish] [127.0.0.1:9090:9090]' '[--http] [0.0.0.0:9090]' '[--volume] [statushive:/data]' \
    '[--read-only] [--cap-drop] [ALL]' '[--env] [STATUSHIVE_ADMIN_PASSWORD]'
  lacks "$calls" hunter2
  contains "$output" 'StatusHive runs on' 'docker exec statushive-9090 statushivectl'
}
test_a_data_directory_is_mounted_for_its_owner_and_not_relabelled() {
  engine docker
  cd "$home"
  exits_with 0 quickstart --data-dir './my data'
  contains "$calls" "[--volume] [$home/my data:/data] [--user] [501:20] [--security-opt] [label=disable]" 'ping_group_range=20 20'
  [ -d 'my data' ]
  engine docker 'info) printf " Security Options:\n  rootless\n" ;;'
  exits_with 0 quickstart --data-dir data
  contains "$calls" '[--user] [0:0]'
}
test_what_a_container_cannot_do_is_refused_before_the_build() {
  engine docker 'compose*) exit 1 ;;'
  exits_with 2 quickstart --port 0
  exits_with 2 quickstart --data-dir a:b
  exits_with 2 quickstart --demo --port 65534
  exits_with 2 quickstart --demo --data-dir data
  stand_in "$bin/docker-compose" 'echo "docker-compose version 1.29.2"'
  exits_with 1 quickstart --demo
  contains "$output" '--demo needs Compose'
  lacks "$calls" '[build]'
}
test_the_demo_starts_three_nodes_by_compose() {
  engine podman 'compose*) exit 1 ;;'
  stand_in "$bin/podman-compose" 'echo "podman-compose version 1.0.3, ports $STATUSHIVE_PORT $STATUSHIVE_PORT_B $STATUSHIVE_PORT_C"'
  exits_with 0 quickstart --demo --port 9000
  contains "$calls" 'podman-compose [-p] [statushive-demo] [-f] [compose.cluster.yaml] [up]'
  contains "$output" 'ports 9000 9001 9002'
}
test_a_failed_build_or_start_ends_with_its_exit_code() {
  engine docker 'build\ *) exit 7 ;;'
  exits_with 7 quickstart
  lacks "$calls" '[run]'
  engine docker 'run*) exit 125 ;;'
  exits_with 125 quickstart
  lacks "$output" 'StatusHive runs'
}
test_a_signal_stops_the_container() {
  engine docker 'run*) echo "statushived ready http=0.0.0.0:8080 x"; until [ -e stopped ] || [ ! -d scripts ]; do sleep 0.02; done ;;
    stop*) : >stopped; sleep 0.2 ;;'
  quickstart_in_background
  eventually grep -q 'Ctrl-C' "$output"
  kill -TERM $script
  wait $script
  contains "$calls" 'docker [stop] [-t] [40] [statushive-8080]'
}
test_test_sh_passes_its_arguments_variables_and_exit_code_through_the_container() {
  engine docker 'run*) exit 8 ;;'
  STATUSHIVE_ENGINE=docker STATUSHIVE_REPEATS=1 exits_with 8 run_test_sh -R 'a b'
  contains "$calls" '[--env] [STATUSHIVE_REPEATS]'
  lacks "$calls" STATUSHIVE_ENGINE
  contains "$calls" '[--target] [test]' "[--volume] [$clone:/src:ro]" '[label=disable]' '[scripts/test.sh] [-R] [a b]'
}
test_the_node_starts_before_the_command_line_is_built() {
  debian trixie '[ $# = 1 ] || until [ -e go ] || [ ! -d scripts ]; do sleep 0.02; done'
  quickstart_in_background
  eventually grep -q 'is being built' "$output"
  contains "$output" 'StatusHive runs on http://127.0.0.1:4711' 'my\ clone/build/release/bin'
  contains "$calls" 'build.sh [statushived]'
  lacks "$output" 'statushivectl is ready'
  touch go
  eventually grep -q 'statushivectl is ready' "$output"
  kill -TERM $script
  wait $script
}
test_a_failed_build_of_the_command_line_is_reported_and_the_node_goes_on() {
  debian bookworm '[ $# = 1 ]'
  quickstart_in_background
  eventually grep -q 'the build of statushivectl failed' "$output"
  lacks "$output" stopped
  kill -TERM $script
  wait $script
}
test_closing_the_terminal_ends_the_node_and_the_build() {
  debian bookworm '[ $# = 1 ] || { echo $$ >builder; exec sleep 60; }'
  quickstart_in_background
  eventually test -s builder
  kill -HUP $script
  wait $script
  contains "$output" stopped
  eventually is_gone "$(cat builder)"
}
test_the_number_of_compilers_follows_cores_memory_and_the_limit_of_a_container() {
  stand_in "$bin/nproc" 'echo 8'
  mkdir -p proc sys/fs/cgroup
  while read -r available_gib limit expected; do
    echo "MemAvailable: $((available_gib << 20)) kB" >proc/meminfo
    echo "$limit" >sys/fs/cgroup/memory.max
    [ "$(PATH=$bin:$PATH scripts/build_jobs.sh .)" = "$expected" ] || fail "not $expected jobs for $available_gib GiB and $limit"
  done <<'CASES'
64 max 8
4 max 3
0 max 1
64 2684354560 2
CASES
}

run_tests
