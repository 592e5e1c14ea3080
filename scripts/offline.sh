#!/usr/bin/env bash
# Runs a command in a network of its own, where the system allows it: examples in the documents name real sites, and a
# node that starts again wants its port back.
if unshare --net true 2>/dev/null; then exec unshare --net sh -c 'ip link set lo up && exec "$@"' - "$@"; fi
echo "warning: the tests cannot have a network of their own here, so they use this machine's ports and may reach real sites" >&2
exec "$@"
