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
  original: {description: Copy the saved original of the path instead if there is one., type: bool, default: false}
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
from ..module_utils.records import locate_original, make_private_folder, name_claim

COPY_FOLDER = "/var/lib/inventory-script/removed"


def is_same(source, copy):
    # type: (str, str) -> bool
    links = [os.readlink(each) if os.path.islink(each) else None for each in (source, copy)]
    return links[0] == links[1] if any(links) else filecmp.cmp(source, copy, shallow=False)


def locate_copy(root, path, source):
    # type: (str, str, str) -> str
    """The first place for the file that holds no other version of it."""
    number = 1
    while True:
        folder = name_claim(root, path)[:12] + "-" + str(number)
        copy = os.path.join(root + COPY_FOLDER, folder, os.path.basename(path))
        if not os.path.lexists(copy) or is_same(source, copy):
            return copy
        number += 1


def save_copy(module, root, path, source):
    # type: (AnsibleModule, str, str, str) -> str
    copy = locate_copy(root, path, source)
    if not module.check_mode:
        for folder in (root + COPY_FOLDER, os.path.dirname(copy)):
            make_private_folder(folder)
            flush(os.path.dirname(folder))
        clone(module, source, copy, (os.geteuid(), os.getegid(), 0o600))
    return copy


def main():
    # type: () -> None
    module = AnsibleModule(
        argument_spec={
            "root": {"type": "str", "default": ""},
            "path": {"type": "str", "required": True},
            "original": {"type": "bool", "default": False},
        },
        supports_check_mode=True,
    )
    root, path = module.params["root"], module.params["path"]
    source = locate_original(root, path) if module.params["original"] else root + path
    if module.params["original"] and not os.path.lexists(source):
        module.exit_json(changed=False)
    try:
        copy = save_copy(module, root, path, source)
    except OSError as error:
        module.fail_json(msg="cannot save a copy of " + source + ", so it stays: " + str(error))
    # Ansible adds the `owner`, `group` and `mode` of `path`.
    module.exit_json(changed=True, copy=copy, path=source)


if __name__ == "__main__":
    main()
