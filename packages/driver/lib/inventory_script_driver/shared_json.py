"""The JSON of the variables of many hosts, which encodes a value only once if hosts share it.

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
        # Maps the identities of a name and its value to the text `"name": value`.
        self.members: dict[tuple[int, int], str] = {}
        # Keeps those objects alive, so that no other gets their identity.
        self.encoded: list[dict[Any, Any]] = []

    def encode(self, variables: dict[Any, Any]) -> str:
        """Gives the same text as `to_json`."""
        if len(self.members) > MAX_REMEMBERED:
            self.members, self.encoded = {}, []
        members = self.members
        new = {k: v for k, v in variables.items() if (id(k), id(v)) not in members}
        if new:
            # A call of the encoder costs as much as several values, so there is only one.
            texts = list(split_members(self.to_json(new)))
            # The names 1 and "1" can become one.
            if len(texts) != len(new):
                return self.to_json(variables)
            members.update(zip(((id(k), id(v)) for k, v in new.items()), texts))
            self.encoded.append(new)
        return "{" + ", ".join(members[id(k), id(v)] for k, v in variables.items()) + "}"


def split_members(text: str) -> Iterator[str]:
    """Cuts `{"a": 1, "b": [2, 3]}` into `"a": 1` and `"b": [2, 3]`."""
    decode = json.JSONDecoder().raw_decode
    start = len("{")
    while start < len(text) - len("}"):
        _, end_of_name = decode(text, start)
        _, end = decode(text, end_of_name + len(": "))
        yield text[start:end]
        start = end + len(", ")
