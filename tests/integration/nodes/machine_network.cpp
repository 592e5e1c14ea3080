#include "tests/integration/nodes/machine_network.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>

#include <sched.h>
#include <unistd.h>

#include "tests/support/eventually.hpp"

namespace statushive::tests {
namespace {

constexpr std::chrono::seconds namespace_patience{10};

std::vector<std::string> words_of(const std::string& command) {
  std::istringstream text(command);
  std::vector<std::string> words;
  for (std::string word; text >> word;)
    words.push_back(word);
  return words;
}

void must(const std::vector<std::string>& command) {
  const auto done = run(command);
  if (done.exit_code == 0) return;
  std::string asked;
  for (const auto& word : command)
    asked += word + ' ';
  throw std::runtime_error(asked + "failed: " + done.errors);
}

void must(const std::string& command) {
  must(words_of(command));
}

}  // namespace

bool machine_network::is_permitted() {
  return ::geteuid() == 0 &&
         run({"unshare", "--net", "--mount", "nft", "list", "ruleset"}).exit_code == 0;
}

machine_network::machine_network(size_t machines) {
  if (::unshare(CLONE_NEWNET | CLONE_NEWNS) != 0) throw std::runtime_error("no namespaces");
  must("mount --make-rprivate /");
  must("ip link set lo up");
  must("ip link add switch type bridge");
  must("ip address add " + address_of_test() + "/24 dev switch");
  must("ip link set switch up");
  for (size_t machine = 0; machine < machines; ++machine) {
    auto command = words_of("setpriv --pdeathsig KILL unshare --net sh -c");
    command.emplace_back("echo ready; exec sleep 1d");
    auto& holder = *holders_.emplace_back(std::make_unique<child_process>(command));
    if (!eventually(namespace_patience, [&] { return !holder.output().empty(); })) {
      throw std::runtime_error("no namespace for a machine: " + holder.errors());
    }
    const auto port = "port" + std::to_string(machine);
    must("ip link add " + port + " type veth peer name eth0 netns " + std::to_string(holder.pid()));
    must("ip link set " + port + " master switch up");
    for (const auto& step :
         {std::string("ip link set lo up"), std::string("ip link set eth0 up"),
          "ip address add " + address(machine) + "/24 dev eth0",
          std::string("nft add table ip faults"),
          std::string(
              "nft add chain ip faults arriving { type filter hook input priority 0 ; }")}) {
      auto whole = inside(machine);
      const auto words = words_of(step);
      whole.insert(whole.end(), words.begin(), words.end());
      must(whole);
    }
  }
}

std::vector<std::string> machine_network::inside(size_t machine) const {
  return {"nsenter", "--net=/proc/" + std::to_string(holders_.at(machine)->pid()) + "/ns/net",
          "--"};
}

void machine_network::mount_disk(const std::string& path, size_t bytes) {
  std::filesystem::create_directories(path);
  must({"mount", "-t", "tmpfs", "-o", "size=" + std::to_string(bytes), "tmpfs", path});
}

void machine_network::add_rule(size_t machine, const std::string& rule) const {
  auto command = inside(machine);
  for (const auto& word : words_of("nft add rule ip faults arriving " + rule))
    command.push_back(word);
  must(command);
}

void machine_network::add_address(const std::string& address) {
  must("ip address add " + address + "/24 dev switch");
}

void machine_network::use_resolver(const std::string& address, const std::string& file) {
  std::ofstream(file) << "nameserver " << address << '\n';
  must("mount --bind " + file + " /etc/resolv.conf");
}

void machine_network::unplug(size_t machine) const {
  must("ip link set port" + std::to_string(machine) + " down");
}

void machine_network::silence_resolver(size_t machine) const {
  add_rule(machine, "udp sport 53 drop");
}

void machine_network::silence(const std::string& from, size_t machine) const {
  add_rule(machine, "ip saddr " + from + " drop");
}

void machine_network::cut(size_t from, size_t to) const {
  silence(address(from), to);
}

void machine_network::isolate(size_t machine) const {
  for (size_t other = 0; other < machines(); ++other) {
    if (other == machine) continue;
    cut(machine, other);
    cut(other, machine);
  }
}

void machine_network::lose(size_t machine, int percent) const {
  add_rule(machine, "ip saddr != " + address_of_test() + " numgen random mod 100 < " +
                        std::to_string(percent) + " drop");
}

void machine_network::heal() const {
  for (size_t machine = 0; machine < machines(); ++machine) {
    must("ip link set port" + std::to_string(machine) + " up");
    auto command = inside(machine);
    for (const auto* word : {"nft", "flush", "chain", "ip", "faults", "arriving"})
      command.emplace_back(word);
    must(command);
  }
}

}  // namespace statushive::tests
