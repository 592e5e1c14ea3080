#include "cluster/control/node_trouble.hpp"

#include <algorithm>

#include "control.pb.h"

namespace statushive::cluster {
namespace {

constexpr int troubles_max = 16;
constexpr size_t text_bytes_max = 1000;

}  // namespace

bool is_blinding(const node_troubles& all) {
  return std::ranges::any_of(all, &node_trouble::is_blinding);
}

const node_trouble* find_stall(const node_troubles& all) {
  const auto found = std::ranges::find_if(all, &node_trouble::is_stalled);
  return found == all.end() ? nullptr : &*found;
}

std::string encode(const node_troubles& all) {
  v1::NodeTroubles message;
  for (const auto& one : all) {
    auto& told = *message.add_troubles();
    told.set_what(one.what);
    told.set_remedy(one.remedy);
    told.set_is_blinding(one.is_blinding);
    told.set_is_stalled(one.is_stalled);
    told.set_is_about_absence(one.is_about_absence);
  }
  return message.SerializeAsString();
}

result<node_troubles> decode_node_troubles(std::string_view bytes) {
  v1::NodeTroubles message;
  if (!message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) ||
      message.troubles_size() > troubles_max) {
    return corrupt("a node's troubles");
  }
  node_troubles all;
  for (const auto& told : message.troubles()) {
    if (told.what().size() > text_bytes_max || told.remedy().size() > text_bytes_max)
      return corrupt("a node's troubles");
    all.push_back({told.what(), told.remedy(), told.is_blinding(), told.is_stalled(),
                   told.is_about_absence()});
  }
  return all;
}

}  // namespace statushive::cluster
