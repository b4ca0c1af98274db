"""Runs on the host, so it keeps to the syntax of Python 2.7, like the modules of core 2.14."""

DOCUMENTATION = """
module: simulate_installation
short_description: List the packages that would be uninstalled to install some others
description: Private to the role C(inventory_script.core.services). Installs nothing.
author: The inventory-script authors (!UNKNOWN)
options:
  manager: {description: The package manager., type: str, required: true, choices: [apt, dnf, dnf5, yum]}
  specs: {description: Packages as the manager writes them., type: list, elements: str, required: true}
  kept: {description: Names whose providers must stay., type: list, elements: str, default: []}
"""

EXAMPLES = """
- name: Find what chrony displaces
  inventory_script.core.simulate_installation:
    manager: apt
    specs: [chrony]
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.providers import find_lost_providers
from ..module_utils.transactions import read_dnf_removals, run_manager, simulate_apt


def simulate_dnf(module, manager, specs):
    # type: (AnsibleModule, str, list[str]) -> list[str]
    """Declining the transaction is a failure too, so the exit code alone says nothing."""
    program = manager if module.get_bin_path(manager) else "dnf"
    code, output = run_manager(module, program + " --assumeno install", specs)
    if code != 0 and "Transaction Summary" not in output and "Nothing to do" not in output:
        module.fail_json(msg=output)
    return read_dnf_removals(output)


def main():
    # type: () -> None
    options = {
        "manager": {"type": "str", "required": True, "choices": ["apt", "dnf", "dnf5", "yum"]},
        "specs": {"type": "list", "elements": "str", "required": True},
        "kept": {"type": "list", "elements": "str", "default": []},
    }
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    manager, specs = module.params["manager"], module.params["specs"]
    if manager == "apt":
        packages = simulate_apt(module, "install", specs)
    else:
        packages = simulate_dnf(module, manager, specs)
    kind = "deb" if manager == "apt" else "rpm"
    providers = find_lost_providers(module, kind, packages, module.params["kept"])
    module.exit_json(changed=False, packages=packages, providers=providers)


if __name__ == "__main__":
    main()
