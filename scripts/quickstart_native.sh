# shellcheck shell=bash disable=SC2154
# The part of quickstart.sh for Debian 12 and 13. It is sourced with the options in port, data_dir and start.
data_dir=$(realpath -m -- "${data_dir:-$here/data}")

say "1/3 packages"
scripts/install_packages.sh build backport

say "2/3 build (release)"
if [ "$start" = yes ]; then scripts/build.sh statushived; else scripts/build.sh; fi
if [ "$start" = no ]; then
  say "built: build/release/bin/statushived, build/release/bin/statushivectl"
  exit 0
fi

say "3/3 start"
[ "$start" = yes ] || exec scripts/demo.sh "$port" "$data_dir/demo"
age=new
[ ! -e "$data_dir/node.json" ] || age=existing
stop_node() { kill -TERM "$node" 2>/dev/null || true; }
start_node build/release/bin/statushived --data-dir "$data_dir" --http "127.0.0.1:$port" --log-level warn

echo
echo "StatusHive runs on http://$address ($age data in $data_dir)"
if [ -r "$data_dir/admin-password" ]; then
  echo "The administrator is ${STATUSHIVE_ADMIN_EMAIL:-admin@localhost}, with the password in $data_dir/admin-password"
fi
cat <<TEXT
Open it in a browser; after the first start, by the link above. Or, in another terminal:
  export PATH=$(printf %q "$here")/build/release/bin:\$PATH STATUSHIVE_SERVER=http://$address
  STATUSHIVE_DATA_DIR=$(printf %q "$data_dir") statushivectl login --local
  statushivectl monitor create Shop https://example.com/
  statushivectl monitor list
  curl -H "Authorization: Bearer \$(statushivectl token)" http://$address/api/monitors

Documentation of the API: http://$address/docs
Ctrl-C stops the node.
statushivectl is being built now; a line here will say when it is ready.
TEXT

# With a low priority, so that the compiler does not delay checks, and in a process group that ends with this script.
set -m
{
  if nice -n 19 scripts/build.sh >/dev/null 2>&1; then
    echo "statushivectl is ready."
  else
    say "error: the build of statushivectl failed, see build/build.log; the node keeps running"
  fi
} </dev/null &
builder=$!
set +m
trap 'kill -TERM -- "-$builder" 2>/dev/null || true' EXIT
wait_for_node
