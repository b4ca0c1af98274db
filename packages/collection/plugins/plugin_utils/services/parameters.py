"""Passes the `vars` of a service's entry to its role.

`include_role` takes only literal `vars`, and a task for each role would load the handlers of later
roles too late for the earlier ones. So one loop includes all roles of a service, and a role with
parameters is the only dependency of a generated role. Ansible treats it like an entry of `roles:`.
"""

from __future__ import annotations

import hashlib
import os
import re
import tempfile
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml
from ansible import constants

# Alone or joined with other text, these could become the markers of a template.
MARKERS = re.compile(r"[{}%#]")


@dataclass(frozen=True)
class Tagged:
    tag: str
    text: str


class Dumper(yaml.SafeDumper):
    def represent_tagged(self, value: Tagged) -> yaml.Node:
        return self.represent_scalar(value.tag, value.text, style='"')


Dumper.add_representer(Tagged, Dumper.represent_tagged)


def read_parameters(definition: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Returns those of each role. Only the text that `role_templates` lists stays a template."""
    roles = [str(role) for role in definition.get("roles", [])]
    templates = {tuple(map(str, path)) for path in definition.get("role_templates", [])}
    parameters = []
    for index, role in enumerate(roles):
        count = roles[: index + 1].count(role)
        key = role if count == 1 else f"{role}#{count}"
        parameters.append(protect(definition.get("role_vars", {}).get(key, {}), (key,), templates))
    return parameters


def protect(value: Any, path: tuple[str, ...], templates: set[tuple[str, ...]]) -> Any:
    """Converts Ansible's types to plain ones. Decrypts nothing."""
    if hasattr(value, "_ciphertext"):
        text = value._ciphertext
        return Tagged("!vault", text.decode() if isinstance(text, bytes) else plain_text(text))
    if isinstance(value, Mapping):
        return {
            plain_text(key): protect(each, (*path, key), templates) for key, each in value.items()
        }
    if isinstance(value, list):
        return [protect(each, (*path, str(index)), templates) for index, each in enumerate(value)]
    if isinstance(value, str):
        text = plain_text(value)
        return Tagged("!unsafe", text) if MARKERS.search(text) and path not in templates else text
    return next((kind(value) for kind in (bool, int, float) if isinstance(value, kind)), None)


def plain_text(text: str) -> str:
    """`str` returns some of Ansible's subclasses as they are."""
    return str.encode(text, "utf-8", "surrogatepass").decode("utf-8", "surrogatepass")


def digest_parameters(parameters: Mapping[str, Any]) -> str:
    text = yaml.dump(parameters, Dumper=Dumper)
    return hashlib.sha256(text.encode()).hexdigest()[:16] if parameters else ""


def wrap_role(role: str, parameters: Mapping[str, Any], inclusion: str) -> str:
    """Returns what to include. All hosts get the same path, so that they run the role together.

    Ansible skips a dependency that has run with equal `vars`, so `inclusion` is one of them.
    """
    if not parameters:
        return role
    variables = {**parameters, "services_inclusion": plain_text(inclusion)}
    entry = {"role": plain_text(role), "vars": variables}
    folder = Path(constants.DEFAULT_LOCAL_TMP, f"parameters-{digest_parameters(entry)}")
    (folder / "meta").mkdir(parents=True, exist_ok=True)
    descriptor, draft = tempfile.mkstemp(dir=folder)
    with os.fdopen(descriptor, "w") as file:
        yaml.dump({"dependencies": [entry]}, file, Dumper=Dumper, sort_keys=False)
    os.replace(draft, folder / "meta" / "main.yml")
    return str(folder)
