"""
Decodes the output of the program, whose format `src/ansible/output/plugin-output.ts` describes. Values
become what Ansible's script plugin makes of them, but each is built once. Hosts share it from
ansible-core 2.19, and get a copy before.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import ansible.template
from ansible.parsing.dataloader import DataLoader

from .unshare import IMMUTABLE, unsharer

FORMAT = 1

Entry = tuple[str, Any]

# From ansible-core 2.19, text is a template only if it is marked. Before, it is literal only if it is.
as_template: Callable[[str], str] | None = getattr(ansible.template, "trust_as_template", None)
as_literal: Callable[[str], str] = str
if as_template is None:
    from ansible.utils.unsafe_proxy import wrap_var

    as_literal = wrap_var


class Group(NamedTuple):
    name: str
    hosts: list[str]
    variables: dict[str, Any]
    children: list[str]


class Listing(NamedTuple):
    groups: list[Group]
    hosts: dict[str, list[Entry]]


def decode_listing(lines: Iterator[bytes], loader: DataLoader) -> Listing:
    """Decodes the lines after the one with the format, while the program writes the next."""
    parts: list[Any] = []
    table = SharedEntries() if as_template else CopiedEntries()
    build = value_builder(parts, table.hand_out, loader)
    groups = [
        Group(name, group["hosts"], build(group.get("vars", {})), group.get("children", []))
        for name, group in json.loads(next(lines, b""))["groups"].items()
    ]
    hosts: dict[str, list[Entry]] = {}
    for line in lines:
        batch = json.loads(line)
        for part in batch["parts"]:
            parts.append(build(part))
        table.extend(
            [(name, build(value)) for each in batch["entries"] for name, value in each.items()]
        )
        for name, numbers in batch["hosts"].items():
            hosts[name] = table.select(numbers)
    return Listing(groups, hosts)


class SharedEntries:
    """The numbered entries, for a version of Ansible in which hosts can share values."""

    def __init__(self) -> None:
        self.entries: list[Entry] = []
        self.hand_out: Callable[[Any], Any] = lambda value: value

    def extend(self, entries: list[Entry]) -> None:
        self.entries += entries

    def select(self, numbers: list[int]) -> list[Entry]:
        return list(map(self.entries.__getitem__, numbers))


class CopiedEntries(SharedEntries):
    """Gives each host its own maps and lists."""

    def __init__(self) -> None:
        super().__init__()
        self.hand_out = unsharer()
        self.immutable: list[Entry | None] = []

    def extend(self, entries: list[Entry]) -> None:
        super().extend(entries)
        self.immutable += [entry if isinstance(entry[1], IMMUTABLE) else None for entry in entries]

    def select(self, numbers: list[int]) -> list[Entry]:
        entries, immutable, unshare = self.entries, self.immutable, self.hand_out
        return [
            immutable[number] or (entries[number][0], unshare(entries[number][1]))
            for number in numbers
        ]


def value_builder(
    parts: list[Any], hand_out: Callable[[Any], Any], loader: DataLoader
) -> Callable[[Any], Any]:
    """Returns a function that turns decoded JSON into a value of Ansible."""
    texts: dict[str, str] = {}

    def build(value: Any) -> Any:
        kind = type(value)
        if kind is str:
            text = texts.get(value)
            if text is None:
                text = texts[value] = as_template(value) if as_template else value
            return text
        if kind is list:
            return list(map(build, value))
        if kind is not dict:
            return value
        if "__ansible_part" in value:
            return hand_out(parts[value["__ansible_part"]])
        if "__ansible_unsafe" in value:
            return as_literal(value["__ansible_unsafe"])
        if "__ansible_vault" in value:
            return loader.load(json.dumps(value), json_only=True)
        return {key: build(member) for key, member in value.items()}

    return build
