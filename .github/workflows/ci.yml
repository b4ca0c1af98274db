name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      all-versions:
        description: Run the slow tests on each version of Node.js, and not only on the oldest
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  test:
    name: Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    # The tests get Chromium and Neovim from Debian.
    container:
      image: node:${{ matrix.node }}-bookworm
      options: --init
    # Above the limit of .ci/run, so that a run that hangs still prints its summary.
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        node: ["20.19", "22.12", "24"]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - if: matrix.node == '20.19' || inputs.all-versions
        run: .ci/run
        env:
          ALL_CORES: "1"
      - if: matrix.node != '20.19' && !inputs.all-versions
        run: npm ci && npm test
