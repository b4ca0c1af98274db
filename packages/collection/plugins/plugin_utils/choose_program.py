"""Decides which program reads an inventory. Only the bare name of the program is searched for."""

from __future__ import annotations

import os
import shutil
from pathlib import Path

from ansible.errors import AnsibleParserError

from .shebang import PROGRAM, Shebang


def choose_program(path: str, shebang: Shebang, executable: str | None) -> list[str]:
    """Returns the words that start the program for the inventory at `path`."""
    if executable:
        return shebang.start(os.path.expanduser(executable))
    if not os.path.basename(shebang.program).startswith(PROGRAM) and not os.access(path, os.X_OK):
        raise AnsibleParserError(
            f"the shebang of {path} names `{shebang.program}`, which is only run for an executable"
            " inventory; run `chmod +x` on the file, or set INVENTORY_SCRIPT_EXECUTABLE to the"
            " path of the program"
        )
    of_wheel = find_program_of_wheel() if shebang.program == PROGRAM else None
    if of_wheel is None or shebang.changes_path():
        return shebang.start(shebang.program)
    if not shebang.wrapper:
        return shebang.start(of_wheel)
    # A wrapper such as npx searches in its own way, so it must get the name.
    if shutil.which(PROGRAM) is None:
        folders = os.pathsep.join([*os.get_exec_path(), os.path.dirname(of_wheel)])
        shebang = shebang._replace(settings=[*shebang.settings, f"PATH={folders}"])
    return shebang.start(PROGRAM)


def find_program_of_wheel() -> str | None:
    """Returns the program that pip installed together with this collection, if it did."""
    # The path is PACKAGES/ansible_collections/inventory_script/core/plugins/plugin_utils/FILE.
    packages = Path(os.path.abspath(__file__)).parents[5]
    if not any(packages.glob("inventory_script-*.dist-info")):
        return None
    for prefix in [packages, *packages.parents][:4]:
        if (prefix / "libexec" / PROGRAM).is_dir():
            return str(prefix / "bin" / PROGRAM)
    return None
