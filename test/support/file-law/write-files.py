"""Runs plays like ../run-plays.py, with the folder `hosts/NAME` of a project as the disk of each host.

The actions and modules are Ansible's own. Only the transport is replaced: a module is called inside its worker,
which is ten times cheaper than a new Python for each. `setup` answers with the host's `facts.json`.
"""

import contextlib
import gc
import importlib
import io
import json
import os
import runpy
from pathlib import Path
from typing import Any

from ansible import constants
from ansible.module_utils import basic
from ansible.modules import command, copy, file, stat
from ansible.plugins.action import ActionBase

MODULES = {"command": command, "copy": copy, "file": file, "stat": stat}


def execute_module(
    action: Any, module_name: Any = None, module_args: Any = None, **options: Any
) -> Any:
    task = action._task
    name = (module_name or task.action).split(".")[-1]
    disk = Path("hosts", task.delegate_to or options["task_vars"]["inventory_hostname"])
    if name == "setup":
        return {"ansible_facts": json.loads((disk / "facts.json").read_text())}
    arguments = dict(task.args if module_args is None else module_args)
    if options.get("ignore_unknown_opts"):
        arguments["_ansible_ignore_unknown_opts"] = True
    basic._ANSIBLE_ARGS = json.dumps({"ANSIBLE_MODULE_ARGS": arguments}, default=str).encode()
    basic._ANSIBLE_PROFILE = "legacy"
    project, output = Path.cwd(), io.StringIO()
    os.chdir(disk)
    with contextlib.redirect_stdout(output), contextlib.suppress(SystemExit):
        MODULES[name].main()
    os.chdir(project)
    return json.loads(output.getvalue())


ActionBase._execute_module = execute_module
# What is loaded here is not loaded again by each worker.
for action in ("command", "copy", "gather_facts", "template"):
    importlib.import_module(f"ansible.plugins.action.{action}")
# Each run removes this folder when it ends.
os.register_at_fork(before=lambda: os.makedirs(constants.DEFAULT_LOCAL_TMP, exist_ok=True))
# A collection in a fork would copy all its memory.
gc.disable()
constants.DEFAULT_INTERNAL_POLL_INTERVAL = 0.01
os.umask(0o022)
runpy.run_path(str(Path(__file__).parent.parent / "run-plays.py"))
