#include "actors/notify/secret_masker.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <numeric>
#include <optional>
#include <vector>

#include "cluster/identity/base64url.hpp"

namespace statushive::notify {
namespace {

/// A segment of a secret URL's path counts as a token from this length on. Shorter ones are words
/// such as `webhooks`, which the provider's own sentences use too.
constexpr size_t path_token_bytes_min = 12;
/// An escaped form may be escaped again, as in a URL that is quoted in JSON in a page of HTML.
constexpr int unescape_rounds = 3;

/// A text, and for each of its bytes and for its end the offset in the text that it came from.
struct traced_text {
  std::string bytes;
  std::vector<size_t> origins;
};

struct escape_sequence {
  std::string meant;
  size_t length = 0;
};

std::optional<uint32_t> whole_number(std::string_view digits, int base) {
  uint32_t number = 0;
  const auto* end = digits.data() + digits.size();
  const auto read = std::from_chars(digits.data(), end, number, base);
  if (read.ec != std::errc() || read.ptr != end) return {};
  return number;
}

/// Of a code point below U+10000.
std::string utf8_bytes_of(uint32_t code) {
  const auto tail = [&](int shift) { return static_cast<char>(0x80 | (code >> shift & 0x3f)); };
  if (code < 0x80) return {static_cast<char>(code)};
  if (code < 0x800) return {static_cast<char>(0xc0 | code >> 6), tail(0)};
  return {static_cast<char>(0xe0 | (code >> 12 & 0x0f)), tail(6), tail(0)};
}

/// `&amp;`, `&#39;` or `&#x27;`
std::optional<escape_sequence> entity_at(std::string_view text) {
  constexpr std::pair<std::string_view, const char*> named[] = {
      {"amp", "&"}, {"lt", "<"}, {"gt", ">"}, {"quot", "\""}, {"apos", "'"}};
  const auto end = text.substr(0, 10).find(';');
  if (end == std::string_view::npos) return {};
  const auto name = text.substr(1, end - 1);
  for (const auto& [known, meant] : named) {
    if (name == known) return escape_sequence{meant, end + 1};
  }
  if (!name.starts_with('#')) return {};
  const auto code =
      name.starts_with("#x") ? whole_number(name.substr(2), 16) : whole_number(name.substr(1), 10);
  if (!code) return {};
  return escape_sequence{utf8_bytes_of(*code), end + 1};
}

/// The escape of a URL (`%`), of JSON (`\`) or of HTML (`&`) with which the text begins.
std::optional<escape_sequence> escape_at(std::string_view text) {
  if (text.size() < 2) return {};
  if (text[0] == '&') return entity_at(text);
  if (text[0] == '%' && text.size() >= 3) {
    if (const auto byte = whole_number(text.substr(1, 2), 16))
      return escape_sequence{{static_cast<char>(*byte)}, 3};
  }
  if (text[0] != '\\') return {};
  if (text[1] == 'u' && text.size() >= 6) {
    if (const auto code = whole_number(text.substr(2, 4), 16))
      return escape_sequence{utf8_bytes_of(*code), 6};
  }
  if (text[1] == '/' || text[1] == '"' || text[1] == '\\') return escape_sequence{{text[1]}, 2};
  return {};
}

traced_text traced(std::string_view text) {
  traced_text made{std::string(text), std::vector<size_t>(text.size() + 1)};
  std::iota(made.origins.begin(), made.origins.end(), size_t{0});
  return made;
}

traced_text unescaped(const traced_text& text) {
  traced_text made;
  for (size_t at = 0; at < text.bytes.size();) {
    const auto one = escape_at(std::string_view(text.bytes).substr(at))
                         .value_or(escape_sequence{{text.bytes[at]}, 1});
    made.bytes += one.meant;
    made.origins.resize(made.bytes.size(), text.origins[at]);
    at += one.length;
  }
  made.origins.push_back(text.origins.back());
  return made;
}

bool is_base64_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '+' || c == '/' || c == '-' ||
         c == '_';
}

/// Marks the origin of each occurrence. The letters beside a part of base64 still hold bits of the
/// secret, so there the whole word is marked.
void mark_all(const traced_text& text, const std::string& wanted, bool is_base64,
              std::vector<bool>& marks) {
  const auto& bytes = text.bytes;
  for (auto begin = bytes.find(wanted); begin != std::string::npos;) {
    auto end = begin + wanted.size();
    while (is_base64 && begin > 0 && is_base64_character(bytes[begin - 1]))
      --begin;
    while (is_base64 && end < bytes.size() &&
           (is_base64_character(bytes[end]) || bytes[end] == '='))
      ++end;
    for (auto at = text.origins[begin]; at < text.origins[end]; ++at)
      marks[at] = true;
    begin = bytes.find(wanted, end);
  }
}

std::vector<std::string_view> pieces_of(std::string_view text, char separator) {
  std::vector<std::string_view> pieces;
  for (size_t from = 0; from <= text.size();) {
    const auto end = std::min(text.find(separator, from), text.size());
    pieces.push_back(text.substr(from, end - from));
    from = end + 1;
  }
  return pieces;
}

}  // namespace

