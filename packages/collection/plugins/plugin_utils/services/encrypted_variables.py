"""Tells whether a variable comes from a file that Ansible Vault, SOPS or git-crypt has encrypted.

Ansible gets the plain text of such a file when it loads it, and does not mark its values.
"""

from __future__ import annotations

import functools
import os
import re
import sys
from collections.abc import Iterator, Mapping
from importlib import import_module
from pathlib import Path
from typing import Any

from ansible.release import __version__ as core_version

from ..secret_source import VAULT_HEADER
from .git_crypt import is_of_git_crypt

HAS_DATA_TAGS = tuple(map(int, core_version.split(".")[:2])) >= (2, 19)

SOPS_VARS_PLUGIN = "ansible_collections.community.sops.plugins.vars.sops"
SOPS_CHECKSUM = re.compile(rb'mac"?: "?ENC\[AES256_GCM,')


def is_from_encrypted_file(loader: Any, name: str, value: object) -> bool:
    """`value` is not evaluated yet.

    The loader keeps no file of `include_vars`, and not every value knows its file, so ask both.
    """
    return any(map(is_encrypted, list_origins(value))) or any(
        isinstance(loaded, Mapping)
        and name in loaded
        and is_encrypted(path)
        and has_part_of(value, loaded[name])
        for path, loaded in list_loaded_files(loader)
    )


def list_loaded_files(loader: Any) -> Iterator[tuple[str, object]]:
    """The vars plugin of SOPS keeps the plain text of its files, which the loader does not."""
    yield from loader._FILE_CACHE.items()
    for path, text in getattr(sys.modules.get(SOPS_VARS_PLUGIN), "DECRYPTED", {}).items():
        yield path, parse(loader, text)


@functools.cache
def parse(loader: Any, text: str) -> object:
    return loader.load(text, show_content=False)


def has_part_of(value: object, written: object) -> bool:
    """With `hash_behaviour = merge`, a map has the keys of several files."""
    if isinstance(value, Mapping) and isinstance(written, Mapping):
        return any(key in value and has_part_of(value[key], written[key]) for key in written)
    return value == written


def list_origins(value: object) -> Iterator[str]:
    """Yields the files in which the value and its members were written."""
    if HAS_DATA_TAGS:
        origin = import_module("ansible._internal._datatag._tags").Origin.get_tag(value)
        path = origin and origin.path
    else:
        path = getattr(value, "_data_source", None)
    if path:
        yield str(path)
    if isinstance(value, (dict, list)):
        for member in value.values() if isinstance(value, dict) else value:
            yield from list_origins(member)


@functools.cache
def is_encrypted(path: str) -> bool:
    if not os.path.isfile(path):
        return False
    data = Path(path).read_bytes()
    return (
        data.startswith(VAULT_HEADER)
        or SOPS_CHECKSUM.search(data) is not None
        or is_of_git_crypt(path)
    )
