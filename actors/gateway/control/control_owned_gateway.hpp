#pragma once

#include <utility>

#include "actors/gateway/control/gateway_services.hpp"
#include "actors/gateway/control/ownership.hpp"
#include "actors/gateway/list_bounds.hpp"
#include "actors/gateway/owned_gateway.hpp"
#include "actors/gateway/refusals.hpp"
#include "cluster/control/control_plane.hpp"
#include "storage/store/owned/owned_store.hpp"

namespace statushive {

/// What a node adds to a change, or refuses, with what `apply` does not have: keys, files, time
/// zones. Specialised for the kinds that need it; lives for one change.
template <class Spec>
struct completion {
  /// `before` is null at a creation.
  [[nodiscard]] static result<void> complete(const gateway_services&, const caller&,
                                             const Spec* /*before*/, changes<Spec>&) {
    return {};
  }
  /// Adds what only the answer to the creation shows.
  static void reveal(Spec& /*made*/) {}
};

/// Adds what is not stored to a resource that is about to be shown. Overloaded for the kinds that
/// have such fields. Called on any thread.
template <class Spec>
void annotate(const gateway_services& /*with*/, Spec& /*shown*/) {}

/// owned_gateway over the node's control plane.
template <class Spec>
class control_owned_gateway final : public owned_gateway<Spec> {
 public:
  using id_type = strong_id<Spec>;
  using resource = owned_resource<Spec>;

  explicit control_owned_gateway(const gateway_services& shared) : services_(shared) {}

  void list(const caller& who, const owned_query& query, reply<owned_list<Spec>> answer) override {
    if (services_.is_stopping) return answer(refused_stopping());
    if (auto sound = check_page(query.limit, owned_list_limit_max, query.offset); !sound) {
      return answer(sound.failure());
    }
    auto found = storage::owned_store<Spec>::list(services_.control.view(), who.account,
                                                  {query.limit, query.offset}, query.name);
    if (!found) return answer(found.failure());
    for (auto& one : found->resources)
      annotate(services_, one.spec);
    answer(owned_list<Spec>{std::move(found->resources), found->total});
  }

  void show(const caller& who, const id_type& id, reply<resource> answer) override {
    if (services_.is_stopping) return answer(refused_stopping());
    annotating(std::move(answer))(existing(who, id));
  }

  void create(const caller& who, Spec spec, reply<resource> answer) override {
    if (services_.is_stopping) return answer(refused_stopping());
    if (auto allowed = require_role(who, role::editor); !allowed) return answer(allowed.failure());
    if (auto sound = validate(spec); !sound) return answer(sound.failure());
    auto all = changes<Spec>::to(std::move(spec));
    completion<Spec> added;
    if (auto whole = added.complete(services_, who, nullptr, all); !whole)
      return answer(whole.failure());
    const auto id = services_.proposer.template make_id<id_type>();
    const reply<resource> show = [added, id,
                                  answer = annotating(std::move(answer))](result<resource> made) {
      // Another id: an earlier request with the same idempotency key made it.
      if (made && made->id == id) added.reveal(made->spec);
      answer(std::move(made));
    };
    services_.proposer.propose(who, create_owned<Spec>{id, who.account, all.applied_to({})},
                               told_to(show, decode<resource>));
  }

  void update(const caller& who, const id_type& id, changes<Spec> patch,
              reply<resource> answer) override {
    const auto subject = changeable(who, id);
    if (!subject) return answer(subject.failure());
    if (auto sound = validate(patch.applied_to(subject->spec)); !sound) {
      return answer(sound.failure());
    }
    if (auto whole = completion<Spec>().complete(services_, who, &subject->spec, patch); !whole) {
      return answer(whole.failure());
    }
    services_.proposer.propose(who, update_owned<Spec>{id, std::move(patch)},
                               told_to(annotating(std::move(answer)), decode<resource>));
  }

  void remove(const caller& who, const id_type& id, reply<void> answer) override {
    if (const auto subject = changeable(who, id); !subject) return answer(subject.failure());
    services_.proposer.propose(who, delete_owned<Spec>{id}, told_to(std::move(answer)));
  }

 private:
  [[nodiscard]] reply<resource> annotating(reply<resource> answer) const {
    return [with = services_, answer = std::move(answer)](result<resource> shown) {
      if (shown) annotate(with, shown->spec);
      answer(std::move(shown));
    };
  }
  [[nodiscard]] result<resource> existing(const caller& who, const id_type& id) const {
    return owned(storage::owned_store<Spec>::find(services_.control.view(), id), who,
                 Spec::kind.noun, id);
  }
  [[nodiscard]] result<resource> changeable(const caller& who, const id_type& id) const {
    if (services_.is_stopping) return refused_stopping();
    if (auto allowed = require_role(who, role::editor); !allowed) return allowed.failure();
    return existing(who, id);
  }

  gateway_services services_;
};

}  // namespace statushive
