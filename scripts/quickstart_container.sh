# shellcheck shell=bash disable=SC2154
# The part of quickstart.sh for Docker and Podman. It is sourced with the options in port, data_dir and start, and the
# engine in platform. It runs on macOS too, so it keeps to bash 3.2 and POSIX programs. Only --demo needs Compose.
image=localhost/statushive

# What cannot work is refused before the build, which takes minutes.
[ "$port" != 0 ] || refuse "--port 0: a container needs a fixed port, such as 8080"
case $data_dir in *:*) refuse "--data-dir $data_dir: $platform cannot mount a path with a colon" ;; esac
if [ "$start" = demo ]; then
  [ -z "$data_dir" ] || refuse "--data-dir $data_dir: in containers, --demo keeps its data in volumes; leave the option out"
  if "$platform" compose version >/dev/null 2>&1; then
    compose=("$platform" compose)
  elif "$platform-compose" version 2>/dev/null | grep -Ei '^(docker compose|podman-compose) version' >/dev/null; then
    compose=("$platform-compose")
  else
    say "error: --demo needs Compose: install Docker Compose 2 or newer (podman-compose for Podman), or leave --demo out for one node."
    exit 1
  fi
elif [ "$start" = yes ] && [ -n "$data_dir" ]; then
  # The engine would create it for root.
  mkdir -p "$data_dir"
fi

say "1/2 build the image with $platform"
build_image "$image"
if [ "$start" = no ]; then
  say "built: the image $image"
  exit 0
fi

say "2/2 start"
if [ "$start" = demo ]; then
  compose+=(-p statushive-demo -f compose.cluster.yaml)
  export STATUSHIVE_PORT=$port STATUSHIVE_PORT_B=$((port + 1)) STATUSHIVE_PORT_C=$((port + 2))
  cat <<TEXT

Three nodes, one cluster: http://127.0.0.1:$port http://127.0.0.1:$STATUSHIVE_PORT_B http://127.0.0.1:$STATUSHIVE_PORT_C
After the first start, node a prints a link that signs you in. In another terminal, in $here:
  ${compose[*]} kill a
  ${compose[*]} exec c statushivectl --local cluster health
  ${compose[*]} start a
Ctrl-C stops them all. \`${compose[*]} down -v\` deletes their data.

TEXT
  exec "${compose[@]}" up --no-build
fi

name=statushive-$port
group=10001
options=(--rm --name "$name" --read-only --cap-drop ALL --security-opt no-new-privileges --publish "127.0.0.1:$port:$port")
if [ -z "$data_dir" ]; then
  options+=(--volume statushive:/data)
else
  # The node runs as the directory's owner. Where the engine has no root, the caller is root inside the container.
  user=$(id -u) group=$(id -g)
  if "$platform" info 2>/dev/null | grep -E '^ *rootless(: true)?$' >/dev/null; then user=0 group=0; fi
  # With SELinux, the alternative to label=disable would be to relabel the user's directory.
  options+=(--volume "$data_dir:/data" --user "$user:$group" --security-opt label=disable)
fi
options+=(--sysctl "net.ipv4.ping_group_range=$group $group")
[ "$port" -ge 1024 ] || options+=(--sysctl net.ipv4.ip_unprivileged_port_start=0)
pass_variables

stop_node() { "$platform" stop -t 40 "$name" >/dev/null 2>&1 || kill -TERM "$node" 2>/dev/null || true; }
# The same port inside and outside, because the node prints its own in the link.
start_node "$platform" run "${options[@]}" "$image" --http "0.0.0.0:$port" --log-level warn --log-format text
cat <<TEXT

StatusHive runs on http://$address (data in ${data_dir:-the volume statushive})
Open it in a browser; after the first start, by the link above. Or, in another terminal:
  $platform exec $name statushivectl --local monitor create Shop https://example.com/
  $platform exec $name statushivectl --local monitor list
If you missed the link, set a password:
  $platform exec -it $name statushivectl --local user reset-password ${STATUSHIVE_ADMIN_EMAIL:-admin@localhost}

Documentation of the API: http://$address/docs
Ctrl-C stops the node.
TEXT
wait_for_node
