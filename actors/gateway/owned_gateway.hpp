#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "actors/gateway/reply.hpp"
#include "proto/model/owned_specs.hpp"

namespace statushive {

/// Bound of a query's `limit`; the smallest is 1.
inline constexpr uint32_t owned_list_limit_max = 100;

struct owned_query {
  uint32_t limit = 50;
  uint32_t offset = 0;
  std::optional<std::string> name = {};  ///< Only what is called so.
};

template <owned_spec Spec>
struct owned_list {
  std::vector<owned_resource<Spec>> resources;  ///< By name, then id.
  uint32_t total = 0;
};

/// The resources of one kind, for the edge. Errors beside proposal_done's: not_found `not_found`,
/// permission_denied `not_owner`, `role_too_low`, `scope_missing`; resource_exhausted the kind's
/// `full`; aborted `if_match_failed`; invalid_argument at the field. Thread-safe.
template <owned_spec Spec>
class owned_gateway {
 public:
  virtual ~owned_gateway() = default;

  virtual void list(const caller& who, const owned_query& query,
                    reply<owned_list<Spec>> answer) = 0;
  virtual void show(const caller& who, const strong_id<Spec>& id,
                    reply<owned_resource<Spec>> answer) = 0;
  virtual void create(const caller& who, Spec spec, reply<owned_resource<Spec>> answer) = 0;
  virtual void update(const caller& who, const strong_id<Spec>& id, changes<Spec> patch,
                      reply<owned_resource<Spec>> answer) = 0;
  virtual void remove(const caller& who, const strong_id<Spec>& id, reply<void> answer) = 0;
};

template <class Spec>
using owned_gateway_reference = owned_gateway<Spec>&;
/// One of each kind.
using owned_gateways = owned_specs::tuple_of<owned_gateway_reference>;

}  // namespace statushive
