"""Runs plays like ../run-plays.py, but appends each call to `hosts/NAME/calls` instead of making it.

A call has its final arguments and keywords, and the text that it would copy. Lookups still run.
`setup` answers with the host's `facts.json`, and the output of a command depends on its text.
"""

import gc
import json
import os
import runpy
from pathlib import Path

from ansible import constants
from ansible.executor.task_executor import TaskExecutor
from ansible.plugins.action import command, copy, gather_facts, normal, template  # noqa: F401

STEERING = {"set_fact", "include_vars", "group_by", "add_host"}
KEYWORDS = ("become", "become_user", "delegate_to", "notify", "environment", "ignore_errors")
find_action = TaskExecutor._get_action_handler_with_module_context


def read_source(action, tmp=None, task_vars=None):
    """Takes the place of `copy`, which `template` calls with its result."""
    name = action._task.args.get("src")
    path = name and action._loader.get_real_file(action._find_needle("files", name))
    return {"text": path and Path(path).read_text()}


def find_recording_action(executor, *args, **options):
    action, context = find_action(executor, *args, **options)
    task, run = action._task, action.run
    module = task.action.split(".")[-1]

    def record(tmp=None, task_vars=None):
        disk = Path("hosts", task_vars["inventory_hostname"])
        if module in ("setup", "gather_facts"):
            return {"ansible_facts": json.loads((disk / "facts.json").read_text())}
        call = {"module": module, "args": dict(task.args)}
        call["keywords"] = {key: getattr(task, key) or None for key in KEYWORDS}
        if module in ("template", "copy"):
            call["text"] = run(task_vars=task_vars)["text"]
        with (disk / "calls").open("a") as log:
            log.write(json.dumps(call, default=str, sort_keys=True) + "\n")
        line = task.args.get("_raw_params")
        output = (disk / "probe.txt").read_text() if line == "cat probe.txt" else f"of {line}"
        return {"changed": True, "stdout": output}

    if module not in STEERING:
        action.run = record
    return action, context


copy.ActionModule.run = read_source
TaskExecutor._get_action_handler_with_module_context = find_recording_action
# Each run removes this folder when it ends.
os.register_at_fork(before=lambda: os.makedirs(constants.DEFAULT_LOCAL_TMP, exist_ok=True))
# A collection in a fork would copy all its memory.
gc.disable()
constants.DEFAULT_INTERNAL_POLL_INTERVAL = 0.005
runpy.run_path(str(Path(__file__).parent.parent / "run-plays.py"))
