#include "actors/checks/stream/dialogue.hpp"

#include <utility>

#include "proto/vocabulary/text.hpp"

namespace statushive::checks {

void dialogue::connect(std::vector<ip_address> addresses) {
  line_.open(target(), std::move(addresses), request().ignore_tls_errors);
}

void dialogue::on_open() {
  when_secured_ ? std::exchange(when_secured_, {})() : greet();
}

void dialogue::hear_line(step next) {
  wanted_.reset();
  next_ = std::move(next);
}

void dialogue::hear_bytes(size_t count, step next) {
  if (count > heard_bytes_max) return refuse_protocol();
  wanted_ = count;
  next_ = std::move(next);
}

void dialogue::secure(std::function<void()> next) {
  taken_ = heard_.size();
  when_secured_ = std::move(next);
  line_.secure();
}

void dialogue::on_bytes(std::string_view bytes) {
  heard_ += bytes;
  while (next_) {
    auto part = std::string_view(heard_).substr(taken_);
    const auto size = wanted_ ? *wanted_ : part.find('\n');
    if (size > part.size()) break;
    taken_ += wanted_ ? size : size + 1;
    part = part.substr(0, size);
    if (!wanted_ && part.ends_with('\r')) part.remove_suffix(1);
    std::exchange(next_, {})(part);
  }
  if (next_ && heard_.size() > heard_bytes_max) refuse_protocol();
}

void dialogue::on_end(CURLcode how) {
  auto& facts = line_.facts();
  facts.curl_code = how == CURLE_GOT_NOTHING && facts.is_answered ? CURLE_PARTIAL_FILE : how;
  refuse(*classify_transfer(facts, context()));
}

void dialogue::pass(std::string_view last_words, uint16_t status) {
  note(line_.facts());
  if (!last_words.empty()) {
    say(last_words);
    line_.close(connection::ending::theirs);
  }
  succeed(status);
}

void dialogue::refuse(failure found, uint16_t status) {
  note(line_.facts());
  fail(std::move(found), status);
}

void dialogue::refuse(failure_reason reason) {
  refuse(failure_for(reason, {place(context())}));
}

void dialogue::refuse_protocol() {
  refuse(failure_for(failure_reason::wrong_protocol, {place(context()), protocol_}));
}

void dialogue::refuse_with(std::string_view its_words) {
  refuse(
      failure_for(failure_reason::service_error, {place(context()), first_line(its_words, 120)}));
}

std::string big_endian(size_t number, size_t bytes) {
  std::string text(bytes, '\0');
  for (; bytes > 0; number >>= 8)
    text[--bytes] = static_cast<char>(number & 0xff);
  return text;
}

size_t from_big_endian(std::string_view bytes) {
  size_t number = 0;
  for (const char byte : bytes)
    number = number << 8 | static_cast<uint8_t>(byte);
  return number;
}

}  // namespace statushive::checks
