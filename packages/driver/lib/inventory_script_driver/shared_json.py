"""The JSON of the variables of many hosts, which has each name with its value only once.

Ansible gives all hosts of a group the same object for each of its values, and its encoder is slow.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from typing import Any

# Values that only one host has are never needed again, and must not fill the memory.
MAX_REMEMBERED = 20_000


class SharedJson:
    def __init__(self, to_json: Callable[[object], str]) -> None:
        self.to_json = to_json
        # Maps each name with the JSON of a value to its number. They are numbered in this order.
        self.members: dict[tuple[str, str], int] = {}
        # Maps the identities of a name and its value to that number.
        self.numbers: dict[tuple[int, int], int] = {}
        # Keeps those objects alive, so that no other gets their identity.
        self.encoded: list[dict[Any, Any]] = []

    def encode(self, variables: dict[Any, Any]) -> list[list[int]]:
        """The numbers of the members, as ranges without their end."""
        if len(self.numbers) > MAX_REMEMBERED + len(variables):
            self.numbers, self.encoded = {}, []
        numbers = self.numbers
        new = {k: v for k, v in variables.items() if (id(k), id(v)) not in numbers}
        if new:
            # A call of the encoder costs as much as several values, so there is only one.
            added = self.add(new)
            # The names 1 and "1" can become one.
            if len(added) != len(new):
                return to_ranges(self.add(variables))
            numbers.update(zip(((id(k), id(v)) for k, v in new.items()), added))
            self.encoded.append(new)
        return to_ranges([numbers[id(k), id(v)] for k, v in variables.items()])

    def add(self, variables: dict[Any, Any]) -> list[int]:
        members = split_members(self.to_json(variables))
        return [self.members.setdefault(member, len(self.members)) for member in members]


def to_ranges(numbers: list[int]) -> list[list[int]]:
    ranges: list[list[int]] = []
    for number in numbers:
        if ranges and ranges[-1][1] == number:
            ranges[-1][1] += 1
        else:
            ranges.append([number, number + 1])
    return ranges


def split_members(text: str) -> Iterator[tuple[str, str]]:
    """Cuts `{"a": 1, "b": [2, 3]}` into `a` with `1`, and `b` with `[2, 3]`."""
    decode = json.JSONDecoder().raw_decode
    start = len("{")
    while start < len(text) - len("}"):
        name, end_of_name = decode(text, start)
        _, end = decode(text, end_of_name + len(": "))
        yield name, text[end_of_name + len(": ") : end]
        start = end + len(", ")
