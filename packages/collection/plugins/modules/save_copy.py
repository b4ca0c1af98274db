"""Runs on the host, so it keeps to the syntax of Python 2.7, like the modules of core 2.14."""

DOCUMENTATION = """
module: save_copy
short_description: Save a copy of a file that is about to be deleted
description:
  - Private to the role C(inventory_script.core.services).
  - Returns the path of the copy, and the owner and mode of the file, also in check mode.
  - Only the user that runs the module can read the copy. No run deletes it or changes its content.
author: The inventory-script authors (!UNKNOWN)
options:
  root: {description: The prefix of the path., type: str, default: ""}
  path: {description: The regular file to copy., type: str, required: true}
"""

EXAMPLES = """
- name: Save a file
  inventory_script.core.save_copy:
    path: /etc/app.conf
"""

import filecmp
import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.copies import clone, flush
from ..module_utils.records import make_private_folder, name_claim

COPY_FOLDER = "/var/lib/inventory-script/removed"


def locate_copy(root, path):
    # type: (str, str) -> str
    """The first place for the file that holds no other version of it."""
    number = 1
    while True:
        folder = name_claim(root, path)[:12] + "-" + str(number)
        copy = os.path.join(root + COPY_FOLDER, folder, os.path.basename(path))
        if not os.path.lexists(copy) or filecmp.cmp(root + path, copy, shallow=False):
            return copy
        number += 1


def save_copy(module, root, path):
    # type: (AnsibleModule, str, str) -> str
    copy = locate_copy(root, path)
    if not module.check_mode:
        for folder in (root + COPY_FOLDER, os.path.dirname(copy)):
            make_private_folder(folder)
            flush(os.path.dirname(folder))
        clone(module, root + path, copy, (os.geteuid(), os.getegid(), 0o600))
    return copy


def main():
    # type: () -> None
    module = AnsibleModule(
        argument_spec={
            "root": {"type": "str", "default": ""},
            "path": {"type": "str", "required": True},
        },
        supports_check_mode=True,
    )
    root, path = module.params["root"], module.params["path"]
    try:
        copy = save_copy(module, root, path)
    except OSError as error:
        module.fail_json(msg="cannot save a copy of " + path + ", so it stays: " + str(error))
    # Ansible adds the `owner`, `group` and `mode` of `path`.
    module.exit_json(changed=True, copy=copy, path=root + path)


if __name__ == "__main__":
    main()
