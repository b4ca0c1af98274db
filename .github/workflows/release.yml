# Publishes a tag that `npm run release` created. Jobs that can publish install no dependencies, and each can be repeated on its own.
name: Release

on:
  push:
    tags: ["v*.*.*"]

permissions:
  contents: read

jobs:
  test:
    uses: ./.github/workflows/ci.yml
    with:
      all-versions: true

  # The throw-away host of these tests needs root, cgroups and namespaces. NetBox needs Python 3.12 or newer, and micromamba.
  # The parts are those of `npm run test:release -- --list`, and run side by side.
  release-tests:
    strategy:
      fail-fast: false
      matrix:
        part: [host, deployments, capacity, artefacts, system, diff-law, task-laws, play-laws, slow-ansible, slow-rest, basic, other-nodes]
    runs-on: ubuntu-latest
    container:
      image: node:24-bookworm
      options: --init --privileged
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Install a newer Python
        run: |
          micromamba create --yes --prefix /opt/python --override-channels --channel conda-forge python=3.13 pip
          ln -s /opt/python/bin/python3.13 /usr/local/bin/
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install the shells for the tests of completion
        run: apt-get update && apt-get install --yes --no-install-recommends zsh fish
      - run: npm ci
      - run: npm run test:release -- ${{ matrix.part }}

  build:
    runs-on: ubuntu-latest
    container: node:24-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: npm ci
      - run: npm run package -- all
      - uses: actions/upload-artifact@v6
        with:
          name: release
          path: build/release
          if-no-files-found: error

  github:
    needs: [test, release-tests, build]
    runs-on: ubuntu-latest
    environment: release
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: build/release
      - uses: actions/attest-build-provenance@v3
        with:
          subject-path: build/release/inventory?script*
      - run: node scripts/release/publish.mjs github "$GITHUB_REF_NAME" --yes
        env:
          GH_TOKEN: ${{ github.token }}

  # The registries come last, because their versions cannot be replaced. Both use trusted publishing, which needs no token.
  pypi:
    needs: github
    runs-on: ubuntu-latest
    environment: release
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: build/release
      - name: Check the wheels, and set them apart
        working-directory: build/release
        run: sha256sum --check SHA256SUMS && mkdir ../wheels && mv ./*.whl ../wheels
      - uses: pypa/gh-action-pypi-publish@release/v1
        with:
          packages-dir: build/wheels
          skip-existing: true

  npm:
    needs: github
    runs-on: ubuntu-latest
    environment: release
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: build/release
      - run: node scripts/release/publish.mjs npm "$GITHUB_REF_NAME" --yes
