"""The two things that the plugin reads from an inventory itself: `plugin` and the shebang."""

from __future__ import annotations

import os
import re
import shlex
import shutil
from collections.abc import Iterable, Iterator

import yaml

from .program import PROGRAM

PLUGIN_LINE = re.compile(
    rb"""^(?:\xef\xbb\xbf)?["']?plugin["']?[ \t]*:[ \t]+["']?([\w.-]+)["']?(?:[ \t]+#.*)?[ \t\r]*$""",
    re.MULTILINE,
)


def read_plugin_key(path: str) -> str | None:
    """Returns the value of the top-level key `plugin`, unless it cannot be one of ours."""
    if not os.path.isfile(path):
        return None
    with open(path, "rb") as file:
        text = file.read()
    if b"inventory-script" not in text and b"inventory_script" not in text:
        return None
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


def read_shebang(path: str) -> tuple[list[str], list[str]]:
    """
    Returns the words that start the program, and the flags after them. If the shebang does not
    start a program of this machine, the one on the PATH is used.
    """
    with open(path, "rb") as file:
        line = os.fsdecode(file.readline()).removeprefix("\ufeff")
    try:
        words = shlex.split(line[2:], comments=True) if line.startswith("#!") else []
    except ValueError:
        words = line[2:].split()
    if words and os.path.basename(words[0]) == "env":
        # Without `env`, a missing program can be told from one that fails.
        words = words[2:] if words[1:2] in (["-S"], ["--split-string"]) else words[1:]
        words[:1] = [word.removeprefix("-S") for word in words[:1]]
    for index, word in enumerate(words):
        if os.path.basename(word).startswith(PROGRAM):
            program, flags = words[: index + 1], words[index + 1 :]
            if "=" in program[0] or program[0].startswith("-"):
                return ["env", *program], flags
            return program if shutil.which(program[0]) else [PROGRAM], flags
    # A wrapper with another name is trusted only if the script plugin would run it too.
    is_wrapper = words and shutil.which(words[0]) and os.access(path, os.X_OK)
    return words[:1] if is_wrapper else [PROGRAM], words[1:]


def replace_flag(flags: list[str], flag: str, values: Iterable[str]) -> list[str]:
    """Replaces every `flag VALUE` and `flag=VALUE` with the given values."""
    kept = [
        word
        for before, word in zip(["", *flags], flags)
        if flag not in (before, word.partition("=")[0])
    ]
    return kept + [f"{flag}={value}" for value in values]
