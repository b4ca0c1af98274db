"""
Up to ansible-core 2.18, a template can reach the inventory's own objects. It would notice that two
equal values are one object: `to_yaml` writes an anchor, and a change to one changes both.
"""

from __future__ import annotations

import copy
from collections.abc import Callable
from functools import partial
from typing import Any

Copier = Callable[[], Any]

IMMUTABLE = str, int, float, type(None)


def copier_finder() -> Callable[[Any], Copier | None]:
    """
    Returns a function that prepares the deep copy of a value, which must stay alive. Each value is
    analysed once, however many hosts have it. Texts and numbers need no copy, and give None.
    """
    known: dict[int, Copier] = {}

    def find_copier(value: Any) -> Copier | None:
        if isinstance(value, IMMUTABLE):
            return None
        if id(value) not in known:
            known[id(value)] = make_copier(value)
        return known[id(value)]

    def make_copier(value: Any) -> Copier:
        if not isinstance(value, (dict, list)):
            return partial(copy.copy, value)  # A value of Ansible Vault.
        members = value.items() if isinstance(value, dict) else enumerate(value)
        nested = [(key, copier) for key, member in members if (copier := find_copier(member))]
        return partial(copy_nested, value, nested) if nested else value.copy

    return find_copier


def copy_nested(value: Any, nested: list[tuple[Any, Copier]]) -> Any:
    fresh = value.copy()
    for key, copier in nested:
        fresh[key] = copier()
    return fresh
