"""Keeps the rendered templates of a host from its plan until its services are applied.

Roles change variables in between. The texts may hold secrets, so they are no result of a task.
They wait in Ansible's temporary folder, encrypted because a run that is killed leaves it behind.
"""

from __future__ import annotations

import json
import secrets
import tempfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.parsing.vault import VaultLib, VaultSecret

from .components import Service
from .run import Run
from .templates import Content


def save_rendered(run: Run, services: list[Service]) -> dict[str, str]:
    """Returns what `load_rendered` needs."""
    contents = {
        file.path: run.render(file)
        for service in services
        for file in service.present_files
        if file.copy_file is None
    }
    if not contents:
        return {}
    texts = {path: (each.data.decode("latin-1"), each.is_secret) for path, each in contents.items()}
    key = secrets.token_hex()
    with tempfile.NamedTemporaryFile(dir=constants.DEFAULT_LOCAL_TMP, delete=False) as saved:
        saved.write(open_cipher(key).encrypt(json.dumps(texts)))
    return {"path": saved.name, "key": key}


def load_rendered(saved: Mapping[str, str]) -> dict[str, Content]:
    """Returns the contents by the path of their file."""
    if not saved:
        return {}
    texts = json.loads(open_cipher(saved["key"]).decrypt(Path(saved["path"]).read_bytes()))
    return {path: Content(text.encode("latin-1"), secret) for path, (text, secret) in texts.items()}


def open_cipher(key: str) -> Any:
    return VaultLib([("default", VaultSecret(bytes.fromhex(key)))])
