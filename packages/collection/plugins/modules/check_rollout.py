"""Documents the action plugin of the same name."""

DOCUMENTATION = """
module: check_rollout
short_description: Check the roles, task files and batches of all hosts of the play
description: Private to the role C(inventory_script.core.services). Connects to no host.
author: The inventory-script authors (!UNKNOWN)
options:
  settings: {description: The variables of the role without their prefix., type: dict, required: true}
"""

EXAMPLES = """
- name: Check the roles and task files of all hosts
  inventory_script.core.check_rollout:
    settings: "{{ services_settings }}"
  run_once: true
"""
