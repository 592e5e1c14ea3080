#include "actors/zones/time_zone.hpp"

#include <algorithm>
#include <array>
#include <fstream>
#include <string>

namespace statushive {
namespace {

constexpr std::string_view directory = "/usr/share/zoneinfo/";

bool is_name_character(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '/' ||
         c == '_' || c == '-' || c == '+';
}

}  // namespace

bool is_time_zone(std::string_view name) {
  if (name == "UTC") return true;
  // Without dots and a slash at the front a name cannot leave the directory. The database has some
  // files beside the zones, which begin with small letters.
  if (name.empty() || !std::ranges::all_of(name, is_name_character)) return false;
  if (name.front() < 'A' || name.front() > 'Z') return false;
  std::ifstream file(std::string(directory) + std::string(name), std::ios::binary);
  std::array<char, 4> magic{};  // RFC 8536, 3.1.
  return file.read(magic.data(), magic.size()) &&
         std::string_view(magic.data(), magic.size()) == "TZif";
}

}  // namespace statushive
