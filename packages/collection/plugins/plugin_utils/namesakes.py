"""
Stops Ansible if a host of another source has the second name of a tag, such as `build-server`.
Ansible would put that host's variables, with its address, on the group, and so on the tag's hosts.
"""

from __future__ import annotations

from ansible.errors import AnsibleError
from ansible.inventory.data import InventoryData


def refuse_namesakes(inventory: InventoryData, second_names: list[str]) -> None:
    """Checks once Ansible has read all sources, which is when it reconciles the inventory."""
    reconcile = inventory.reconcile_inventory

    def check_and_reconcile() -> None:
        # Ansible reconciles again after `add_host`, which sets no variable on a group.
        vars(inventory).pop("reconcile_inventory", None)
        for name in second_names:
            if name in inventory.hosts and name in inventory.groups:
                raise AnsibleError(
                    f"`{name}` is a tag, and a host of another source, whose address Ansible would"
                    " give to the hosts of the tag; rename one of them, or set `group_names: safe`"
                    " below `ansible:` in the inventory"
                )
        reconcile()

    if second_names:
        vars(inventory)["reconcile_inventory"] = check_and_reconcile
