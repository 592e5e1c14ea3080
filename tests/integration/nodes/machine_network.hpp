#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "tests/integration/nodes/child_process.hpp"

namespace statushive::tests {

/// Machines for the nodes of a test: network namespaces on one switch, with an address each. The
/// test itself is on that switch, too, in namespaces of its own, so that nothing of it is seen
/// outside and everything goes with the process. Needs root, iproute2 and nftables.
class machine_network {
 public:
  /// Whether this process may make namespaces.
  [[nodiscard]] static bool is_permitted();
  /// What a test that is skipped for lack of that says after its name.
  static constexpr const char* requirement =
      "needs root and the right to make network and mount namespaces";

  /// Moves the calling thread, and those that it starts later, into the test's namespace. One
  /// object for each process, made before any other thread.
  explicit machine_network(size_t machines);
  machine_network(const machine_network&) = delete;
  machine_network& operator=(const machine_network&) = delete;

  [[nodiscard]] static std::string address_of_test() { return "10.77.0.1"; }
  [[nodiscard]] static std::string address(size_t machine) {
    return "10.77.0." + std::to_string(machine + 10);
  }
  [[nodiscard]] size_t machines() const { return holders_.size(); }
  /// What to put before a command that is to run on the machine.
  [[nodiscard]] std::vector<std::string> inside(size_t machine) const;

  /// A disk in memory of so many bytes, at a path that need not be there yet.
  static void mount_disk(const std::string& path, size_t bytes);

  /// One more address of the test's own machine.
  static void add_address(const std::string& address);
  /// The machines' programs ask this name server, on port 53.
  static void use_resolver(const std::string& address, const std::string& file);

  /// Pulls the machine's cable.
  void unplug(size_t machine) const;
  /// No answer of a name server arrives any more.
  void silence_resolver(size_t machine) const;
  /// Nothing from that address arrives at the machine any more.
  void silence(const std::string& from, size_t machine) const;
  /// From now on nothing that `from` sends arrives at `to`.
  void cut(size_t from, size_t to) const;
  /// Nothing passes between the machine and the others, in either direction; the test reaches it.
  void isolate(size_t machine) const;
  /// So much of what the machine gets from other machines is lost.
  void lose(size_t machine, int percent) const;
  void heal() const;

 private:
  void add_rule(size_t machine, const std::string& rule) const;

  /// Each keeps one namespace alive.
  std::vector<std::unique_ptr<child_process>> holders_;
};

}  // namespace statushive::tests
