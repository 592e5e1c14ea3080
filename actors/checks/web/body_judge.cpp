#include "actors/checks/web/body_judge.hpp"

#include <array>

#include <re2/re2.h>

#include "actors/checks/web/json_condition.hpp"
#include "proto/vocabulary/text.hpp"

namespace statushive::checks {
namespace {

thread_local size_t kept_by_all = 0;

/// Matching takes the text's length times this at worst, on the loop's thread (RE2::ProgramSize).
constexpr int regex_size_max = 500;

}  // namespace

result<void> validate_regex(const std::string& field, const std::string& pattern) {
  const RE2 compiled(pattern, RE2::Quiet);
  if (compiled.ok() && compiled.ProgramSize() <= regex_size_max) return {};
  if (compiled.ok())
    return invalid_field(field, "is a regular expression of " +
                                    std::to_string(compiled.ProgramSize()) + " steps, at most " +
                                    std::to_string(regex_size_max) + " are allowed");
  const auto before = std::string_view(pattern).substr(0, pattern.find(compiled.error_arg()));
  return invalid_field(field, "is no regular expression from character " +
                                  std::to_string(utf8_characters(before) + 1) + ": " +
                                  compiled.error());
}

bool body_judge::is_needed(const monitor_spec& spec) {
  return !spec.keyword.empty() || !spec.forbidden_keyword.empty() || !spec.json_condition.empty();
}

body_judge::body_judge(const monitor_spec& spec)
    : spec_(spec), wanted_(spec.keyword), forbidden_(spec.forbidden_keyword) {}

body_judge::~body_judge() {
  kept_by_all -= kept_.size();
  if (unpacker_) inflateEnd(&*unpacker_);
}

/// Like browsers it passes over what is no coding, such as `UTF-8`. The last two were not asked
/// for, and fail.
void body_judge::on_header(std::string_view name, std::string_view value) {
  if (name != "content-encoding") return;
  const auto coding = ascii_lower(value);
  is_packed_ =
      coding.ends_with("gzip") || coding == "deflate" || coding == "br" || coding == "zstd";
}

bool body_judge::on_body(std::string_view bytes) {
  return is_packed_ ? unpack(bytes) : look_through(bytes);
}

bool body_judge::unpack(std::string_view bytes) {
  // 32 more: it tells gzip from zlib by itself (zlib.h, inflateInit2).
  if (!unpacker_ &&
      inflateInit2_(&unpacker_.emplace(), MAX_WBITS + 32, ZLIB_VERSION, sizeof(z_stream)) != Z_OK) {
    ended_by_ = failure_reason::overloaded;
    return false;
  }
  auto& stream = *unpacker_;
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(bytes.data()));
  stream.avail_in = static_cast<uInt>(bytes.size());
  std::array<char, 16 << 10> piece{};
  do {
    stream.next_out = reinterpret_cast<Bytef*>(piece.data());
    stream.avail_out = piece.size();
    const int status = inflate(&stream, Z_NO_FLUSH);
    if (!look_through({piece.data(), piece.size() - stream.avail_out}) || status == Z_STREAM_END)
      return false;
    if (status != Z_OK && status != Z_BUF_ERROR) {
      ended_by_ = failure_reason::http_encoding;
      return false;
    }
  } while (stream.avail_out == 0);
  return true;
}

bool body_judge::look_through(std::string_view bytes) {
  if (bytes_ + bytes.size() > spec_.body_bytes_max) ended_by_ = failure_reason::body_too_large;
  bytes = bytes.substr(0, spec_.body_bytes_max - bytes_);
  bytes_ += bytes.size();
  if (spec_.keywords_are_regex || !spec_.json_condition.empty()) {
    kept_ += bytes;
    kept_by_all += bytes.size();
    if (kept_by_all > kept_bytes_max) ended_by_ = failure_reason::overloaded;
  }
  if (!spec_.keywords_are_regex) {
    wanted_.look_through(bytes);
    forbidden_.look_through(bytes);
  }
  const bool is_decided =
      forbidden_.is_found() ||
      (wanted_.is_found() && spec_.forbidden_keyword.empty() && spec_.json_condition.empty());
  return !is_decided && ended_by_ == failure_reason::none;
}

bool body_judge::has(const text_search& search, const std::string& keyword) const {
  if (keyword.empty() || !spec_.keywords_are_regex) return search.is_found();
  return RE2::PartialMatch(kept_, RE2(keyword, RE2::Quiet));
}

std::optional<failure> body_judge::verdict(const std::string& server) const {
  using enum failure_reason;
  if (ended_by_ == overloaded) return failure_for(overloaded);
  if (ended_by_ == http_encoding) return failure_for(http_encoding, {server});
  if (has(forbidden_, spec_.forbidden_keyword)) return failure_for(keyword_found, {server});
  const bool is_missing = !spec_.keyword.empty() && !has(wanted_, spec_.keyword);
  if (!is_missing && spec_.json_condition.empty()) return {};
  if (ended_by_ == body_too_large)
    return failure_for(body_too_large, {server, std::to_string(spec_.body_bytes_max)});
  return is_missing ? failure_for(keyword_missing, {server})
                    : judge_json(spec_.json_condition, kept_);
}

}  // namespace statushive::checks
