statushive_tests(
  unit/actors/identity
  SUITES access_token api_key_token identity_cache one_time_codes password_hasher rate_limiter refresh_token token_identifier
  LINK gateway_fixture PkgConfig::sodium)
