#!/usr/bin/env bash
# completion.sh PREFIX: what the installed scripts offer in a real fish and zsh. unit/cluster/ctl/ctl_completion has bash.
set -euo pipefail
share=$1/share

in_fish() { fish --no-config -c 'source $argv[1]; complete -C $argv[2]' "$share/fish/vendor_completions.d/statushivectl.fish" "$1"; }

# zsh completes only at a terminal.
in_zsh() {
  timeout 20 zsh -f -s "$share/zsh/vendor-completions" "$1" <<'SCRIPT'
zmodload zsh/zpty
zpty shell zsh -f -i
zpty -w shell "fpath=($1 \$fpath); autoload compinit; compinit -u -D; statushivectl() { print got \${@[-1]} end; }"
zpty -w shell "$2"$'\t'
zpty -r shell seen '*got [a-z-]* end*'
print -r -- ${${seen##*got }%% end*}
SCRIPT
}

while IFS='>' read -r typed expected; do
  for shell in fish zsh; do
    offered=$("in_$shell" "statushivectl $typed")
    [ "$offered" = "$expected" ] || { echo "$shell completes '$typed' to '$offered', not '$expected'"; exit 1; }
  done
done <<'CASES'
moni>monitor
--server x user reset>reset-password
user create --ro>--role
user create --role ad>admin
monitor list -o j>json
CASES
