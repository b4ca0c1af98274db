# Replace <owner> with the place where you keep inventory-script.
name: Inventories
"on":
  pull_request:
  push:
    branches: [main]
jobs:
  inventory:
    runs-on: ubuntu-latest
    permissions: {contents: read, pull-requests: write}
    steps:
      - uses: actions/checkout@v5
        with: {fetch-depth: 0}
      - uses: <owner>/inventory-script@main
        with:
          checks: validate lint
          strict: true
          comment: true
          files: true
          report: inventory-report
      - uses: actions/upload-artifact@v6
        if: always()
        with: {name: inventory-report, path: inventory-report}
