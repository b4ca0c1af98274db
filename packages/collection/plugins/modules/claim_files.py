"""Runs on the host, so it keeps to the syntax of Python 2.7, like the modules of core 2.14."""

DOCUMENTATION = """
module: claim_files
short_description: Record which files a service wrote, and keep the originals that it replaced
description:
  - Private to the role C(inventory_script.core.services).
  - Only the user that runs the module can read the originals.
  - Everything is on the disk when the module returns, so it survives a power failure.
author: The inventory-script authors (!UNKNOWN)
options:
  root: {description: The prefix of the paths., type: str, default: ""}
  save: {description: The files to keep as originals., type: list, elements: str, default: []}
  restore: {description: By path the owner and mode of each original to put back., type: dict, default: {}}
  claims: {description: Records by path. An original goes when its record no longer has one., type: dict, default: {}}
"""

EXAMPLES = """
- name: Forget a file
  inventory_script.core.claim_files:
    claims:
      /etc/app.conf: {}
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.copies import clone
from ..module_utils.records import (
    CLAIM_FOLDER,
    locate_original,
    make_private_folder,
    name_claim,
    write_records,
)


def claim_files(module):
    # type: (AnsibleModule) -> None
    """In this order, no record ever names an original that is not there."""
    root, claims = module.params["root"], module.params["claims"]
    make_private_folder(root + CLAIM_FOLDER)
    for path in module.params["save"]:
        clone(module, root + path, locate_original(root, path), (os.geteuid(), os.getegid(), 0o600))
    for path, original in module.params["restore"].items():
        attributes = (original["uid"], original["gid"], original["mode"])
        clone(module, locate_original(root, path), root + path, attributes)
    records = {name_claim(root, path): claim for path, claim in claims.items()}
    write_records(root + CLAIM_FOLDER, records)
    for path, claim in claims.items():
        if not claim.get("original") and os.path.lexists(locate_original(root, path)):
            os.remove(locate_original(root, path))


def main():
    # type: () -> None
    module = AnsibleModule(
        argument_spec={
            "root": {"type": "str", "default": ""},
            "save": {"type": "list", "elements": "str", "default": []},
            "restore": {"type": "dict", "default": {}},
            "claims": {"type": "dict", "default": {}},
        }
    )
    try:
        claim_files(module)
    except OSError as error:
        job = "restore the original files" if module.params["restore"] else "record the files"
        module.fail_json(msg="cannot " + job + " of the service: " + str(error))
    module.exit_json(changed=True)


if __name__ == "__main__":
    main()
