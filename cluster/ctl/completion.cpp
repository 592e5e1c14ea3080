#include "cluster/ctl/completion.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include <CLI/App.hpp>
#include <CLI/Config.hpp>
#include <CLI/Formatter.hpp>

#include "cluster/ctl/arguments.hpp"

namespace statushive::ctl {
namespace {

// The script's one table is a function that echoes the words for a place, which is noun and verb
// with one of:
//   commands     what may follow as noun or verb
//   options      the options
//   valued       those of them that take a value
//   --role, -o   the values of that option
//   argument 0   the values of that argument
constexpr std::string_view table_head = R"(
_statushivectl_words() {
  case "$1:$2" in
)";

constexpr std::string_view table_tail = R"(  esac
}

_statushivectl_has() {
  [[ " $(_statushivectl_words "$1" "$2") " == *" $3 "* ]]
}
)";

constexpr std::string_view zsh_tail = R"(
_statushivectl() {
  local place='' option='' word offered
  local -i arguments=0
  for word in "${(@)words[2,CURRENT-1]}"; do
    if [[ -n $option ]]; then
      option=''
    elif [[ $word == -* ]]; then
      if _statushivectl_has "$place" valued "$word"; then option=$word; fi
    elif _statushivectl_has "$place" commands "$word"; then
      place=${place:+$place }$word
    else
      arguments+=1
    fi
  done
  if [[ -z $option && $PREFIX == --*=* ]]; then
    option=${PREFIX%%=*}
    compset -P 1 '*='
  fi
  if [[ -n $option ]]; then
    offered=$(_statushivectl_words "$place" "$option")
  elif [[ $PREFIX == -* ]]; then
    offered=$(_statushivectl_words "$place" options)
  else
    offered=$(_statushivectl_words "$place" commands
              _statushivectl_words "$place" "argument $arguments")
  fi
  if [[ -n $offered ]]; then compadd -- ${=offered}; else _files; fi
}

if [[ $zsh_eval_context[-1] == loadautofunc ]]; then
  _statushivectl "$@"
else
  compdef _statushivectl statushivectl
fi
)";

constexpr std::string_view fish_head = R"(
function __statushivectl_words
  switch "$argv[1]:$argv[2]"
)";

constexpr std::string_view fish_tail = R"(  end
end

function __statushivectl_offer
  set -l place ''
  set -l option ''
  set -l arguments 0
  for word in (commandline -opc)[2..]
    if test -n "$option"
      set option ''
    else if string match -q -- '-*' $word
      contains -- $word (__statushivectl_words $place valued); and set option $word
    else if contains -- $word (__statushivectl_words $place commands)
      set place (string trim -- "$place $word")
    else
      set arguments (math $arguments + 1)
    end
  end
  set -l offered
  if test -n "$option"
    set offered (__statushivectl_words $place $option)
  else if string match -q -- '-*' (commandline -ct)
    set offered (__statushivectl_words $place options)
  else
    set offered (__statushivectl_words $place commands; __statushivectl_words $place "argument $arguments")
  end
  set -q offered[1]; and printf '%s\n' $offered; or __fish_complete_path (commandline -ct)
end

complete -c statushivectl -f -a '(__statushivectl_offer)'
)";

constexpr std::string_view bash_tail = R"(
_statushivectl() {
  local IFS=$' \t\n'
  local current=${COMP_WORDS[COMP_CWORD]} place='' option='' before='' words='' word='' i
  local -i arguments=0
  COMPREPLY=()
  # bash takes `--role=admin` for three words, unless COMP_WORDBREAKS was changed.
  for ((i = 1; i < COMP_CWORD; i++)); do
    word=${COMP_WORDS[i]}
    if [[ $word == '=' ]]; then
      continue
    elif [[ -n $option ]]; then
      option=''
    elif [[ $word == -* ]]; then
      if _statushivectl_has "$place" valued "$word"; then option=$word; fi
    elif _statushivectl_has "$place" commands "$word"; then
      place=${place:+$place }$word
    else
      arguments+=1
    fi
  done
  if [[ -z $option && $current == --*=* ]]; then
    option=${current%%=*}
    before=$option=
    current=${current#*=}
  elif [[ $current == '=' ]]; then
    current=''
  fi
  if [[ -n $option ]]; then
    words=$(_statushivectl_words "$place" "$option")
  elif [[ $current == -* ]]; then
    words=$(_statushivectl_words "$place" options)
  else
    words=$(_statushivectl_words "$place" commands
            _statushivectl_words "$place" "argument $arguments")
  fi
  COMPREPLY=($(compgen -P "$before" -W "$words" -- "$current"))
}

complete -F _statushivectl statushivectl
)";

