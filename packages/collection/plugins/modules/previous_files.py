"""Runs on the host, so it keeps to the syntax of Python 2.7, like the modules of core 2.14."""

DOCUMENTATION = """
module: previous_files
short_description: Keep copies of files until their new versions are validated
description:
  - Private to the role C(inventory_script.core.services).
  - The copies are on the disk when the module returns, so they survive a power failure.
author: The inventory-script authors (!UNKNOWN)
options:
  folder: {description: The folder of the copies., type: path, required: true}
  root: {description: The prefix of the paths., type: str, default: ""}
  step: {description: What to do with the copies., type: str, required: true, choices: [save, restore, discard]}
  service: {description: The service whose files are saved., type: str}
  paths: {description: The files to save. They need not exist., type: list, elements: str, default: []}
"""

EXAMPLES = """
- name: Save a file before it changes
  inventory_script.core.previous_files:
    folder: /var/lib/inventory-script/previous
    step: save
    service: web
    paths: [/etc/nginx/nginx.conf]
"""

import json
import os
import shutil

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.copies import clone, flush

# The copies count only while this file exists.
INDEX = "files.json"


def list_missing_folders(path):
    # type: (str) -> list[str]
    folder = os.path.dirname(path)
    if os.path.lexists(folder):
        return []
    above = list_missing_folders(folder)
    above.append(folder)
    return above


def save(module, folder):
    # type: (AnsibleModule, str) -> None
    if os.path.exists(os.path.join(folder, INDEX)):
        raise OSError("another run is changing this host, or left " + folder + " damaged")
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(folder, 0o700)
    root, paths = module.params["root"], module.params["paths"]
    for number, path in enumerate(paths):
        if os.path.lexists(root + path):
            clone(module, root + path, os.path.join(folder, str(number)))
    new_folders = sorted(
        {each[len(root) :] for path in paths for each in list_missing_folders(root + path)}
    )
    draft = os.path.join(folder, "draft")
    with open(draft, "w") as file:
        json.dump({"service": module.params["service"], "paths": paths, "new": new_folders}, file)
    flush(draft)
    os.rename(draft, os.path.join(folder, INDEX))
    flush(folder)


def restore(module, folder):
    # type: (AnsibleModule, str) -> None
    with open(os.path.join(folder, INDEX)) as file:
        index = json.load(file)
    root = module.params["root"]
    for number, path in enumerate(root + each for each in index["paths"]):
        copy = os.path.join(folder, str(number))
        if os.path.lexists(copy):
            for missing in list_missing_folders(path):
                os.mkdir(missing)
            clone(module, copy, path)
        elif os.path.lexists(path):
            os.remove(path)
    for created in reversed([root + each for each in index["new"]]):
        if os.path.isdir(created) and not os.listdir(created):
            os.rmdir(created)
    discard(module, folder)


def discard(_module, folder):
    # type: (AnsibleModule, str) -> None
    os.remove(os.path.join(folder, INDEX))
    flush(folder)
    shutil.rmtree(folder)


def main():
    # type: () -> None
    module = AnsibleModule(
        argument_spec={
            "folder": {"type": "path", "required": True},
            "root": {"type": "str", "default": ""},
            "step": {"type": "str", "required": True, "choices": ["save", "restore", "discard"]},
            "service": {"type": "str"},
            "paths": {"type": "list", "elements": "str", "default": []},
        }
    )
    step = module.params["step"]
    try:
        {"save": save, "restore": restore, "discard": discard}[step](
            module, module.params["folder"]
        )
    except OSError as error:
        module.fail_json(msg="cannot " + step + " the previous files: " + str(error))
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
