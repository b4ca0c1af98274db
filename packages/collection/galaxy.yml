namespace: inventory_script
name: core
version: 0.1.0
readme: README.md
authors:
  - The inventory-script authors
description: Ansible plugins and roles for inventories of inventory-script
license:
  - MIT
tags:
  - infrastructure
  - inventory
  - linux
repository: https://example.invalid/inventory-script
documentation: https://example.invalid/inventory-script/blob/main/docs/plugin.md
issues: https://example.invalid/inventory-script/issues
