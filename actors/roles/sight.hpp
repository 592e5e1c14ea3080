#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "actors/checks/check_engine.hpp"

namespace statushive::actors {

/// What a node sees with. Each can be lost without the others.
enum class sense : uint8_t {
  names = 0,            ///< DNS servers.
  internet = 1,         ///< The way to public addresses.
  private_networks = 2  ///< The way to others, which `allow_targets` opens.
};
inline constexpr size_t senses = 3;

/// A check that failed, as far as it tells with which sense.
struct failed_check {
  checks::check_request request;
  failure_reason reason = failure_reason::none;
  std::optional<ip_address> address;  ///< As in the outcome.
};

/// What other nodes say to a failure.
enum class testimony : uint8_t {
  none,
  shared,       ///< They see it, too, but may have this node's trouble as well.
  independent,  ///< They see it, too, from elsewhere.
  contradicted  ///< They reach the target.
};

/// What it is worth that a node in the zone `theirs` sees the failure of one in `ours`. Nodes of
/// one zone share their uplink; of those without a zone it is only assumed that they share their
/// DNS servers.
[[nodiscard]] testimony testimony_of(std::string_view ours, std::string_view theirs,
                                     failure_reason reason);

/// Whether this node can see: the one judge of that. A failure that other targets share at the same
/// moment is the node's own trouble, until somebody else confirms it. So when a check has failed, a
/// few of the targets that were reached lately, its landmarks, are looked at again. If most of them
/// fail, too, the node is blind, and looks again until it has seen most of them twice in a row.
///
/// Landmarks on the failed target's own machine say nothing: several sites on one server that is
/// gone are an outage. Nor do those that no monitor here watches any more: they may have been
/// switched off. Only a blind node without others, as one that gave its shards away, looks at them.
/// No CAF, no clock: pure.
class sight {
 public:
  static constexpr size_t landmarks_max = 32;
  static constexpr size_t landmarks_of_look = 3;
  static constexpr uint8_t looks_to_recover = 2;
  /// Then a landmark is forgotten, and with the last one the blindness.
  static constexpr std::chrono::hours unwatched_max{1};

  /// Nothing where the failure has nothing to do with seeing.
  [[nodiscard]] static std::optional<sense> sense_of(failure_reason reason,
                                                     const std::optional<ip_address>& address);
  /// Without anything to compare with: no server of the target's said so, but perhaps our own.
  [[nodiscard]] static bool is_ours_by_default(failure_reason reason);

  /// URLs that the operator knows to be up. Where there are any for a sense, they are looked at in
  /// place of landmarks. A name stands for the internet.
  void refer_to(const std::vector<std::string>& urls);
  /// A check ended: a target that it reached is a landmark from now on.
  void note(const checks::check_request& request, const checks::check_outcome& found,
            steady_time now);

  /// Begins to look, because a check has failed. What to check now, each once; nothing if
  /// is_blind() is the answer already. REQUIRES: is_looking(with) is false
  [[nodiscard]] std::vector<checks::check_request> look(sense with, const failed_check& because,
                                                        testimony of_others, steady_time now);
  /// The failure was the target's: it is no landmark.
  void forget(const checks::check_request& failed);
  /// Looks again while the node is blind. As above.
  [[nodiscard]] std::vector<checks::check_request> look_again(sense with, steady_time now);
  /// What one of these checks found. True when it was the last that mattered: is_blind() is the
  /// answer.
  [[nodiscard]] bool learn(sense with, const checks::check_outcome& found);

  /// Whether the latest look had anything to look at.
  [[nodiscard]] bool has_compared(sense with) const { return eye_of(with).has_compared; }
  [[nodiscard]] bool is_looking(sense with) const { return eye_of(with).open > 0; }
  [[nodiscard]] bool is_blind(sense with) const {
    return eye_of(with).blinded_by != failure_reason::none;
  }
  /// `none` while the node sees.
  [[nodiscard]] failure_reason blinded_by(sense with) const { return eye_of(with).blinded_by; }

 private:
  struct landmark {
    checks::check_request request;
    std::optional<ip_address> address;
    bool is_looked_up = false;
    steady_time watched_until;
  };
  struct eye {
    size_t open = 0;  ///< Checks of the look that goes on.
    size_t seen = 0;
    size_t missed = 0;
    failure_reason missed_by = failure_reason::none;
    failure_reason blinded_by = failure_reason::none;
    uint8_t good_looks = 0;
    bool has_compared = false;
  };

  void remember(const checks::check_request& request, const std::optional<ip_address>& address,
                bool is_looked_up, steady_time now);
  [[nodiscard]] std::deque<landmark>::iterator find(const checks::check_request& request);
  [[nodiscard]] std::vector<checks::check_request> choose(sense with, const failed_check* because,
                                                          steady_time watched_at);
  [[nodiscard]] eye& eye_of(sense with) { return eyes_.at(static_cast<size_t>(with)); }
  [[nodiscard]] const eye& eye_of(sense with) const { return eyes_.at(static_cast<size_t>(with)); }

  std::deque<landmark> landmarks_;  ///< The latest first.
  steady_time noted_at_;
  std::array<std::vector<checks::check_request>, senses> references_;
  std::array<eye, senses> eyes_;
};

}  // namespace statushive::actors

namespace statushive {
template <>
inline constexpr auto names_of_enum<actors::sense> =
    names_table<actors::sense>({{actors::sense::names, "names"},
                                {actors::sense::internet, "internet"},
                                {actors::sense::private_networks, "private_networks"}});
}  // namespace statushive
