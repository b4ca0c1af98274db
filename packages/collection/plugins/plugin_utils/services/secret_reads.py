"""Notices whether a template reads a secret: through our lookup, or from Ansible Vault."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from ansible.parsing import vault

from ..secret_source import keys_read


@contextmanager
def watch_secrets() -> Iterator[Callable[[], bool]]:
    """Yields a function that returns whether a secret was read since the start."""
    earlier_keys = len(keys_read)
    decrypted: list[bool] = []
    methods = [(vault.VaultLib, "decrypt_and_get_vault_id")]
    # From core 2.19, a value keeps its plain text, so only its first use reaches the vault.
    if hasattr(getattr(vault, "EncryptedString", None), "_decrypt"):
        methods.append((vault.EncryptedString, "_decrypt"))

    def watch(method: Callable[..., Any]) -> Callable[..., Any]:
        def call(*arguments: object, **options: object) -> Any:
            decrypted.append(True)
            return method(*arguments, **options)

        return call

    originals = [(owner, name, getattr(owner, name)) for owner, name in methods]
    for owner, name, method in originals:
        setattr(owner, name, watch(method))
    try:
        yield lambda: bool(decrypted) or len(keys_read) > earlier_keys
    finally:
        for owner, name, method in originals:
            setattr(owner, name, method)
