"""The fields of a definition that this release of the role understands."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

# Not a process. Inventories that were ejected from an earlier version have this entry.
EJECTED_MARKER = "_requires"

Shape = dict[str, Any]
"""The fields of a map, each with the shape of its value. `*` stands for any name."""

FILE: Shape = {
    **dict.fromkeys(("path", "owner", "group", "mode", "selinux", "sensitive")),
    **dict.fromkeys(("state", "validate")),
    "template": dict.fromkeys(("file", "inline", "literal")),
    "copy": {"file": None},
}
PROCESS: Shape = {
    **dict.fromkeys(("type", "unit", "shared", "state", "enabled", "timeout")),
    **dict.fromkeys(("restart_on", "reload_on", "after")),
    "unit_file": FILE,
    "overrides": {"*": FILE},
}
DEFINITION: Shape = {
    **dict.fromkeys(("source", "pre_tasks", "roles", "role_vars", "role_templates", "post_tasks")),
    "binaries": {"*": dict.fromkeys(("type", "package", "version", "manager"))},
    "configs": {"*": FILE},
    "processes": {"*": PROCESS},
}


def find_unknown_fields(fields: Mapping[str, Any], shape: Shape, path: str = "") -> Iterator[str]:
    for name, value in fields.items():
        if name not in shape and "*" not in shape:
            yield f"{path}{name}"
        elif inner := shape.get("*") or shape[name]:
            yield from find_unknown_fields(value, inner, f"{path}{name}.")
