"""
Makes a failure of the plugin stop Ansible. After an exception, Ansible would offer the source to
its other plugins, which may answer with older hosts, or else go on without it and exit with 0. So
the plugin succeeds, and leaves a loop of groups, as `src/cli/ansible/stop-ansible.ts` explains.
"""

from __future__ import annotations

import sys

from ansible.inventory.data import InventoryData
from ansible.utils.display import Display

GROUP = "the_inventory_failed__run_inventory_script_validate"
NOTE = "inventory-script: the loop of groups that Ansible reports next only serves to stop it"


def is_own_command() -> bool:
    """Whether a command of the program has started Ansible. It reports failed sources itself."""
    return "inventory_script_driver" in sys.modules


def stop_ansible(inventory: InventoryData, cause: str) -> None:
    Display().error(f"{cause}\n{NOTE}")
    inventory.add_child(inventory.add_group(GROUP), "all")