using words = std::vector<std::string>;

words names_of(const CLI::Option& option) {
  words names;
  for (const auto& name : option.get_snames())
    names.push_back('-' + name);
  for (const auto& name : option.get_lnames())
    names.push_back("--" + name);
  return names;
}

/// Names and values are words of letters, digits and `-_`, which need no quotes of their own.
using line_writer = std::string (*)(const std::string& place, const std::string& key, const words&);

/// The place `*` is any.
std::string case_line(const std::string& place, const std::string& key, const words& shown) {
  if (shown.empty()) return {};
  return "    " + (place == "*" ? "*'" : "'" + place) + ':' + key + "') echo '" +
         joined(shown, " ") + "' ;;\n";
}

std::string fish_line(const std::string& place, const std::string& key, const words& shown) {
  if (shown.empty()) return {};
  return "    case '" + place + ':' + key + "'; printf '%s\\n' " + joined(shown, " ") + '\n';
}

/// The lines for a command without those below it.
std::string lines_of(const CLI::App& app, const std::string& place, const CLI::App& program,
                     line_writer line) {
  words commands;
  for (const auto* command : app.get_subcommands([](const CLI::App*) { return true; }))
    commands.push_back(command->get_name());
  auto text = line(place, "commands", commands);

  words options;
  words valued;
  size_t arguments = 0;
  const auto add_option = [&](const CLI::Option& option) {
    for (const auto& name : names_of(option)) {
      if (std::find(options.begin(), options.end(), name) != options.end()) continue;
      options.push_back(name);
      if (option.get_items_expected_max() > 0) valued.push_back(name);
    }
  };
  for (const auto* option : app.get_options()) {
    if (option->get_positional()) {
      const auto number = std::to_string(arguments++);
      text += line(place, "argument " + number, values_of(*option));
      continue;
    }
    add_option(*option);
    if (&app == &program) continue;
    for (const auto& name : names_of(*option))
      text += line(place, name, values_of(*option));
  }
  for (const auto* option : program.get_options())
    add_option(*option);
  return text + line(place, "options", options) + line(place, "valued", valued);
}

std::string all_lines(const CLI::App& app, const std::string& place, const CLI::App& program,
                      line_writer line) {
  auto text = lines_of(app, place, program, line);
  for (const auto* command : app.get_subcommands([](const CLI::App*) { return true; })) {
    const auto& name = command->get_name();
    text += all_lines(*command, place.empty() ? name : place + ' ' + name, program, line);
  }
  return text;
}

/// The program's own options have their values wherever they stand.
std::string global_values(const CLI::App& program, line_writer line) {
  std::string text;
  for (const auto* option : program.get_options()) {
    for (const auto& name : names_of(*option))
      text += line("*", name, values_of(*option));
  }
  return text;
}

std::string script_for(const std::string& shell, const CLI::App& program) {
  const auto table = [&](line_writer line) {
    return all_lines(program, {}, program, line) + global_values(program, line);
  };
  auto script = "# Completes statushivectl in " + shell + "; made by `statushivectl completion " +
                shell + "`.\n";
  if (shell == "fish") return script.append(fish_head).append(table(fish_line)).append(fish_tail);
  script.append(table_head).append(table(case_line)).append(table_tail);
  return shell == "zsh" ? "#compdef statushivectl\n" + script.append(zsh_tail)
                        : script.append(bash_tail);
}

}  // namespace

void add_completion(CLI::App& program, std::string& script) {
  auto* completion = add_noun(program, "completion", "Completion for shells",
                              {"source <(statushivectl completion bash)"});
  const auto add = [&](const std::string& shell, const std::string& start,
                       const std::string& file) {
    add_verb(*completion, shell,
             "Print a script that makes " + shell + " complete commands, options and values",
             "For this shell, or in its start file for all to come:\n  " + start +
                 "\n\nFor all users of the machine, as the package does it:\n  statushivectl "
                 "completion " +
                 shell + " > /usr/share/" + file)
        ->callback([&program, &script, shell] { script = script_for(shell, program); });
  };
  add("bash", "source <(statushivectl completion bash)",
      "bash-completion/completions/statushivectl");
  add("zsh", "source <(statushivectl completion zsh)", "zsh/vendor-completions/_statushivectl");
  add("fish", "statushivectl completion fish | source",
      "fish/vendor_completions.d/statushivectl.fish");
}

}  // namespace statushive::ctl
