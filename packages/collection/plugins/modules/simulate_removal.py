"""Runs on the host, so it keeps to the syntax of Python 2.7, like the modules of core 2.14."""

DOCUMENTATION = """
module: simulate_removal
short_description: List the packages that would be uninstalled with some others
description: Private to the role C(inventory_script.core.services). Changes nothing.
author: The inventory-script authors (!UNKNOWN)
options:
  type: {description: The kind of the packages., type: str, required: true, choices: [deb, rpm]}
  names: {description: Names of installed packages., type: list, elements: str, required: true}
  kept: {description: Names whose providers must stay., type: list, elements: str, default: []}
"""

EXAMPLES = """
- name: Find what depends on iproute2
  inventory_script.core.simulate_removal:
    type: deb
    names: [iproute2]
"""

import re

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.providers import find_lost_providers
from ..module_utils.transactions import run_manager, simulate_apt


def simulate_rpm(module, names):
    # type: (AnsibleModule, list[str]) -> list[str]
    """rpm names only the packages that need these directly. dnf and yum remove those too."""
    _, output = run_manager(module, "rpm --erase --test --allmatches", names)
    needing = re.findall(r"needed by \(installed\) (\S+)-[^-\s]+-[^-\s]+$", output, re.MULTILINE)
    added = sorted(set(needing) - set(names))
    return simulate_rpm(module, names + added) if added else names


def main():
    # type: () -> None
    options = {
        "type": {"type": "str", "required": True, "choices": ["deb", "rpm"]},
        "names": {"type": "list", "elements": "str", "required": True},
        "kept": {"type": "list", "elements": "str", "default": []},
    }
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    names = module.params["names"]
    if module.params["type"] == "deb":
        packages = simulate_apt(module, "remove", names)
    else:
        packages = simulate_rpm(module, names)
    providers = find_lost_providers(module, module.params["type"], packages, module.params["kept"])
    module.exit_json(changed=False, packages=packages, providers=providers)


if __name__ == "__main__":
    main()
