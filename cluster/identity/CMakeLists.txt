statushive_library(
  cluster/identity
  HEADERS base64url.hpp cluster_key.hpp data_directory.hpp secret_comparison.hpp
  SOURCES base64url.cpp cluster_key.cpp data_directory.cpp secret_comparison.cpp
  PUBLIC proto_model
  PRIVATE PkgConfig::sodium Boost::json)
