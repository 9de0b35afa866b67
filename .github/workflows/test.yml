name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "41 2 * * *"
  workflow_call:
    inputs:
      all:
        description: Also run the parts that otherwise run each night
        type: boolean
  workflow_dispatch:

permissions:
  contents: read

env:
  # The compiler of benches/instructions.toml. Newer versions of clippy have more lints.
  RUSTUP_TOOLCHAIN: 1.100.1

jobs:
  linux:
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON((inputs.all || github.event_name == 'schedule')
          && '["style", "tests", "program", "long-tests", "instructions", "editors", "site", "other-systems", "fuzz", "packages"]'
          || '["style", "tests", "program"]') }}
    runs-on: ubuntu-24.04
    # `.ci/run` installs packages of Debian.
    container:
      image: rust:1.100.1-bookworm
      # The long tests write 390 MB to /dev/shm, which has 64 MB by default. Other tests mount file
      # systems and make files immutable.
      options: --shm-size=1g --privileged
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: |
          git config --global --add safe.directory '*'
          rustup component add clippy rustfmt
          rustup target add wasm32-unknown-unknown x86_64-pc-windows-msvc aarch64-apple-darwin
          apt-get update && apt-get install --yes python3-venv valgrind
      - run: .ci/run ${{ matrix.part }}

  others:
    strategy:
      fail-fast: false
      matrix:
        runner: [macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --no-self-update
      - run: cargo test --locked --no-fail-fast
