statushive_library(
  storage/encoding
  HEADERS adaptive_rice.hpp bit_stream.hpp boxed_optional.hpp byte_stream.hpp chunk_codec.hpp chunk_column.hpp crc32c.hpp day_rollup.hpp detail_column.hpp journal_codec.hpp
          journal_key.hpp outcome_dictionary.hpp response_sketch.hpp rice.hpp rollup.hpp
  SOURCES bit_stream.cpp byte_stream.cpp chunk_codec.cpp crc32c.cpp day_rollup.cpp day_rollup_codec.cpp detail_column.cpp journal_codec.cpp
          journal_key.cpp outcome_dictionary.cpp response_sketch.cpp rice.cpp
          rollup.cpp
  APART journal_codec.cpp outcome_dictionary.cpp
  PUBLIC proto_model
  PRIVATE storage_database PkgConfig::xxhash)
