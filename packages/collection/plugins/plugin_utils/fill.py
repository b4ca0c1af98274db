"""
Fills Ansible's inventory with the same result as its script plugin, which takes the same steps in
the same order. For each host, it also copies every value, walks the ancestors of every group, and
looks up the folder of the inventory on the disk. That work is done once here.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible.constants import LOCALHOST
from ansible.inventory.data import InventoryData
from ansible.inventory.group import Group
from ansible.inventory.host import Host

from .listing import Listing


def fill_inventory(inventory: InventoryData, listing: Listing) -> None:
    hosts, groups = inventory.hosts, inventory.groups
    earlier_hosts = set(hosts)
    create_host = host_creator(inventory)
    for group in listing.groups:
        name = inventory.add_group(group.name)
        add_members(groups[name], [hosts.get(host) or create_host(host) for host in group.hosts])
        for variable, value in group.variables.items():
            inventory.set_variable(name, variable, value)
        for child in group.children:
            inventory.add_child(name, inventory.add_group(child))
    for name, entries in listing.hosts.items():
        if name in earlier_hosts or name in groups:
            # Another source has this name: Ansible decides how the values combine.
            for variable, value in entries:
                inventory.set_variable(name, variable, value)
        else:
            hosts[name].vars.update(entries)


def host_creator(inventory: InventoryData) -> Callable[[str], Host]:
    """Returns a function that adds a new host to the inventory."""
    hosts, groups = inventory.hosts, inventory.groups
    source_variables: dict[str, Any] = {}  # `inventory_file` and `inventory_dir`

    def create_host(name: str) -> Host:
        if source_variables and name not in LOCALHOST and name not in groups:
            hosts[name] = Host(name)
            hosts[name].vars.update(source_variables)
        else:
            inventory.add_host(name)
            source_variables.update(hosts[name].vars)
        return hosts[name]

    return create_host


def add_members(group: Group, hosts: list[Host]) -> None:
    names = group.host_names
    lineage = [*group.get_ancestors(), group]
    for host in hosts:
        if host.name not in names:
            names.add(host.name)
            group.hosts.append(host)
            host.populate_ancestors(lineage)
    group.clear_hosts_cache()
    if not group.child_groups and group.name != "all":
        # Ansible would hash each host to get this list. It drops it if the group changes.
        group._hosts_cache = list(group.hosts)
