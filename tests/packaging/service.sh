#!/bin/sh
# The life of the package. Runs in a bare Debian under systemd; started by scripts/package_test.sh.
set -eu
exec >/test/log 2>&1
trap '[ -e /test/passed ] || journalctl -u statushive -n 30' EXIT
export HOME=/root
. /test/main_job.sh
ctl() { statushivectl --local "$@"; }
main_pid() { systemctl show -P MainPID statushive; }
config=/etc/statushive/statushived.toml
everything() { find /etc /lib/systemd /usr/bin /usr/share /var/lib | grep -i statushive; }

echo "-- install"
apt-get -qq install /test/previous.deb
systemctl is-active statushive
says '/welcome#' journalctl -u statushive -g welcome
statushivectl login --local
watch_itself 8080
statushivectl monitor list
systemd-analyze security --threshold=20 statushive >/test/security
tail -n 1 /test/security
fed=$(systemctl show -P WatchdogTimestampMonotonic statushive)
is_fed_again() { [ "$(systemctl show -P WatchdogTimestampMonotonic statushive)" != "$fed" ]; }
within 5 is_fed_again

echo "-- reload"
before=$(main_pid)
systemctl reload statushive
sleep 1
[ "$(main_pid)" = "$before" ]
ctl health

echo "-- a wrong configuration"
echo 'log_level = "loud"' >>$config
if systemctl restart statushive; then exit 1; fi
within 5 says "log_level: 'loud' is not one of" systemctl status --full statushive
sed -i '$d' $config
printf 'zone = "edited"\nhttp = "127.0.0.1:80"\n' >>$config
systemctl restart statushive
ctl health

echo "-- kill -9"
killed=$(main_pid)
begun=$(date +%s%3N)
kill -9 "$killed"
is_another() { [ "$(main_pid)" != "$killed" ] && ctl health; }
within 10 is_another
took=$(($(date +%s%3N) - begun))
echo "back after $took ms"
[ $took -lt 3000 ]

echo "-- upgrade"
killed=$(main_pid)
ctl monitor export Itself >/test/before
apt-get -qq install /test/new.deb
is_another
says edited ctl member list -o json
[ -s /test/before ]
ctl monitor export Itself | head -n "$(wc -l </test/before)" | cmp - /test/before

echo "-- remove"
apt-get -qq remove statushive
if systemctl is-active statushive; then exit 1; fi
[ -s /var/lib/statushive/cluster.key ]
grep -q edited $config

echo "-- purge"
apt-get -qq purge statushive
rm -rf /root/.config
if everything; then exit 1; fi
touch /test/passed
