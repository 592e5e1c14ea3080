# What values and their codecs need, without a database.
statushive_fixture(encoding_fixture SOURCES encoding_fixture.cpp golden_file.cpp LINK storage_encoding)
statushive_tests(
  unit/storage/encoding
  SUITES bit_stream chunk_codec day_rollup detail_column journal_codec journal_key outcome_dictionary response_sketch rollup
  LINK encoding_fixture)
