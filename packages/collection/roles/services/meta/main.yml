---
galaxy_info:
  author: The inventory-script authors
  description: Applies the services that an inventory of inventory-script assigns to each host
  license: MIT
  min_ansible_version: "2.14"
dependencies: []
