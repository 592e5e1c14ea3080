#include "rest/json/owned_fields.hpp"

namespace statushive::rest {

const resource<nothing, owned_query>& owned_query_resource() {
  static constexpr resource_field<nothing, owned_query> table[] = {
      name_parameter<owned_query>(owned_name_characters_max),
      limit_parameter<owned_query>(owned_list_limit_max),
      offset_parameter<owned_query>(list_offset_max),
  };
  static constexpr resource<nothing, owned_query> all(table);
  return all;
}

}  // namespace statushive::rest
