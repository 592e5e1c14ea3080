#pragma once

#include <utility>

#include "actors/gateway/owned_gateway.hpp"
#include "tests/support/gateways/fake_gateways.hpp"

namespace statushive::tests {

template <class Spec>
class fake_owned_gateway final : public owned_gateway<Spec> {
 public:
  using resource = owned_resource<Spec>;

  result<owned_list<Spec>> list_answer = unset_answer();
  result<resource> one_answer = unset_answer();  ///< Of show, create and update.
  result<void> remove_answer = unset_answer();

  int calls = 0;
  caller who;
  strong_id<Spec> id;
  owned_query query;
  Spec spec;
  changes<Spec> patch;

  void list(const caller& asking, const owned_query& wanted,
            reply<owned_list<Spec>> answer) override {
    asked(asking);
    query = wanted;
    answer(list_answer);
  }
  void show(const caller& asking, const strong_id<Spec>& which, reply<resource> answer) override {
    asked(asking, which);
    answer(one_answer);
  }
  void create(const caller& asking, Spec wanted, reply<resource> answer) override {
    asked(asking);
    spec = std::move(wanted);
    answer(one_answer);
  }
  void update(const caller& asking, const strong_id<Spec>& which, changes<Spec> wanted,
              reply<resource> answer) override {
    asked(asking, which);
    patch = std::move(wanted);
    answer(one_answer);
  }
  void remove(const caller& asking, const strong_id<Spec>& which, reply<void> answer) override {
    asked(asking, which);
    answer(remove_answer);
  }

 private:
  void asked(const caller& asking, const strong_id<Spec>& which = {}) {
    ++calls;
    who = asking;
    id = which;
  }
};

}  // namespace statushive::tests
