"""
Keeps the `vars` of one typed inventory from the hosts of another. With `group_variables`, groups carry
copies of `vars`, and Ansible merges the groups of one name. So a copy is taken off its group if a
member from another typed inventory lacks the variable. Listed hosts lose nothing, since they have their
own. A script sees only one inventory, so this is the one difference between plugin and script.
"""

from __future__ import annotations

from collections.abc import Iterator, KeysView
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

from ansible.inventory.data import InventoryData
from ansible.inventory.group import Group
from ansible.utils.vars import combine_vars

from .localhost import ABSENT, keep_for_localhost

ATTRIBUTE = "inventory_script_sources"


@dataclass
class Copy:
    """A copy of `vars` on a group."""

    # What the group has now. If it has another object later, another kind of source has set it.
    value: Any
    # What the group would have without any copy, or `ABSENT`.
    beneath: Any
    # The hosts of the last inventory that has set it.
    listed: KeysView[str]


class TypedSources:
    """The typed inventories that Ansible has read so far."""

    def __init__(self, inventory: InventoryData) -> None:
        self.inventory = inventory
        self.listed: list[KeysView[str]] = []
        self.copies: dict[tuple[Group, str], Copy] = {}

    def begin(self, hosts: KeysView[str]) -> None:
        """Call this before the groups of an inventory with these hosts are filled."""
        self.listed.append(hosts)
        self.copies = {
            (group, name): copy
            for (group, name), copy in self.copies.items()
            if group.vars.get(name, ABSENT) is copy.value
        }

    @contextmanager
    def setting(self, group: Group, name: str, value: Any, is_copy: bool) -> Iterator[None]:
        """Surrounds the step that sets a variable on a group."""
        before = group.vars.get(name, ABSENT)
        yield
        copy = self.copies.get((group, name))
        if is_copy:
            beneath = copy.beneath if copy else before
            self.copies[group, name] = Copy(group.vars[name], beneath, self.listed[-1])
        elif copy:
            earlier = {} if copy.beneath is ABSENT else {name: copy.beneath}
            copy.beneath = combine_vars(earlier, {name: value})[name]
            copy.value = group.vars[name]

    def take_off_crossing(self) -> None:
        """Call this after the hosts of an inventory have their variables."""
        if len(self.listed) < 2:
            return
        typed = set().union(*self.listed)
        for (group, name), copy in list(self.copies.items()):
            if not any(
                name not in host.vars and host.name in typed and host.name not in copy.listed
                for host in group.get_hosts()
            ):
                continue
            del self.copies[group, name]
            if copy.beneath is ABSENT:
                del group.vars[name]
            else:
                group.vars[name] = copy.beneath
            if group.name == "all":
                keep_for_localhost(self.inventory, name, copy.value)


def find_typed_sources(inventory: InventoryData) -> TypedSources:
    """They are kept on Ansible's inventory, so that `refresh_inventory` starts without any."""
    sources = getattr(inventory, ATTRIBUTE, None) or TypedSources(inventory)
    setattr(inventory, ATTRIBUTE, sources)
    return sources
