#pragma once

#include <array>
#include <cstdint>
#include <numeric>
#include <optional>
#include <string>
#include <vector>

#include "proto/model/event.hpp"
#include "proto/model/incident.hpp"
#include "proto/model/monitor.hpp"
#include "proto/model/status_page.hpp"
#include "proto/model/user.hpp"

namespace statushive::storage {

/// Which part of a list is wanted.
struct page {
  uint32_t limit = 50;
  uint32_t offset = 0;
};

struct monitor_filter {
  std::optional<bool> active;
  std::optional<std::string> tag = {};
  std::optional<std::string> name = {};
};

struct monitor_page {
  std::vector<monitor_id> ids;
  uint32_t total = 0;  ///< Of the whole filtered set.
};

struct user_page {
  std::vector<profile> users;
  uint32_t total = 0;
};

struct audit_filter {
  std::optional<account_id> account;
  std::optional<std::string> resource_id;
  std::optional<std::string> action;
};

/// A record with the log index of its command, which names it.
struct audit_entry {
  uint64_t index = 0;
  audit_record record;
};

struct audit_page {
  std::vector<audit_entry> entries;
  uint64_t total = 0;  ///< Of the whole filtered set.
};

/// How many monitors an account has.
struct monitor_counts {
  uint32_t total = 0;
  uint32_t active = 0;
  friend bool operator==(const monitor_counts&, const monitor_counts&) = default;
};

struct incident_filter {
  std::optional<incident_status> status;
  std::optional<monitor_id> monitor;  ///< That they affect.
  bool only_open = false;             ///< In place of a status.
};

struct incident_page {
  std::vector<incident> incidents;
  uint32_t total = 0;  ///< Of the whole filtered set.
};

/// How many incidents an account has, by status.
struct incident_counts {
  std::array<uint32_t, 4> by_status{};

  [[nodiscard]] uint32_t& of(incident_status status) {
    return by_status[static_cast<size_t>(status) - 1];
  }
  [[nodiscard]] uint32_t total() const {
    return std::accumulate(by_status.begin(), by_status.end(), 0u);
  }
  friend bool operator==(const incident_counts&, const incident_counts&) = default;
};

/// How far automatic incidents have followed a monitor.
struct monitor_outage {
  uint64_t followed_version = 0;  ///< Of the latest transition that counted; 0: none did.
  incident_id open;               ///< The monitor's automatic incident while it is not resolved.
  friend bool operator==(const monitor_outage&, const monitor_outage&) = default;
};

struct status_page_list {
  std::vector<status_page> pages;
  uint32_t total = 0;
};

}  // namespace statushive::storage
