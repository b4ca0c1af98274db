"""Reads secrets from a YAML file. No error quotes the file, as Ansible's own loader would."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml
from ansible.errors import AnsibleError

# Finds the message of a failed lookup in the text that Ansible wraps around it.
SECRET_ERROR = re.compile(r"cannot read the secret `.*?` \(.*?\)(?=$|[.:\s])", re.MULTILINE)

VAULT_HEADER = b"$ANSIBLE_VAULT;"
YAML_TAG = "tag:yaml.org,2002:"

Decrypt = Callable[[bytes], bytes]

keys_read: list[str] = []
"""Grows with each secret that this process reads, which tells whether a template read one."""


class SourceError(Exception):
    """Why a secret cannot be read, without any value."""


@dataclass(frozen=True)
class VaultText:
    """A `!vault` value. It is decrypted only if it is asked for."""

    text: str


class SecretLoader(yaml.SafeLoader):
    """Keeps what YAML would rewrite, such as the password `0123`, `1.10` or `no`, as text."""

    def construct_written(self, node: yaml.ScalarNode) -> object:
        text = str(node.value)
        if node.tag == f"{YAML_TAG}int" and re.fullmatch(r"0|-?[1-9]\d*", text):
            return int(text)
        if node.tag == f"{YAML_TAG}bool" and text in ("true", "false"):
            return text == "true"
        return text

    def construct_vault(self, node: yaml.ScalarNode) -> VaultText:
        return VaultText(node.value)

    def construct_keys(self, node: yaml.MappingNode) -> dict[Any, Any]:
        seen = set()
        for key, _ in node.value:
            if str(key.value) in seen:
                raise SourceError(f"the key in line {key.start_mark.line + 1} is repeated")
            seen.add(str(key.value))
        return self.construct_mapping(node, deep=True)


for tag in ("int", "float", "bool", "timestamp", "value"):
    SecretLoader.add_constructor(YAML_TAG + tag, SecretLoader.construct_written)
SecretLoader.add_constructor("!unsafe", SecretLoader.construct_written)
SecretLoader.add_constructor("!vault", SecretLoader.construct_vault)
SecretLoader.add_constructor(f"{YAML_TAG}map", SecretLoader.construct_keys)


def read_secret(path: str, key: str, decrypt: Decrypt) -> object:
    secrets = {str(name): value for name, value in read_source(path, decrypt).items()}
    if key not in secrets:
        raise SourceError("there is no such key")
    if secrets[key] is None:
        raise SourceError('the key has no value; write "" for an empty one')
    keys_read.append(key)
    return decrypt_values(secrets[key], decrypt)


def read_source(path: str, decrypt: Decrypt) -> dict[object, object]:
    try:
        data = Path(path).read_bytes()
    except OSError as error:
        raise SourceError(error.strerror) from None
    try:
        loader = SecretLoader(open_vault(data, decrypt) if data.startswith(VAULT_HEADER) else data)
        secrets = loader.get_single_data()
    except yaml.YAMLError as error:
        mark = getattr(error, "problem_mark", None)
        raise SourceError("invalid YAML" + (f" in line {mark.line + 1}" if mark else "")) from None
    if not isinstance(secrets, (dict, type(None))):
        raise SourceError("the file is not a map of keys to secrets")
    return secrets or {}


def decrypt_values(value: object, decrypt: Decrypt) -> object:
    if isinstance(value, VaultText):
        return open_vault(value.text.encode(), decrypt).decode("utf-8", "surrogateescape")
    if isinstance(value, dict):
        return {key: decrypt_values(member, decrypt) for key, member in value.items()}
    if isinstance(value, list):
        return [decrypt_values(item, decrypt) for item in value]
    return value


def open_vault(data: bytes, decrypt: Decrypt) -> bytes:
    try:
        return decrypt(data)
    except AnsibleError:
        raise SourceError("no vault password decrypts it") from None
