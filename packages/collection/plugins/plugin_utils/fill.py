"""
Fills Ansible's inventory with the same result as its script plugin, which takes the same steps in
the same order. For each host, it also copies every value, walks the ancestors of every group, and
looks up the folder of the inventory on the disk. That work is done once here.
"""

from __future__ import annotations

from ansible.constants import LOCALHOST
from ansible.inventory.data import InventoryData
from ansible.inventory.group import Group
from ansible.inventory.host import Host

from .crossing import find_typed_sources
from .listing import Listing, Variables
from .namesakes import watch_other_sources


def read_source_variables(inventory: InventoryData) -> Variables:
    """Returns what Ansible gives each new host of this source, such as `inventory_dir`."""
    scratch = InventoryData()
    scratch.current_source = inventory.current_source
    return dict(scratch.hosts[scratch.add_host("any")].vars)


def fill_inventory(inventory: InventoryData, listing: Listing) -> None:
    hosts, groups = inventory.hosts, inventory.groups
    earlier_hosts = set(hosts)
    sources = find_typed_sources(inventory)
    sources.begin(listing.hosts.keys())
    special_names = {*LOCALHOST, *groups, *(group.name for group in listing.groups)}

    def create_host(name: str) -> Host:
        if name in special_names:
            return hosts[inventory.add_host(name)]
        host = hosts[name] = Host(name)
        return host

    for group in listing.groups:
        name = inventory.add_group(group.name)
        add_members(groups[name], [hosts.get(host) or create_host(host) for host in group.hosts])
        for variable, value in group.variables.items():
            with sources.setting(groups[name], variable, value, variable in group.copied):
                inventory.set_variable(name, variable, value)
        for child in group.children:
            inventory.add_child(name, inventory.add_group(child))
    for name, variables in listing.hosts.items():
        if name in earlier_hosts or name in groups:
            combine_with_namesake(inventory, name, variables, listing.source_variables)
        else:
            hosts[name].vars = variables
    remember_members(inventory)
    sources.take_off_crossing()
    watch_other_sources(inventory, listing.second_names, listing.disabled)


def combine_with_namesake(
    inventory: InventoryData, name: str, variables: Variables, source_variables: Variables
) -> None:
    """Another source has a host or a group of this name, so Ansible decides how values combine."""
    for variable, value in variables.items():
        if variable not in source_variables or value is not source_variables[variable]:
            inventory.set_variable(name, variable, value)


def add_members(group: Group, hosts: list[Host]) -> None:
    names = group.host_names
    new = [host for host in hosts if host.name not in names] if names else hosts
    new_names = [host.name for host in new]
    for each in (*group.get_ancestors(), group):
        if each.host_names.issuperset(new_names):
            continue
        for host in new:
            if each not in host.groups:
                host.groups.append(each)
    names.update(new_names)
    group.hosts += new
    group.clear_hosts_cache()


def remember_members(inventory: InventoryData) -> None:
    """
    Where the children of a group can add no host, Ansible need not hash each one to list its members.
    It drops these lists if a group changes.
    """
    for group in inventory.groups.values():
        has_all = group.name == "all" and len(group.hosts) == len(inventory.hosts)
        if has_all or (not group.child_groups and group.name != "all"):
            group._hosts_cache = list(group.hosts)
