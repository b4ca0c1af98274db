"""Asks package managers what they would uninstall."""

import re

from ansible.module_utils.basic import AnsibleModule  # noqa: F401


def run_manager(module, command, names):
    # type: (AnsibleModule, str, list[str]) -> tuple[int, str]
    code, output, errors = module.run_command(
        command.split(" ") + names, environ_update={"LC_ALL": "C"}, expand_user_and_vars=False
    )
    return code, output + errors


def simulate_apt(module, verb, names):
    # type: (AnsibleModule, str, list[str]) -> list[str]
    code, output = run_manager(module, "apt-get --simulate " + verb, names)
    if code != 0:
        module.fail_json(msg=re.sub(r"(?m)^(Reading|Building) .*\n", "", output))
    return re.findall(r"^(?:Remv|Purg) (\S+)", output, re.MULTILINE)


def read_dnf_removals(output):
    # type: (str) -> list[str]
    """Reads the table of a transaction of dnf, dnf5 or yum.

    Only dnf5 has the architecture of a replaced package in a column of its own. It also lists the
    old version of an upgraded package as replaced.
    """
    arriving = set()  # type: set[str]
    leaving = set()  # type: set[str]
    heading = ""
    for line in output.partition("Transaction Summary")[0].splitlines():
        words = line.split()
        if not line.startswith(" "):
            heading = line
        elif words[:1] == ["replacing"] and words[1:]:
            is_dnf5 = line.startswith("   replacing ")
            leaving.add(words[1] if is_dnf5 else words[1].rpartition(".")[0])
        elif heading.endswith(":") and re.match(r" \S", line):
            (leaving if heading.startswith("Removing") else arriving).add(words[0])
    return sorted(leaving - arriving)
