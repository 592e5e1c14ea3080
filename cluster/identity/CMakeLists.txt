statushive_library(
  cluster/identity
  HEADERS base64url.hpp cluster_key.hpp data_directory.hpp local_access.hpp secret_comparison.hpp signed_text.hpp
  SOURCES base64url.cpp cluster_key.cpp data_directory.cpp local_access.cpp secret_comparison.cpp signed_text.cpp
  PUBLIC proto_model
  PRIVATE PkgConfig::sodium Boost::json)
