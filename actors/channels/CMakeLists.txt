statushive_library(
  actors/channels
  HEADERS ca_certificate.hpp message_style.hpp message_template.hpp sms_text.hpp
          answers.hpp channel_setting.hpp channel_type.hpp holes.hpp mail.hpp requests.hpp safe_text.hpp settings.hpp
  SOURCES ca_certificate.cpp message_style.cpp message_template.cpp sms_text.cpp
          answers.cpp channel_type.cpp holes.cpp mail.cpp requests.cpp safe_text.cpp settings.cpp type_reading.cpp
  APART type_reading.cpp
  PUBLIC cluster_identity proto_model Boost::json
  PRIVATE CURL::libcurl OpenSSL::Crypto PkgConfig::sodium re2::re2 tomlplusplus::tomlplusplus unistring::unistring)
statushive_embed(actors_channels channels.toml actors/channels/channel_type.hpp statushive::channels built_in_types)
