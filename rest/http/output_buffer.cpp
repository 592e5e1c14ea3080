#include "rest/http/output_buffer.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace statushive::http {

void output_buffer::put(std::string body, std::string_view tail) {
  body_ = std::move(body);
  tail_ = tail;
}

void output_buffer::put(std::shared_ptr<const std::string> body, std::string_view tail) {
  shared_ = std::move(body);
  tail_ = tail;
}

long output_buffer::send_some(transport& to) {
  std::array<iovec, 3> pieces;
  auto skipped = sent_;
  size_t used = 0;
  for (const auto piece : {std::string_view(head_), body(), std::string_view(tail_)}) {
    const auto passed = std::min(skipped, piece.size());
    skipped -= passed;
    if (passed == piece.size()) continue;
    // sendmsg(2) only reads what it cannot declare as const.
    pieces[used++] = {const_cast<char*>(piece.data()) + passed, piece.size() - passed};
  }
  const auto written = to.send({pieces.data(), used});
  if (written > 0) sent_ += static_cast<size_t>(written);
  return written;
}

void output_buffer::clear() {
  head_.clear();
  body_ = {};
  shared_.reset();
  tail_.clear();
  sent_ = 0;
}

}  // namespace statushive::http
