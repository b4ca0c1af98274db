"""Records every value that a source sets, including those that are overwritten later.

Takes effect when it is imported. A variables file that cannot be decrypted then counts as empty.
"""

import os
import re
from contextlib import suppress
from functools import cache
from typing import Any

from ansible.errors import AnsibleError
from ansible.inventory.group import Group
from ansible.inventory.host import Host
from ansible.parsing.dataloader import DataLoader

from .log import attempt
from .patch import wraps

assignments: list[list[str]] = []
values: list[object] = []
secret_sources: set[str] = set()


def set_variable(assign: Any, owner: Any, key: str, value: object) -> None:
    kind = "group" if isinstance(owner, Group) else "host"
    is_priority = kind == "group" and key == "ansible_group_priority"
    if "source" in attempt and not is_priority and key not in ("inventory_file", "inventory_dir"):
        assignments.append([attempt["source"], kind, str(owner.name), str(key)])
        values.append(value)
    assign(owner, key, value)


wraps(Group, "set_variable")(set_variable)
wraps(Host, "set_variable")(set_variable)


@cache
def inspect_vault(loader: Any, path: str) -> str:
    with suppress(OSError), open(path, "rb") as file:
        head = file.read(15)
        if head.startswith(b"\0GITCRYPT\0"):
            return "closed"
        if head == b"$ANSIBLE_VAULT;":
            with suppress(AnsibleError):
                loader._vault.decrypt(head + file.read())
                return "open"
            return "closed"
    return "plain"


@wraps(DataLoader, "load_from_file")
def load_file(load: Any, loader: Any, file_name: str, *args: Any, **options: Any) -> Any:
    path = os.fsdecode(file_name)
    state = inspect_vault(loader, path)
    if state == "closed" and re.search("/(group|host)_vars/", path):
        return {}
    if state == "open" and "source" in attempt:
        secret_sources.add(attempt["source"])
    return load(loader, file_name, *args, **options)
