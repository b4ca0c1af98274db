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

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.records import write_records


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
