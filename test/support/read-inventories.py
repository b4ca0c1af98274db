"""
Reads many inventories in one process of Ansible. Standard input is a JSON list of requests, and
standard output a list with everything that Ansible knows after each, in Ansible's order.
"""

from __future__ import annotations

import contextlib
import io
import json
import os
import sys
from typing import Any
from unittest import mock

import ansible.plugins.loader
import ansible.template
from ansible import constants
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.utils.display import Display


def is_template(text: str) -> bool:
    if hasattr(ansible.template, "is_trusted_as_template"):
        return ansible.template.is_trusted_as_template(text)
    return not hasattr(text, "__UNSAFE__")


def describe_value(value: Any) -> Any:
    """Keeps the order of keys, the kind of each text, and the difference of 1, 1.0 and true."""
    if hasattr(value, "_ciphertext"):
        ciphertext = value._ciphertext
        return f"vault {ciphertext.decode() if isinstance(ciphertext, bytes) else ciphertext}"
    if isinstance(value, str):
        return f"{'template' if is_template(value) else 'literal'} {value}"
    if isinstance(value, dict):
        return {"map": [[key, describe_value(member)] for key, member in value.items()]}
    if isinstance(value, list):
        return [describe_value(item) for item in value]
    return repr(value)


def describe_variables(variables: dict[str, Any]) -> list[Any]:
    return [
        [name, "any" if name == "inventory_file" else describe_value(value)]
        for name, value in variables.items()
    ]


def count_shared(values: list[Any]) -> int:
    """How often a map, list or vault value appears again. From 2.19, a play cannot see that."""
    if hasattr(ansible.template, "trust_as_template"):
        return 0
    objects = []
    while values:
        value = values.pop()
        if not isinstance(value, (str, int, float, type(None))):
            objects.append(value)
        if isinstance(value, (dict, list)):
            values.extend(value.values() if isinstance(value, dict) else value)
    return len(objects) - len(set(map(id, objects)))


def describe_inventory(manager: InventoryManager) -> dict[str, Any]:
    groups = [
        {
            "name": name,
            "hosts": [host.name for host in group.hosts],
            "all hosts": sorted(host.name for host in group.get_hosts()),
            "children": [child.name for child in group.child_groups],
            "rank": [group.depth, group.priority],
            "variables": describe_variables(group.vars),
        }
        for name, group in manager.groups.items()
    ]
    hosts = [
        {
            "name": name,
            "groups": sorted(group.name for group in host.groups),
            "variables": describe_variables(host.vars),
        }
        for name, host in manager.hosts.items()
    ]
    shared = count_shared(
        [each.vars for each in [*manager.groups.values(), *manager.hosts.values()]]
    )
    return {"groups": groups, "hosts": hosts, "localhost": manager.localhost.name, "shared": shared}


def read(request: dict[str, Any]) -> dict[str, Any]:
    messages = io.StringIO()
    Display()._warns.clear()
    Display()._errors.clear()
    with contextlib.ExitStack() as stack:
        stack.enter_context(contextlib.redirect_stderr(messages))
        stack.enter_context(mock.patch.dict(os.environ, request.get("env", {})))
        for name, value in request.get("settings", {}).items():
            stack.enter_context(mock.patch.object(constants, name, value))
        try:
            manager = InventoryManager(DataLoader(), request["sources"])
        except AnsibleError as error:
            messages.write(f"STOPPED: {error}")
            manager = InventoryManager(DataLoader(), parse=False)
            manager.get_host("localhost")
    return {**describe_inventory(manager), "messages": " ".join(messages.getvalue().split())}


if hasattr(ansible.plugins.loader, "init_plugin_loader"):
    ansible.plugins.loader.init_plugin_loader()
Display().columns = 10_000
json.dump([read(request) for request in json.load(sys.stdin)], sys.stdout)
