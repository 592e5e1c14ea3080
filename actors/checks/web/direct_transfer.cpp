#include "actors/checks/web/direct_transfer.hpp"

#include <boost/beast/http/basic_parser.hpp>

#include "actors/checks/redirect.hpp"
#include "actors/checks/web/headers.hpp"

namespace statushive::checks {
namespace {

namespace beast = boost::beast;

/// Longer ones are libcurl's.
constexpr uint32_t direct_head_bytes_max = 32 << 10;

}  // namespace

class direct_transfer::parser final : public beast::http::basic_parser<false> {
 public:
  explicit parser(const transfer_spec& spec) : spec_(spec) {
    header_limit(direct_head_bytes_max);
    body_limit(UINT64_MAX);
    skip(spec.method == http_method::head);
  }

  [[nodiscard]] bool is_odd() const { return status < 200 || (is_redirect(status) && has_cookie_); }
  /// Its server would not come to an end.
  [[nodiscard]] bool is_endless() const {
    return body_bytes_ > spec_.body_bytes_max ||
           (is_stream_ && !content_length() && spec_.reader == nullptr);
  }

  uint16_t status = 0;
  std::string location;
  bool is_enough = false;  ///< For the reader.

 private:
  using text = beast::string_view;
  using failed = beast::error_code;

  void on_response_impl(int code, text, int, failed&) override {
    status = static_cast<uint16_t>(code);
  }
  void on_field_impl(beast::http::field name, text, text value, failed&) override {
    using beast::http::field;
    if (name == field::location && location.empty()) location = value;
    if (name == field::set_cookie) has_cookie_ = true;
    if (name == field::content_type) is_stream_ = is_stream(value);
    if (name == field::content_encoding && spec_.reader != nullptr)
      spec_.reader->on_header("content-encoding", value);
  }
  size_t on_body_impl(text bytes, failed&) override {
    body_bytes_ += bytes.size();
    is_enough = spec_.reader != nullptr && !spec_.reader->on_body(bytes);
    return bytes.size();
  }
  size_t on_chunk_body_impl(uint64_t, text bytes, failed& why) override {
    return on_body_impl(bytes, why);
  }
  void on_request_impl(beast::http::verb, text, text, int, failed&) override {}
  void on_header_impl(failed&) override {}
  void on_body_init_impl(const boost::optional<uint64_t>&, failed&) override {}
  void on_chunk_header_impl(uint64_t, text, failed&) override {}
  void on_finish_impl(failed&) override {}

  const transfer_spec& spec_;
  size_t body_bytes_ = 0;
  bool has_cookie_ = false;
  bool is_stream_ = false;
};

direct_transfer::direct_transfer(const running_check::surroundings& around,
                                 const running_check& check, client& owner)
    : owner_(owner), line_(around, check, *this) {}
direct_transfer::~direct_transfer() = default;

bool direct_transfer::can_do(const transfer_spec& spec, const url_target& to) {
  const bool may_be_sent_twice =
      spec.method == http_method::get || spec.method == http_method::head;
  // libcurl resolves `/../`, and sends a host with its capitals and its last dot.
  const auto from_host = std::string_view(spec.url).substr(spec.url.find("//") + 2);
  const bool is_as_written = from_host.find("/.") == std::string_view::npos &&
                             (from_host.starts_with('[') ||
                              from_host.substr(0, from_host.find_first_of(":/?")) == to.host);
  return may_be_sent_twice && is_as_written && spec.body.empty() && spec.cookies.empty() &&
         spec.proxy_scheme.empty() && spec.client_certificate.empty() && !spec.is_http2;
}

void direct_transfer::start(transfer_spec spec, const url_target& to) {
  spec_ = std::move(spec);
  request_ = request_head(spec_.method, spec_.url, to, spec_.headers);
  unparsed_.clear();
  parser_ = std::make_unique<parser>(spec_);
  line_.open(to, std::move(spec_.addresses), spec_.is_tolerant, "\x08http/1.1");
}

void direct_transfer::on_open() {
  line_.facts().is_requested = true;
  line_.send(request_);
}

void direct_transfer::on_bytes(std::string_view bytes) {
  const auto seen = unparsed_.size() - std::min<size_t>(unparsed_.size(), 3);
  auto held = std::exchange(unparsed_, {});
  if (!held.empty()) bytes = held.append(bytes);
  if (parser_->is_header_done() || bytes.find("\r\n\r\n", seen) != std::string_view::npos)
    return parse(bytes);
  // What will never be a head in that form must not be waited for.
  const bool has_ended = bytes.find("\n\n", seen) != std::string_view::npos ||
                         bytes.find("\n\r\n", seen) != std::string_view::npos;
  if (has_ended || bytes.size() > direct_head_bytes_max ||
      !std::string_view("HTTP/1.").starts_with(bytes.substr(0, 7)))
    return give_up();
  unparsed_ = held.empty() ? std::string(bytes) : std::move(held);
}

void direct_transfer::parse(std::string_view bytes) {
  while (!bytes.empty()) {
    beast::error_code failed;
    bytes.remove_prefix(parser_->put(boost::asio::buffer(bytes.data(), bytes.size()), failed));
    if (failed == beast::http::error::need_more && parser_->is_header_done() &&
        bytes.size() < direct_head_bytes_max)
      break;
    if (failed || parser_->is_odd()) return give_up();
    if (parser_->is_endless()) return end(CURLE_OK, connection::ending::reset);
    if (parser_->is_done() || parser_->is_enough ||
        !accepts(spec_.accepted_statuses, parser_->status))
      return end(CURLE_OK, connection::ending::theirs);
  }
  unparsed_ = bytes;
}

void direct_transfer::on_end(CURLcode how) {
  if (!unparsed_.empty()) return give_up();
  if (how != CURLE_GOT_NOTHING || !parser_->is_header_done())
    return end(how, connection::ending::ours);
  end(parser_->need_eof() ? CURLE_OK : CURLE_PARTIAL_FILE, connection::ending::ours);
}

void direct_transfer::time_out() {
  if (!parser_->is_header_done() && unparsed_.find('\n') != std::string::npos)
    parser_->status = status_in(unparsed_);
  // A body without a stated length need not end (RFC 9112, 6.3).
  const bool is_open_ended = parser_->is_header_done() && !parser_->content_length();
  end(is_open_ended ? CURLE_OK : CURLE_OPERATION_TIMEDOUT, connection::ending::reset);
}

void direct_transfer::end(CURLcode code, connection::ending by) {
  line_.close(by);
  auto& facts = line_.facts();
  facts.curl_code = code;
  facts.status = parser_->status;
  facts.location = std::move(parser_->location);
  owner_.on_transfer_end(std::move(facts));
}

void direct_transfer::give_up() {
  line_.close(connection::ending::theirs);
  owner_.on_odd_answer();
}

}  // namespace statushive::checks
