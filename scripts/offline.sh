#!/usr/bin/env bash
# Runs a command in a network of its own, where the system allows it: examples in the documents name real sites, and a
# node that starts again wants its port back.
if unshare --net true 2>/dev/null; then exec unshare --net sh -c 'ip link set lo up && exec "$@"' - "$@"; fi
exec "$@"
