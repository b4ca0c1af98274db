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

from .unshare import IMMUTABLE, make_copier, unsharer

FORMAT = 2

Variables = dict[str, Any]

# From ansible-core 2.19, text is a template only if it is marked. Before, it is literal only if it is.
as_template: Callable[[str], str] | None = getattr(ansible.template, "trust_as_template", None)
as_literal: Callable[[str], str] = str
if as_template is None:
    from ansible.utils.unsafe_proxy import wrap_var

    as_literal = wrap_var


class Group(NamedTuple):
    name: str
    hosts: list[str]
    variables: Variables
    children: list[str]
    # The variables that are copies of `vars`, which the listed hosts also have themselves.
    copied: set[str]


class Listing(NamedTuple):
    groups: list[Group]
    # Each map is the host's own, and starts with `source_variables`.
    hosts: dict[str, Variables]
    source_variables: Variables
    # The groups such as `web-eu`, which repeat those with an underscore.
    second_names: list[str]
    disabled: list[str]


def decode_listing(
    lines: Iterator[bytes], loader: DataLoader, source_variables: Variables
) -> Listing:
    """Decodes the lines after the one with the format, while the program writes the next."""
    parts: list[Any] = []
    table = SharedEntries() if as_template else CopiedEntries()
    build = value_builder(parts, table.hand_out, loader)
    head = json.loads(next(lines, b""))
    groups = [
        Group(
            name,
            group["hosts"],
            build(group.get("vars", {})),
            group.get("children", []),
            set(head["copied"].get(name, [])),
        )
        for name, group in head["groups"].items()
    ]
    hosts: dict[str, Variables] = {}
    copiers: dict[str, Callable[[], Variables]] = {}
    for line in lines:
        batch = json.loads(line)
        for part in batch["parts"]:
            parts.append(build(part))
        table.extend(
            [(name, build(value)) for each in batch["entries"] for name, value in each.items()]
        )
        for name, numbers in batch["models"].items():
            variables = hosts[name] = source_variables.copy()
            variables.update(table.select(numbers))
        for name, model, own in batch["copies"]:
            copier = copiers.get(model)
            if copier is None:
                copier = copiers[model] = table.copier_of(hosts[model])
            variables = hosts[name] = copier()
            for variable, value in own.items():
                variables[variable] = build(value)
    return Listing(
        groups, hosts, source_variables, head.get("second_names", []), head.get("disabled", [])
    )


class SharedEntries:
    """The numbered entries, for a version of Ansible in which hosts can share values."""

    def __init__(self) -> None:
        self.entries: list[tuple[str, Any]] = []
        self.hand_out: Callable[[Any], Any] = lambda value: value

    def extend(self, entries: list[tuple[str, Any]]) -> None:
        self.entries += entries

    def select(self, numbers: list[int]) -> list[tuple[str, Any]]:
        return list(map(self.entries.__getitem__, numbers))

    def copier_of(self, model: Variables) -> Callable[[], Variables]:
        return model.copy


class CopiedEntries(SharedEntries):
    """Gives each host its own maps and lists."""

    def __init__(self) -> None:
        super().__init__()
        self.hand_out = unsharer()
        self.immutable: list[tuple[str, Any] | None] = []

    def extend(self, entries: list[tuple[str, Any]]) -> None:
        super().extend(entries)
        self.immutable += [entry if isinstance(entry[1], IMMUTABLE) else None for entry in entries]

    def select(self, numbers: list[int]) -> list[tuple[str, Any]]:
        entries, immutable, unshare = self.entries, self.immutable, self.hand_out
        return [
            immutable[number] or (entries[number][0], unshare(entries[number][1]))
            for number in numbers
        ]

    def copier_of(self, model: Variables) -> Callable[[], Variables]:
        return make_copier(model)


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
