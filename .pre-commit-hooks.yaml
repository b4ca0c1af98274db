# Hooks for https://pre-commit.com. Each checks the inventories that depend on the files of a commit. They always run,
# because pre-commit does not pass removed files. Empty `types` include symbolic links.
# To search only one folder, set `args: [-i, fleet]`.
- id: inventory-script
  name: validate Ansible inventories
  description: check the inventories that depend on the changed files
  entry: inventory-script validate --changed
  language: node
  types: []
  always_run: true
  require_serial: true
- id: inventory-script-lint
  name: lint Ansible inventories
  description: report unused and redundant configuration in the inventories that depend on the changed files
  entry: inventory-script lint --changed
  # Warnings do not fail the hook, and pre-commit hides the output of a hook that passes.
  verbose: true
  language: node
  types: []
  always_run: true
  require_serial: true
- id: inventory-script-format
  name: format Ansible inventories
  description: format the inventories that depend on the changed files
  entry: inventory-script format --changed
  language: node
  types: []
  always_run: true
  require_serial: true
