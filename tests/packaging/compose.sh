#!/usr/bin/env bash
# compose.sh WORK: runs the services of the compose files as Compose renders them. Started by scripts/deployment_test.sh.
set -euo pipefail
work=$1
. tests/packaging/containers.sh
ctl() { ctl_at a "$@"; }

# describe FILE PROJECT: writes a description for each service, and creates the volumes that are missing.
describe() {
  local service volume
  docker-compose -f "$1" ${2:+-p "$2"} config --format json >"$work/project.json"
  jq -e 'all(.services[]; .read_only and .cap_drop == ["ALL"] and all(.ports[]?; .host_ip == "127.0.0.1"))' "$work/project.json" >/dev/null
  for service in $(jq -r '.services | keys[]' "$work/project.json"); do
    jq --arg name "$service" '.volumes as $volumes | .services[$name] | {
      host: $name, user: "10001:10001", args: .command, env: (.environment // {}), sysctls: (.sysctls // {}),
      mounts: [.volumes[] | {source: $volumes[.source].name, target, mode: (if .read_only then "ro" else "rw" end)}]
    }' "$work/project.json" >"$work/$service.json"
    # A new volume takes its owner from the image's /data.
    volume=$(jq -r '.mounts[] | select(.target == "/data").source' "$work/$service.json")
    [ -d "$work/volumes/$volume" ] || install -d -o 10001 -g 10001 "$work/volumes/$volume"
  done
}
up_three() {
  start secret
  wait "${process_of[secret]}"
  for service in c b a; do start $service; done
  are_one_cluster a b c
}

echo "-- three nodes form a cluster from empty volumes"
describe compose.cluster.yaml fresh
up_three
within 5 grep 'http://127.0.0.1:8080/welcome#' "$work/a.log"
watch_itself 8080
secret=$(cat "$work/volumes/fresh_secret/cluster-secret")

echo "-- down and up keeps the secret and the data, although all addresses change"
stop a b c
up_three
[ "$(cat "$work/volumes/fresh_secret/cluster-secret")" = "$secret" ]
says Itself ctl_at c monitor list
if grep -F "$secret" "$work"/*.log; then exit 1; fi
stop a b c

echo "-- one node prints a link with the chosen port, and checks a monitor"
export STATUSHIVE_PORT=9090
describe compose.yaml
start a
watch_itself 9090
within 5 grep 'http://127.0.0.1:9090/welcome#' "$work/a.log"
jq -e '.services.a.ports[0] | .target == 9090 and .published == "9090"' "$work/project.json" >/dev/null

echo "-- that node grows into three and keeps its monitors"
stop a
describe compose.cluster.yaml
up_three
says Itself ctl_at c monitor list
stop a b c
unset STATUSHIVE_PORT

echo "-- a cluster of packaging/container/compose.yaml moves to compose.cluster.yaml with -p container"
export COMPOSE_PROFILES=three
describe packaging/container/compose.yaml
start a
watch_itself 8080
TOKEN_B=$(ctl member add-token 2>/dev/null) TOKEN_C=$(ctl member add-token 2>/dev/null) describe packaging/container/compose.yaml
start b
start c
are_one_cluster a b c
stop a b c
describe compose.cluster.yaml container
up_three
says Itself ctl_at c monitor list
