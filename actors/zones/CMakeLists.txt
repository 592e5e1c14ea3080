statushive_library(
  actors/zones
  HEADERS time_zone.hpp wall_clock.hpp
  SOURCES time_zone.cpp wall_clock.cpp
  PUBLIC proto_model
  PRIVATE date::date-tz)
