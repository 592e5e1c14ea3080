#include "actors/system/trial.hpp"

#include <caf/send.hpp>

#include "actors/confirmation/check_messages.hpp"

namespace statushive::actors {
namespace {

/// Beside the check's own time-out.
constexpr std::chrono::seconds way_there_and_back{2};

result<tried_check> tried_check_of(const result<std::string>& said) {
  const auto found = said ? decode_check_outcome(*said) : said.failure();
  if (!found) return found.failure();
  tried_check shown;
  shown.result = found->result;
  shown.reason = found->reason;
  shown.message = found->message;
  shown.status_code = found->status_code;
  shown.response_time = found->response_time;
  if (found->address) shown.address = found->address->str();
  if (found->certificate)
    shown.certificate = {found->certificate->not_after, found->certificate->issuer};
  shown.timings = found->timings;
  return shown;
}

}  // namespace

void check_on_trial(cluster::questions* peers, node_id by, const witness_actor& own,
                    const monitor_spec& spec, reply<tried_check> answer) {
  const auto question = encode(checks::check_request{spec});
  const auto heard = [answer = std::move(answer)](const result<std::string>& said) {
    answer(tried_check_of(said));
  };
  if (peers == nullptr) return caf::anon_send(own, witness_question{question, heard});
  peers->ask(by, cluster::question::check, question, spec.timeout + way_there_and_back, heard);
}

}  // namespace statushive::actors
