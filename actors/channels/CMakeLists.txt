statushive_library(
  actors/channels
  HEADERS answers.hpp ca_certificate.hpp channel_setting.hpp channel_type.hpp common_settings.hpp holes.hpp mail.hpp
          message_style.hpp message_template.hpp requests.hpp safe_text.hpp setting_values.hpp settings.hpp sms_text.hpp
          warnings.hpp
  SOURCES answers.cpp ca_certificate.cpp channel_type.cpp common_settings.cpp holes.cpp mail.cpp message_style.cpp
          message_template.cpp requests.cpp safe_text.cpp setting_values.cpp settings.cpp sms_text.cpp type_reading.cpp
          warnings.cpp
  APART type_reading.cpp
  PUBLIC cluster_identity proto_model Boost::json
  PRIVATE CURL::libcurl OpenSSL::Crypto PkgConfig::sodium re2::re2 tomlplusplus::tomlplusplus unistring::unistring)
statushive_embed(actors_channels channels.toml actors/channels/channel_type.hpp statushive::channels built_in_types)
