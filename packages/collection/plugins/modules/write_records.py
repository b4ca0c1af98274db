"""Runs on the host, so it keeps to the syntax of Python 2.7, like the modules of core 2.14."""

DOCUMENTATION = """
module: write_records
short_description: Store what units have yet to pick up
description:
  - Private to the role C(inventory_script.core.services).
  - The records are on the disk when the module returns, so they survive a power failure.
author: The inventory-script authors (!UNKNOWN)
options:
  folder: {description: The folder of the records., type: path, required: true}
  records: {description: Records by name. An empty one is deleted., type: dict, required: true}
"""

EXAMPLES = """
- name: Delete the record of a unit
  inventory_script.core.write_records:
    folder: /var/lib/inventory-script
    records:
      nginx.service: {}
"""

import json
import os
import tempfile

from ansible.module_utils.basic import AnsibleModule


def write_records(folder, records):
    # type: (str, dict[str, dict[str, str | None]]) -> None
    if not os.path.isdir(folder):
        os.makedirs(folder, 0o700)
    for name, record in records.items():
        path = os.path.join(folder, name)
        if record:
            descriptor, temporary = tempfile.mkstemp(dir=folder, prefix=".")
            with os.fdopen(descriptor, "w") as file:
                json.dump(record, file)
                file.flush()
                os.fsync(descriptor)
            os.rename(temporary, path)
        elif os.path.exists(path):
            os.remove(path)
    descriptor = os.open(folder, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def main():
    # type: () -> None
    module = AnsibleModule(
        argument_spec={
            "folder": {"type": "path", "required": True},
            "records": {"type": "dict", "required": True},
        }
    )
    try:
        write_records(module.params["folder"], module.params["records"])
    except OSError as error:
        module.fail_json(msg="cannot record pending restarts: " + str(error))
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
