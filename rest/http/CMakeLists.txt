statushive_library(
  rest/http
  HEADERS body_source.hpp gzip.hpp limits.hpp message.hpp response_writer.hpp server.hpp syntax.hpp tls/tls_identity.hpp
  SOURCES answer_queue.cpp
          body_stream.cpp
          connection.cpp
          exchange_channel.cpp
          gzip.cpp
          http_date.cpp
          message.cpp
          output_buffer.cpp
          request_id.cpp
          request_parser.cpp
          request_target.cpp
          response_writer.cpp
          router.cpp
          server.cpp
          service.cpp
          syntax.cpp
          tls/tls_identity.cpp
          tls/transport.cpp
          worker.cpp
  PUBLIC proto_model
  PRIVATE cluster_certificates OpenSSL::SSL PkgConfig::libdeflate PkgConfig::pistache Threads::Threads)
# pistache/async.h 0.0.5 has a template that could never be made, at which clang stops when it reads it.
target_compile_options(rest_http PRIVATE $<$<COMPILE_LANG_AND_ID:CXX,Clang>:-fdelayed-template-parsing
                                                                              -Wno-delayed-template-parsing-in-cxx20>)
