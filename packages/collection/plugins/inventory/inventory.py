"""The inventory plugin: runs inventory-script once, and fills Ansible's inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: inventory
short_description: Read an inventory of inventory-script
version_added: 0.1.0
author: The inventory-script authors (!UNKNOWN)
description:
  - Gives Ansible the same groups, hosts and variables as running inventory-script as an inventory
    script. Hosts share equal values, so plays on large inventories start much sooner.
  - If the plugin is listed in C(enable_plugins), it reads an inventory that has the key
    C(plugin) with the value C(inventory-script). The file does not have to be executable. It also
    reads the link that C(inventory-script init --link) creates.
  - With several such inventories, the C(vars) of one do not reach the listed hosts of another.
  - Otherwise, the C(auto) plugin loads it from a configuration file with the options below. That
    file must be in the same folder as the inventory.
requirements:
  - the program inventory-script
options:
  plugin:
    description: Marks the plugin's configuration file.
    type: str
    required: true
    choices: [inventory_script.core.inventory]
  inventory:
    description:
      - The name of the inventory, in the folder of the configuration file.
      - The default is C(inventory.yaml), or C(inventory.yml) if only that exists.
    type: str
  executable:
    description:
      - The program, as a path or as a name on the E(PATH). A path in the configuration file is
        relative to that file.
      - It replaces only the word that names the program in the shebang of the inventory.
      - The default is that word, or else C(inventory-script). This bare name stands for the program
        that pip installed with the collection, or else for the one on the E(PATH).
    type: str
    env:
      - name: INVENTORY_SCRIPT_EXECUTABLE
    ini:
      - section: inventory_script
        key: executable
  tags:
    description: Selects the hosts with any of these tags, instead of C(--tag) in the shebang.
    type: list
    elements: str
  services:
    description: Selects these services, instead of C(--service) in the shebang.
    type: list
    elements: str
"""

EXAMPLES = r"""
# For `-i inventory.yaml`, write this in ansible.cfg, as `inventory-script init --plugin` does:
#
# [inventory]
# enable_plugins = inventory_script.core.inventory, host_list, script, auto, yaml, ini, toml
# any_unparsed_is_failed = true

# Without settings, as in AWX: save this as inventory_script.yml beside inventory.yaml.
plugin: inventory_script.core.inventory
---
# Only the web servers of fleet.yaml, with the program of the project.
plugin: inventory_script.core.inventory
inventory: fleet.yaml
executable: node_modules/.bin/inventory-script
tags: [web]
"""

import os
from functools import partial
from typing import Any

from ansible import constants
from ansible.errors import AnsibleParserError
from ansible.inventory.data import InventoryData
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.inventory import BaseInventoryPlugin
from ansible.utils.display import Display

from ..plugin_utils.choose_program import choose_program
from ..plugin_utils.collector import collector
from ..plugin_utils.fill import fill_inventory, read_source_variables
from ..plugin_utils.inventory_file import is_program, read_plugin_key
from ..plugin_utils.listing import decode_listing
from ..plugin_utils.program import UnfitProgram, run_program
from ..plugin_utils.shebang import PROGRAM, read_shebang, replace_flag
from ..plugin_utils.stop_ansible import is_own_command, stop_ansible

CONFIG_FILE_KEYS = "plugin", "inventory", "executable", "tags", "services"


class InventoryModule(BaseInventoryPlugin):
    NAME = "inventory_script.core.inventory"

    def verify_file(self, path: str) -> bool:
        if not super().verify_file(path):
            return False
        return is_program(path) or read_plugin_key(path) in (PROGRAM, self.NAME)

    def parse(
        self, inventory: InventoryData, loader: DataLoader, path: str, cache: bool = True
    ) -> None:
        super().parse(inventory, loader, path, cache)
        try:
            self._read(inventory, loader, path, renew=not cache)
        except Exception as problem:
            if isinstance(problem, UnfitProgram) and self._is_script_next(path):
                # Ansible drops the exception if the script takes over.
                self.display.warning(str(problem))
                raise
            if is_own_command():
                raise
            stop_ansible(inventory, str(problem))

    def _is_script_next(self, path: str) -> bool:
        """Whether Ansible runs the source as a script after an exception of this plugin."""
        enabled = [name.rpartition(".")[2] for name in constants.INVENTORY_ENABLED]
        if "script" not in enabled or not os.access(path, os.X_OK):
            return False
        with open(path, "rb") as file:
            return is_program(path) or (file.read(2) == b"#!" and read_plugin_key(path) == PROGRAM)

    def _read(self, inventory: InventoryData, loader: DataLoader, path: str, renew: bool) -> None:
        program, arguments = self._build_command(loader, os.path.abspath(path))
        if renew:
            arguments.append("--renew")
        variables = read_source_variables(inventory)
        decode = partial(decode_listing, loader=loader, source_variables=variables)
        with collector.ignoring(inventory.hosts):
            fill_inventory(inventory, run_program(program, arguments, decode))

    def _build_command(self, loader: DataLoader, path: str) -> tuple[list[str], list[str]]:
        """Reads the options. Returns the words that start the program, and its arguments."""
        if is_program(path):
            # It finds the inventory beside the link, as it does as a script.
            self.set_options(direct={"plugin": self.NAME})
            return [path], []
        if read_plugin_key(path) == PROGRAM:
            self.set_options(direct={"plugin": self.NAME})
        else:
            self.set_options(direct=read_config_file(loader, path))
            path = find_inventory(path, self.get_option("inventory"))
        shebang = read_shebang(path)
        flags = list(shebang.flags)
        for option, flag in ("tags", "--tag"), ("services", "--service"):
            if (names := self.get_option(option)) is not None:
                flags = replace_flag(flags, flag, names)
        return choose_program(path, shebang, self.get_option("executable")), [*flags, path]


def read_config_file(loader: DataLoader, path: str) -> dict[str, Any]:
    with open(path, encoding="utf-8-sig") as file:
        options = dict(loader.load(file.read(), file_name=path))
    # Every plugin's file may have Ansible's cache keys, but only the inventory decides what is stored.
    if options.get("cache"):
        Display().warning(
            f"`cache` in {path} has no effect; set it below `ansible:` in the inventory"
        )
    options = {key: value for key, value in options.items() if not str(key).startswith("cache")}
    for key in options:
        if key not in CONFIG_FILE_KEYS:
            raise AnsibleParserError(
                f"{path} has the unknown key `{key}`; use {', '.join(CONFIG_FILE_KEYS)}."
                f" If this file is the inventory itself, write `plugin: {PROGRAM}`"
            )
    executable = options.get("executable")
    if isinstance(executable, str) and os.sep in executable:
        options["executable"] = os.path.join(os.path.dirname(path), os.path.expanduser(executable))
    return options


def find_inventory(config_file: str, name: str | None) -> str:
    """Returns the path of the inventory that a configuration file stands for."""
    folder = os.path.dirname(config_file)
    paths = [
        os.path.join(folder, each)
        for each in ([name] if name else ["inventory.yaml", "inventory.yml"])
    ]
    found = [
        path for path in paths if os.path.isfile(path) and not os.path.samefile(path, config_file)
    ]
    if not found:
        raise AnsibleParserError(
            f"there is no inventory {paths[0]}; set `inventory` in {config_file} to the name of the"
            " inventory in that folder"
        )
    if not os.path.samefile(os.path.dirname(found[0]) or ".", folder or "."):
        raise AnsibleParserError(
            f"{config_file} is not in the folder of {found[0]}, so Ansible would miss its"
            " `group_vars` and `host_vars`; move the file there"
        )
    return found[0]
