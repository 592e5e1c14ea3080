#pragma once

#include <memory>

#include "actors/checks/stream/connection.hpp"

namespace statushive::checks {

/// A request without libcurl, at half the cost, for what nearly all checks are: GET or HEAD, and an
/// answer by the book. It reports the same facts. Whatever else comes is not judged here, but left
/// to libcurl. Used again for each hop; on the loop's thread.
class direct_transfer final : connection::user {
 public:
  class client : public transfer::client {
   public:
    /// In place of the end.
    virtual void on_odd_answer() = 0;

   protected:
    ~client() = default;
  };

  /// All outlive it.
  direct_transfer(const running_check::surroundings& around, const running_check& check,
                  client& owner);
  ~direct_transfer();
  direct_transfer(const direct_transfer&) = delete;
  direct_transfer& operator=(const direct_transfer&) = delete;

  [[nodiscard]] static bool can_do(const transfer_spec& spec, const url_target& to);
  /// With any number of addresses. May end before it returns.
  void start(transfer_spec spec, const url_target& to);
  void wake() { line_.wake(); }
  /// Ends it, with a call to the owner.
  void time_out();
  void abort() { line_.close(connection::ending::reset); }

 private:
  class parser;

  void on_open() override;
  void on_bytes(std::string_view bytes) override;
  void on_end(CURLcode how) override;
  [[nodiscard]] bool speaks_first() const override { return true; }
  void parse(std::string_view bytes);
  void end(CURLcode code, connection::ending by);
  void give_up();

  client& owner_;
  connection line_;
  transfer_spec spec_;
  std::string request_;
  std::string unparsed_;  ///< The beginning of a head, or of a chunk's.
  std::unique_ptr<parser> parser_;
};

}  // namespace statushive::checks
