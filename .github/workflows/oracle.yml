name: Oracle
on:
  pull_request:
    paths: [tests/oracle/**, crates/xtask/src/oracle.rs]
  workflow_dispatch:
permissions:
  contents: read
env:
  RUSTUP_TOOLCHAIN: 1.95.0
jobs:
  record:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - run: rustup toolchain install "$RUSTUP_TOOLCHAIN" --no-self-update --profile minimal
      # The runner's Go fetches the version that go.mod names.
      - run: cargo xtask record tests/conformance/scenarios/docs-update.yaml
      - run: git diff --exit-code
