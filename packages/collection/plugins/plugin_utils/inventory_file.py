"""Tells whether a source is ours: the program itself, or a file with our key `plugin`."""

from __future__ import annotations

import os
import re
from collections.abc import Iterator

import yaml

from .shebang import PROGRAM

PLUGIN_LINE = re.compile(
    rb"""^(?:\xef\xbb\xbf)?["']?plugin["']?[ \t]*:[ \t]+["']?([\w.-]+)["']?(?:[ \t]+#.*)?[ \t\r]*$""",
    re.MULTILINE,
)
OUR_SHEBANG = re.compile(rb"#!.*\binventory-script\b")
CONTENT_LINE = re.compile(rb"^[ \t]*[^#\s]", re.MULTILINE)
# A line near the top of `bin/inventory-script`, and of the wrapper of the standalone binary.
LAUNCHER_LINE = re.compile(rb"^':' .*not an Ansible INI inventory \(this file is a", re.MULTILINE)


def is_program(path: str) -> bool:
    """True for the link of `init --link`, but not for another script with the same name."""
    if not os.path.isfile(path) or not os.access(path, os.X_OK):
        return False
    with open(path, "rb") as file:
        start = file.read(512)
    is_binary = os.path.basename(os.path.realpath(path)).startswith(f"{PROGRAM}-linux-")
    return start.startswith(b"\x7fELF") if is_binary else LAUNCHER_LINE.search(start) is not None


def read_plugin_key(path: str) -> str | None:
    """Returns the value of the top-level key `plugin`, unless it cannot be one of ours."""
    if not os.path.isfile(path):
        return None
    with open(path, "rb") as file:
        text = file.read()
    if b"inventory-script" not in text and b"inventory_script" not in text:
        return None
    if OUR_SHEBANG.match(text) and not CONTENT_LINE.search(text):
        # A bad merge has taken the key too, and Ansible would read the rest as an empty INI file.
        return PROGRAM
    try:
        return find_plugin_key(yaml.parse(text, getattr(yaml, "CBaseLoader", yaml.BaseLoader)))
    except yaml.YAMLError:
        # The program explains what is wrong with a broken inventory.
        line = PLUGIN_LINE.search(text)
        return line[1].decode() if line else None


def find_plugin_key(events: Iterator[yaml.Event]) -> str | None:
    """Reads only as far as the key, and builds no values."""
    depth = 0
    is_key = True
    for event in events:
        if isinstance(event, yaml.CollectionStartEvent):
            if depth == 0 and not isinstance(event, yaml.MappingStartEvent):
                return None
            depth += 1
            continue
        if isinstance(event, yaml.DocumentEndEvent):
            return None
        if isinstance(event, yaml.CollectionEndEvent):
            depth -= 1
        if depth != 1:
            continue
        if is_key and isinstance(event, yaml.ScalarEvent) and event.value == "plugin":
            value = next(events)
            return value.value if isinstance(value, yaml.ScalarEvent) else None
        is_key = not is_key
    return None
