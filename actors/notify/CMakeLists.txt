statushive_library(
  actors/notify
  HEADERS message_words.hpp notifier.hpp signed_link.hpp
  SOURCES certificate_watch.cpp courier.cpp dispatcher.cpp envelope.cpp lane.cpp lookout.cpp message_words.cpp
          notifier.cpp retry_schedule.cpp route.cpp secret_masker.cpp sender_pool.cpp signed_link.cpp transport.cpp
  PUBLIC actors_channels cluster_control storage_store
  PRIVATE actors_zones CURL::libcurl Threads::Threads)
target_compile_definitions(actors_notify PRIVATE STATUSHIVE_VERSION="${PROJECT_VERSION}")
