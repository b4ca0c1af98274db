"""
After a plugin has failed, Ansible offers the same source to its other plugins, and hides the error
if one of them succeeds. Two of them lead back to the program: `script` runs the inventory, and
`auto` loads this plugin again. Neither may answer with older hosts, or repeat a slow fetch.
"""

from __future__ import annotations

import os

from ansible.errors import AnsibleParserError
from ansible.inventory.data import InventoryData

# `src/cli/ansible/stored.ts` reads it.
FAILURE_VARIABLE = "INVENTORY_SCRIPT_PLUGIN_FAILED"


class LastFailure:
    """The source that could not be read last. `meta: refresh_inventory` starts a new inventory."""

    def __init__(self) -> None:
        self._hosts: object = None
        self._path = ""

    def remember(self, inventory: InventoryData, path: str) -> None:
        # From ansible-core 2.19, each attempt gets another proxy for the same inventory.
        self._hosts, self._path = inventory.hosts, path
        os.environ[FAILURE_VARIABLE] = os.path.abspath(path)

    def refuse_repetition(self, inventory: InventoryData, path: str) -> None:
        if self._hosts is inventory.hosts and self._path == path:
            raise AnsibleParserError(
                f"the inventory plugin has just failed to read {path}; its error shows the cause"
            )
        self.forget()

    def forget(self) -> None:
        self._hosts = None
        os.environ.pop(FAILURE_VARIABLE, None)


last_failure = LastFailure()

# Tasks run in forks, and may start the program for themselves.
os.register_at_fork(after_in_child=last_failure.forget)
