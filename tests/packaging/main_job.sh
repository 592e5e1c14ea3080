# For sh, with a function `ctl` that runs statushivectl --local.

# within SECONDS COMMAND...
within() {
  end=$(($(date +%s) + $1))
  shift
  until "$@" >/dev/null 2>&1; do
    [ "$(date +%s)" -lt "$end" ] || { echo "failed: $*"; "$@"; return 1; }
    sleep 0.1
  done
}

# says PATTERN COMMAND...
says() {
  pattern=$1
  shift
  "$@" 2>&1 | grep -E -- "$pattern" >/dev/null
}

# watch_itself PORT: the node checks a site and the machine, and shows a page in a time zone.
watch_itself() {
  within 20 ctl health
  ctl settings set allow_targets 127.0.0.1
  ctl monitor create Itself "http://127.0.0.1:$1/healthz" --interval 1s
  ctl monitor create Machine ping://127.0.0.1 --interval 5s
  ctl monitor create Job push://job --cron '0 2 * * *' --time-zone Europe/Paris
  within 20 says 'Itself.* up ' ctl monitor list
  within 20 says 'Machine.* up ' ctl monitor list
}
