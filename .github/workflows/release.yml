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
    needs: [test, build]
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
          subject-path: build/release/inventory-script*
      - run: node scripts/release/publish.mjs github "$GITHUB_REF_NAME" --yes
        env:
          GH_TOKEN: ${{ github.token }}

  # Last, because a version on npm cannot be replaced. Uses trusted publishing, which needs no token.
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
