"""Documents the action plugin of the same name."""

DOCUMENTATION = """
module: order_services
short_description: Put the services of all hosts of a batch into one order
description: Private to the role C(inventory_script.core.services). Connects to no host.
author: The inventory-script authors (!UNKNOWN)
options:
  settings: {description: The variables of the role without their prefix., type: dict, required: true}
"""

EXAMPLES = """
- name: Order the services of the batch
  inventory_script.core.order_services:
    settings: "{{ services_settings }}"
"""
