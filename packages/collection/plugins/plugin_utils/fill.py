"""
Fills Ansible's inventory with the same result as its script plugin, which takes the same steps in
the same order, but copies each value and finds the ancestors of a group again for each host.
"""

from __future__ import annotations

from ansible.inventory.data import InventoryData

from .listing import Listing


def fill_inventory(inventory: InventoryData, listing: Listing) -> None:
    earlier_hosts = set(inventory.hosts)
    for group in listing.groups:
        name = inventory.add_group(group.name)
        add_hosts(inventory, name, group.hosts)
        for variable, value in group.variables.items():
            inventory.set_variable(name, variable, value)
        for child in group.children:
            inventory.add_child(name, inventory.add_group(child))
    hosts, groups = inventory.hosts, inventory.groups
    for name, entries in listing.hosts.items():
        if name in earlier_hosts or name in groups:
            # Only Ansible knows how this meets what another source has set, as with `hash_behaviour`.
            for variable, value in entries:
                inventory.set_variable(name, variable, value)
        else:
            hosts[name].vars.update(entries)


def add_hosts(inventory: InventoryData, group_name: str, names: list[str]) -> None:
    hosts = inventory.hosts
    group = inventory.groups[group_name]
    members = group.host_names
    lineage = [*group.get_ancestors(), group]
    for name in names:
        if name not in hosts:
            inventory.add_host(name)
        if name not in members:
            host = hosts[name]
            members.add(name)
            group.hosts.append(host)
            host.populate_ancestors(lineage)
    group.clear_hosts_cache()
