"""Finds the installed packages that stand in for a name, such as `mail-transport-agent`."""

import re

from ansible.module_utils.basic import AnsibleModule  # noqa: F401

from .transactions import run_manager


def find_lost_providers(module, kind, removed, names):
    # type: (AnsibleModule, str, list[str], list[str]) -> dict[str, list[str]]
    """Returns the providers of each of the names that would lose them all."""
    if not (removed and names):
        return {}
    leaving = {name.partition(":")[0] for name in removed}
    providers = list_deb_providers(module) if kind == "deb" else list_rpm_providers(module, names)
    lost = [name for name in names if providers.get(name) and providers[name] <= leaving]
    return {name: sorted(providers[name]) for name in lost if not is_real_deb(module, kind, name)}


def list_deb_providers(module):
    # type: (AnsibleModule) -> dict[str, set[str]]
    line = "${db:Status-Status};${Package};${Provides}\\n"
    _, output = run_manager(module, "dpkg-query --show --showformat=" + line, [])
    providers = {}  # type: dict[str, set[str]]
    for state, package, provided in re.findall(r"(?m)^([\w-]+);([^;\s]+);(.*)$", output):
        if state not in ("not-installed", "config-files"):
            for entry in (package + "," + provided).strip(",").split(","):
                providers.setdefault(entry.split()[0], set()).add(package)
    return providers


def list_rpm_providers(module, names):
    # type: (AnsibleModule, list[str]) -> dict[str, set[str]]
    command = "rpm --query --queryformat=provider:%{NAME}\\n --whatprovides"
    return {
        name: set(re.findall(r"(?m)^provider:(\S+)$", run_manager(module, command, [name])[1]))
        for name in names
    }


def is_real_deb(module, kind, name):
    # type: (AnsibleModule, str, str) -> bool
    """If a package has this very name, apt installs it, whichever others provide the name."""
    if kind != "deb":
        return False
    _, output = run_manager(module, "apt-cache policy", [name])
    return re.match(re.escape(name) + r":\n.*\n +Candidate: \d", output) is not None
