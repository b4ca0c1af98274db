"""
Deals with the hosts of other sources whose names the inventory knows. One that is disabled here is
removed. One with the second name of a tag, such as `build-server`, stops Ansible, which would put
that host's variables, with its address, on the group, and so on the tag's hosts.
"""

from __future__ import annotations

from ansible.errors import AnsibleError
from ansible.inventory.data import InventoryData


def watch_other_sources(
    inventory: InventoryData, second_names: list[str], disabled: list[str]
) -> None:
    """Acts once Ansible has read all sources, which is when it reconciles the inventory."""
    reconcile = inventory.reconcile_inventory

    def check_and_reconcile() -> None:
        # Ansible reconciles again after `add_host`, which sets no variable on a group.
        vars(inventory).pop("reconcile_inventory", None)
        for name in disabled:
            if name in inventory.hosts:
                inventory.remove_host(inventory.hosts[name])
        for name in second_names:
            if name in inventory.hosts and name in inventory.groups:
                raise AnsibleError(
                    f"`{name}` is a tag, and a host of another source, whose address Ansible would"
                    " give to the hosts of the tag; rename one of them, or set `group_names: safe`"
                    " below `ansible:` in the inventory"
                )
        reconcile()

    if second_names or disabled:
        vars(inventory)["reconcile_inventory"] = check_and_reconcile
