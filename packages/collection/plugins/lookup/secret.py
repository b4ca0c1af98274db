"""The lookup `inventory_script.core.secret`."""

from __future__ import annotations

DOCUMENTATION = """
name: secret
short_description: Read a value from a secret source of the inventory
description:
  - Reads a YAML file that the host's inventory declares in C(secret_sources), on the controller.
  - The file can be plain, be encrypted with Ansible Vault, or hold C(!vault) values.
  - Values are never evaluated as templates, and errors never show one.
author: The inventory-script authors (!UNKNOWN)
options:
  _terms:
    description: Top-level keys of the file.
    required: true
  source:
    description: The name of the secret source.
    type: str
    default: default
"""

EXAMPLES = """
- name: Write a token
  ansible.builtin.copy:
    content: "{{ lookup('inventory_script.core.secret', 'token', source='production') }}"
    dest: /etc/app/token
    mode: "0600"
  no_log: true
"""

RETURN = """
_raw:
  description: The value of each key.
  type: list
  elements: raw
"""

from collections.abc import Mapping
from typing import Any

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ..plugin_utils.secret_source import SourceError, read_secret


class LookupModule(LookupBase):
    def run(
        self, terms: list[object], variables: Mapping[str, Any] | None = None, **options: object
    ) -> list[object]:
        source = str(options.pop("source", "default"))
        if options or not terms:
            raise AnsibleLookupError("expected a key, and optionally `source=NAME`")
        sources = (variables or {}).get("inventory_secret_sources", {})
        return [self.read(str(key), source, sources) for key in terms]

    def read(self, key: str, source: str, sources: Mapping[str, Any]) -> object:
        if source in sources:
            path = str(sources[source]["file"])
            try:
                return read_secret(path, key, self._loader._vault.decrypt)
            except SourceError as error:
                reason = f"source `{source}`, {path}: {error}"
        else:
            declared = ", ".join(f"`{name}`" for name in sources) or "none"
            reason = f"the inventory has no secret source `{source}`; it declares {declared}"
        # Raised here, so that Ansible cannot print the parser's error as the cause.
        raise AnsibleLookupError(f"cannot read the secret `{key}` ({reason})")
