"""Changes functions of Ansible, which has no hooks for what the driver needs to know."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any


def wraps(owner: object, name: str) -> Callable[[Callable[..., Any]], None]:
    """Replaces a function by the decorated one, whose first argument is the original."""
    original = getattr(owner, name)
    return lambda wrapper: setattr(owner, name, lambda *a, **k: wrapper(original, *a, **k))


@contextmanager
def replaced(owner: object, name: str, value: object) -> Iterator[None]:
    original = getattr(owner, name)
    setattr(owner, name, value)
    try:
        yield
    finally:
        setattr(owner, name, original)
