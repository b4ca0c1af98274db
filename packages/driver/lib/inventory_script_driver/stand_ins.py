"""Lets Ansible pass over some sources, and gives it what is known of them instead.

They stay in its list of sources, so the variables folders beside them count, and a folder that
holds one is read as usual.
"""

from __future__ import annotations

import json
from typing import Any

from ansible import constants
from ansible.inventory.manager import InventoryManager

from .log import attempt
from .patch import wraps

WITHOUT_WARNING = {"never": "ignore", "always": "silently"}


def install_stand_ins(stand_ins: dict[str, Any], copy_root: str) -> None:
    by_path = {copy_root + path: content for path, content in stand_ins.items()}

    @wraps(InventoryManager, "parse_source")
    def parse_source(parse: Any, manager: Any, source: str, cache: bool = False) -> Any:
        if source not in by_path:
            return parse(manager, source, cache=cache)
        # Without a source, nothing that is set here counts as an assignment.
        attempt.clear()
        # A tag may have a dash, so only the names in other sources are worth Ansible's warning.
        setting = constants.TRANSFORM_INVALID_GROUP_CHARS
        constants.TRANSFORM_INVALID_GROUP_CHARS = WITHOUT_WARNING.get(setting, setting)
        try:
            add(manager._inventory, **by_path[source])
        finally:
            constants.TRANSFORM_INVALID_GROUP_CHARS = setting
        return True


def add(inventory: Any, groups: list[dict[str, Any]], values: str = "{}") -> None:
    for group in groups:
        name = inventory.add_group(group["name"])
        if group.get("priority", 1) != 1:
            inventory.groups[name].set_priority(group["priority"])
        for host in group["hosts"]:
            inventory.add_host(host, name)
        for child in group["children"]:
            inventory.add_child(name, inventory.add_group(child))
    for host, variables in json.loads(values).items():
        for key, value in variables.items():
            inventory.set_variable(host, key, value)
