#!/usr/bin/env bash
# Three nodes of one cluster on this machine, in the foreground: something to kill. Called by quickstart.sh --demo.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
bin=$here/build/release/bin
port=${1:?usage: scripts/demo.sh PORT DIR (ports PORT to PORT+2 and 7400 to 7402 of 127.0.0.1; data in DIR)}
dir=${2:?}
mkdir -p "$dir"

names=(a b c)
nodes=()
say() { printf '%s\n' "$*" >&2; }
http_of() { echo "127.0.0.1:$((port + $1))"; }
is_running() { kill -0 "${nodes[$1]}" 2>/dev/null; }
stop() {
  trap '' INT TERM
  say "stopping the nodes; they hand over their work first, which takes some seconds"
  for number in "${!nodes[@]}"; do kill -TERM "${nodes[number]}" 2>/dev/null || true; done
  for number in "${!nodes[@]}"; do while is_running "$number"; do sleep 0.1; done; done
}
trap 'exit 0' INT TERM
trap stop EXIT

# launch NUMBER [OPTION...] starts a node, await NUMBER waits until it serves.
launch() {
  local number=$1 name=node-${names[$1]}; shift
  : >"$dir/$name.ready"
  setsid "$bin/statushived" --data-dir "$dir/$name" --node-name "$name" --http "$(http_of "$number")" \
    --cluster "127.0.0.1:$((7400 + number))" --allow-target 127.0.0.0/8 --log-level warn "$@" \
    >"$dir/$name.ready" 2>>"$dir/$name.log" &
  nodes[number]=$!
  disown # The shell would report its end.
}
await() {
  local name=node-${names[$1]}
  while ! grep -qs '^statushived ready' "$dir/$name.ready"; do
    if ! is_running "$1"; then
      say "error: $name did not start:"
      tail -n 5 "$dir/$name.log" >&2
      return 1
    fi
    sleep 0.1
  done
}
# The login at the first node counts at all.
export XDG_CONFIG_HOME=$dir STATUSHIVE_SERVER=http://127.0.0.1:$port
ctl() { "$bin/statushivectl" "$@"; }
# watch NAME ADDRESS makes a monitor and prints its id.
watch() { ctl monitor create "$1" "$2" --interval 1s | cut -d ' ' -f 2; }

if [ -e "$dir/joined" ]; then
  # None of them serves changes without a majority, so all start at once.
  for number in 0 1 2; do launch "$number"; done
  for number in 0 1 2; do await "$number"; done
else
  say "node-a founds the cluster"
  launch 0
  await 0
  ctl login --email "${STATUSHIVE_ADMIN_EMAIL:-admin@localhost}" <"$dir/node-a/admin-password" >/dev/null
  for number in 1 2; do
    say "node-${names[$number]} joins it"
    launch "$number" --join 127.0.0.1:7400 --join-token "$(ctl member add-token 2>/dev/null)"
    await "$number"
  done
  ctl cluster health --wait 60s >/dev/null
  ctl status-page create Demo --monitor "$(watch node-a "http://$(http_of 0)/healthz")" \
    --monitor "$(watch node-b "http://$(http_of 1)/healthz")" >/dev/null
  touch "$dir/joined"
fi

cat <<TEXT

Three nodes, one cluster: http://$(http_of 0) http://$(http_of 1) http://$(http_of 2)
The dashboard: http://$(http_of 2)/
The status page: http://$(http_of 2)/status/demo
data, logs and the administrator's password are in $dir

In another terminal, where you are logged in:
  export XDG_CONFIG_HOME=$dir PATH=$bin:\$PATH STATUSHIVE_SERVER=http://$(http_of 2)
  statushivectl member list
  kill -9 ${nodes[0]}                    # node-a; node-c will tell what happens
  statushivectl cluster health
  statushivectl monitor list       # the others go on with what node-a checked

TEXT
[ ! -t 0 ] || echo "Press a, b or c here to start that node again after you killed it."
echo "Ctrl-C stops them all."
while :; do
  key=
  if [ -t 0 ]; then read -rsn 1 key || true; else sleep 1; fi
  for number in "${!names[@]}"; do
    [ "$key" = "${names[number]}" ] || continue
    if is_running "$number"; then say "node-$key is running"; continue; fi
    launch "$number"
    if await "$number"; then say "node-$key is back, now as process ${nodes[number]}"; fi
  done
done
