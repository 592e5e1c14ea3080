statushive_library(
  cluster/fetch
  HEADERS http_client.hpp
  SOURCES http_client.cpp
  PUBLIC proto_vocabulary
  PRIVATE CURL::libcurl)
target_compile_definitions(cluster_fetch PRIVATE STATUSHIVE_VERSION="${PROJECT_VERSION}")
