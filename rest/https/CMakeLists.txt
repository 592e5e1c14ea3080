statushive_library(
  rest/https
  HEADERS https_keeper.hpp
  SOURCES acme_key.cpp acme_order.cpp https_keeper.cpp plain_http.cpp
  PUBLIC cluster_identity rest_http
  PRIVATE cluster_certificates cluster_fetch)
