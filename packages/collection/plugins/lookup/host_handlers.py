"""Tells the role `services` which handlers belong to a host."""

from __future__ import annotations

DOCUMENTATION = """
name: host_handlers
short_description: Find the handlers that the services of a host have loaded
description: Private to the role C(inventory_script.core.services).
author: The inventory-script authors (!UNKNOWN)
options:
  _terms:
    description: C(list) for the handlers, or C(may_run) for whether the host has the running one.
    required: true
"""

EXAMPLES = """
- name: Note the handlers of the host
  ansible.builtin.set_fact:
    services_handlers: "{{ query('inventory_script.core.host_handlers', 'list') }}"
"""

RETURN = """
_raw:
  description: The handlers, or one boolean.
  type: list
"""

from typing import Any

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

from ..plugin_utils.services.failure import ServiceError
from ..plugin_utils.services.loaded_handlers import list_own, may_run


class LookupModule(LookupBase):
    def run(self, terms: list[str], variables: dict[str, Any], **_options: object) -> list[Any]:
        try:
            return [may_run(variables)] if terms == ["may_run"] else list_own(variables)
        except ServiceError as error:
            raise AnsibleError(str(error)) from None
