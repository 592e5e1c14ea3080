name: Test

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The linter asks the history which files are new.
          fetch-depth: 0
          persist-credentials: false
      # On Ubuntu it runs in a Debian container.
      - run: scripts/test.sh
