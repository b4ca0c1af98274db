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


def unsharer() -> Callable[[Any], Any]:
    """
    Returns a function that gives a value to one more owner. The first owner gets the value itself,
    and the others get a deep copy. The value must stay alive and unchanged until the last call.
    """
    owned: set[int] = set()
    copiers: dict[int, Copier] = {}

    def unshare(value: Any) -> Any:
        key = id(value)
        copier = copiers.get(key)
        if copier is None:
            if key not in owned:
                owned.add(key)
                return value
            copier = copiers[key] = make_copier(value)
        return copier()

    return unshare


def make_copier(value: Any) -> Copier:
    """Finds out what a deep copy has to do, once for all copies of a value."""
    if not isinstance(value, (dict, list)):
        return partial(copy.copy, value)  # A value of Ansible Vault.
    members = value.items() if isinstance(value, dict) else enumerate(value)
    nested = [(key, make_copier(each)) for key, each in members if not isinstance(each, IMMUTABLE)]
    return partial(copy_nested, value, nested) if nested else value.copy


def copy_nested(value: Any, nested: list[tuple[Any, Copier]]) -> Any:
    fresh = value.copy()
    for key, copier in nested:
        fresh[key] = copier()
    return fresh
