"""Documents the action plugin of the same name."""

DOCUMENTATION = """
module: plan_services
short_description: Render the templates of a host's services, and check the host
description: Private to the role C(inventory_script.core.services).
author: The inventory-script authors (!UNKNOWN)
options:
  settings: {description: The variables of the role without their prefix., type: dict, required: true}
"""

EXAMPLES = """
- name: Render the templates and check the host
  inventory_script.core.plan_services:
    settings: "{{ services_settings }}"
"""
