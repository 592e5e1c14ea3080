#pragma once

#include <string>
#include <string_view>

#include "proto/model/status_page.hpp"

namespace statushive::rest {

/// A document for people, with the policy that it must be sent with.
struct html_answer {
  std::string html;
  std::string policy;  ///< Content-Security-Policy
};

/// Who may show a document inside of another one.
enum class framing : uint8_t { nobody, dashboard, anybody };

/// What differs between the public documents; all share the style sheet, the icons and the colours
/// of their page.
struct html_frame {
  const status_page_spec& page;
  std::string title;  ///< Plain text.
  std::string head;   ///< Further elements of it.
  std::string body;
  std::string_view tone = "none";  ///< Of the picture in the browser's tab.
  bool has_script = false;         ///< status.js, for documents with `data-events`.
  std::string attributes = {};     ///< Of the root element, each after a space.
  framing frames = framing::nobody;
};

[[nodiscard]] html_answer framed(const html_frame& content);

/// One of the frame's icons, which only repeats what words beside it say.
[[nodiscard]] std::string icon(std::string_view tone);

/// status.css and status.js.
[[nodiscard]] std::string_view status_style();
[[nodiscard]] std::string_view status_script();

}  // namespace statushive::rest