void secret_masker::add(std::string_view secret) {
  if (secret.size() < secret_bytes_min) return;
  // A receiver may repeat it decoded, and a form has + for a space.
  const auto decoded = unescaped(traced(secret)).bytes;
  for (auto form : {std::string(secret), decoded}) {
    if (form.size() < secret_bytes_min) continue;
    secrets_.insert(form);
    std::ranges::replace(form, ' ', '+');
    secrets_.insert(form);
    std::ranges::replace(form, '+', ' ');
    secrets_.insert(form);
  }
  // Four letters stand for three bytes, so there are three ways for the secret to lie in them.
  for (size_t offset = 0; offset < 3; ++offset) {
    const auto bytes = std::string(offset, '\0').append(secret);
    const auto first = (offset * 8 + 5) / 6;
    const auto count = bytes.size() * 8 / 6 - first;
    base64_parts_.insert(to_base64(bytes).substr(first, count));
    base64_parts_.insert(to_base64url(bytes).substr(first, count));
  }
}

void secret_masker::add_login(const std::string& user, const std::string& password) {
  if (password.empty()) return;
  add(password);
  add(to_base64(password));            // AUTH LOGIN
  add(user + ':' + password);          // RFC 7617
  add('\0' + user + '\0' + password);  // AUTH PLAIN (RFC 4616)
}

void secret_masker::add_header(std::string_view value) {
  add(value);
  const auto token = value.substr(value.rfind(' ') + 1);
  add(token);
  if (const auto login = value.starts_with("Basic ") ? from_base64(token) : std::nullopt)
    add(std::string_view(*login).substr(login->find(':') + 1));
}

void secret_masker::add_url(std::string_view url) {
  const auto path_at = url.find_first_of("/?", url.find("//") + 2);
  if (path_at == std::string_view::npos) return;
  const auto query_at = std::min(url.find('?'), url.size());
  const auto path = url.substr(path_at, query_at - path_at);
  add(path);
  for (const auto segment : pieces_of(path, '/')) {
    if (segment.size() >= path_token_bytes_min) add(segment);
  }
  if (query_at == url.size()) return;
  for (const auto parameter : pieces_of(url.substr(query_at + 1), '&')) {
    const auto value = parameter.substr(parameter.find('=') + 1);
    add(value.size() >= secret_bytes_min ? value : parameter);
  }
}

void secret_masker::add_settings(const channels::channel_type& type,
                                 const boost::json::object& settings) {
  for (const auto& about : type.settings) {
    if (!about.is_secret) continue;
    const auto value = channels::text_in(settings, about.name);
    add(value);
    if (about.kind == setting_kind::url) add_url(value);
    for (const auto& header : channels::object_in(settings, about.name))
      add_header(channels::text_of(&header.value()));
  }
}

std::string secret_masker::masked(std::string_view text) const {
  std::vector<bool> marks(text.size());
  auto view = traced(text);
  for (int round = 0; round <= unescape_rounds; ++round) {
    for (const auto& secret : secrets_)
      mark_all(view, secret, false, marks);
    for (const auto& part : base64_parts_)
      mark_all(view, part, true, marks);
    auto next = unescaped(view);
    if (next.bytes.size() == view.bytes.size()) break;
    view = std::move(next);
  }
  std::string shown;
  for (size_t at = 0; at < text.size(); ++at) {
    if (!marks[at]) {
      shown += text[at];
    } else if (at == 0 || !marks[at - 1]) {
      shown += "***";
    }
  }
  return shown;
}

}  // namespace statushive::notify
