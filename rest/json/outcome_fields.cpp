#include "rest/json/outcome_fields.hpp"

#include <array>

namespace statushive::rest {
namespace {

using enum field_type;

constexpr auto healthy = std::to_array<std::string_view>({"ok"});
constexpr auto ready = std::to_array<std::string_view>({"ready"});

constexpr resource_field<nothing, nothing> deletion_table[] = {
    {{.name = "deleted", .type = boolean, .meaning = {"Always `true`."}},
     [](json_writer& to, const nothing&) { to.value(true); }},
};
constexpr resource_field<nothing, nothing> health_table[] = {
    {{.name = "status",
      .type = choice,
      .choices = healthy,
      .meaning = {"Always `ok`.", "Toujours `ok`."}},
     [](json_writer& to, const nothing&) { to.value(healthy[0]); }},
};
constexpr resource_field<std::string, nothing> readiness_table[] = {
    {{.name = "status",
      .type = choice,
      .choices = ready,
      .meaning = {"Always `ready`.", "Toujours `ready`."}},
     [](json_writer& to, const std::string&) { to.value(ready[0]); }},
    {{.name = "warning",
      .is_sparse = true,
      .meaning = {"A conflict with a peer, if there is one.",
                  "Un conflit avec un autre nœud, s'il y en a un."}},
     [](json_writer& to, const std::string& warning) { to.value(warning); }},
};

constexpr resource<nothing> deletions(deletion_table);
constexpr resource<nothing> health(health_table);
constexpr resource<std::string> readiness(readiness_table);
constexpr resource<std::string> plain_readiness{std::span(readiness_table).first(1)};

}  // namespace

const resource<nothing>& deletion_resource() {
  return deletions;
}
const resource<nothing>& liveness_resource() {
  return health;
}
const resource<std::string>& readiness_resource() {
  return readiness;
}
std::string readiness_text(const std::string& warning) {
  return render(warning.empty() ? plain_readiness : readiness, warning);
}

}  // namespace statushive::rest
