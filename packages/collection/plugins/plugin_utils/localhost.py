"""
Gives the implicit `localhost` the variables that `crossing.py` has taken off `all`. They are on a group
that only this host knows, because as host variables they would beat `group_vars/all.yml`. The host gets
that group when Ansible creates it. If it were created now, a later source could not list `localhost`.
"""

from __future__ import annotations

from typing import Any

from ansible.inventory.data import InventoryData
from ansible.inventory.group import Group
from ansible.inventory.host import Host

ABSENT: Any = object()
NAME = "inventory_script_localhost"


class KeptVariables(Group):
    """It ranks directly above `all`, and its variables yield to whatever `all` gets later."""

    def __init__(self, everything: Group) -> None:
        super().__init__(NAME)
        self.everything = everything
        self.left_on_all: dict[str, Any] = {}

    def get_vars(self) -> dict[str, Any]:
        return {
            name: value
            for name, value in self.vars.items()
            if self.everything.vars.get(name, ABSENT) is self.left_on_all[name]
        }


class ImplicitLocalhost(Host):
    """Does not show that group in `group_names`."""

    def get_magic_vars(self) -> dict[str, Any]:
        variables: dict[str, Any] = super().get_magic_vars()
        variables["group_names"].remove(NAME)
        return variables


def keep_for_localhost(inventory: InventoryData, name: str, value: Any) -> None:
    """Call this after the variable was taken off `all`."""
    kept = getattr(inventory, NAME, None) or add_kept_variables(inventory)
    kept.vars[name] = value
    kept.left_on_all[name] = kept.everything.vars.get(name, ABSENT)


def add_kept_variables(inventory: InventoryData) -> KeptVariables:
    kept = KeptVariables(inventory.groups["all"])
    find_or_create = inventory._create_implicit_localhost

    def find_with_group(pattern: str) -> Host:
        host = find_or_create(pattern)
        if host.implicit and kept not in host.groups:
            host.groups.append(kept)
            host.__class__ = ImplicitLocalhost
        return host

    inventory._create_implicit_localhost = find_with_group
    setattr(inventory, NAME, kept)
    return kept
