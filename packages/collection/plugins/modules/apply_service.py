"""Documents the action plugin of the same name."""

DOCUMENTATION = """
module: apply_service
short_description: Install or remove one service with Ansible's own modules
description: Private to the role C(inventory_script.core.services).
author: The inventory-script authors (!UNKNOWN)
options:
  service: {description: The name of the service., type: str, required: true}
  settings: {description: The variables of the role without their prefix., type: dict, required: true}
"""

EXAMPLES = """
- name: Apply the service web
  inventory_script.core.apply_service:
    service: web
    settings: "{{ services_settings }}"
"""
