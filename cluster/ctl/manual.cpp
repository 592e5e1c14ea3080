#include "cluster/ctl/manual.hpp"

#include "cluster/ctl/help.hpp"
#include "proto/vocabulary/manual_page.hpp"

namespace statushive::ctl {
namespace {

void describe_options(manual_page& page, const CLI::App& command) {
  for (const auto& entries : {argument_entries(command), option_entries(command)}) {
    for (const auto& [name, meaning] : entries)
      page.term(name, meaning);
  }
  page.prose(command.get_footer());
}

void describe_below(manual_page& page, const CLI::App& above, const std::string& words) {
  for (const auto* command : above.get_subcommands([](const CLI::App*) { return true; })) {
    const auto name = words + ' ' + command->get_name();
    page.subheading(name);
    page.prose(command->get_description() + '.');
    describe_options(page, *command);
    describe_below(page, *command, name);
  }
}

}  // namespace

std::string manual_of(const CLI::App& program, std::string_view version) {
  manual_page page(program.get_name(), 1, program.get_description(), version);
  page.heading("SYNOPSIS");
  page.prose(program.get_name() + " COMMAND [OPTIONS]");
  page.heading("OPTIONS");
  describe_options(page, program);
  page.heading("COMMANDS");
  describe_below(page, program, program.get_name());
  page.heading("SEE ALSO");
  page.prose("statushived(8)");
  return page.str();
}

}  // namespace statushive::ctl
