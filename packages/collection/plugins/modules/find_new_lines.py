"""Runs on the host, so it keeps to the syntax of Python 2.7, like the modules of core 2.14."""

DOCUMENTATION = """
module: find_new_lines
short_description: Tell which lines a file lacks, without revealing its content
description: Private to the role C(inventory_script.core.services). Changes nothing.
author: The inventory-script authors (!UNKNOWN)
options:
  path: {description: The file., type: str, required: true}
  digests: {description: The SHA-256 digest of each line., type: list, elements: str, required: true}
"""

EXAMPLES = """
- name: Find out whether a file lacks an empty line
  inventory_script.core.find_new_lines:
    path: /etc/app.conf
    digests: ["{{ '' | hash('sha256') }}"]
"""

import hashlib
import os

from ansible.module_utils.basic import AnsibleModule


def read_digests(path):
    # type: (str) -> set[str]
    if not os.path.isfile(path):
        return set()
    with open(path, "rb") as file:
        return {hashlib.sha256(line.rstrip(b"\r\n")).hexdigest() for line in file}


def main():
    # type: () -> None
    options = {
        "path": {"type": "str", "required": True},
        "digests": {"type": "list", "elements": "str", "required": True},
    }
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    try:
        known = read_digests(module.params["path"])
    except OSError as error:
        module.fail_json(msg="cannot compare the file: " + str(error))
    module.exit_json(changed=False, is_new=[each not in known for each in module.params["digests"]])


if __name__ == "__main__":
    main()
