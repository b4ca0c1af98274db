"""Runs ansible-playbook once for each [folder, arguments] on standard input, in forks of one process.

One worker runs the tasks, so the results arrive in the order of the hosts. With more, chance decides
which host joins a group first, and whose delegated fact wins.
"""

import json
import os
import sys

from ansible.cli.playbook import PlaybookCLI
from ansible.plugins import loader


def load_builtin_plugins():
    """Otherwise each project would do this again. Loading the vars plugins early would switch them off."""
    if hasattr(loader, "init_plugin_loader"):
        loader.init_plugin_loader()
    for kind in ("become", "callback", "connection", "inventory", "shell"):
        list(getattr(loader, f"{kind}_loader").all(class_only=True))
    loader.strategy_loader.get("linear", class_only=True)
    for name in ("add_host", "debug", "group_by", "include_vars", "set_fact"):
        loader.action_loader.get(name, class_only=True)
    loader.filter_loader.get("to_json")
    loader.test_loader.get("defined")


load_builtin_plugins()
for folder, arguments in json.load(sys.stdin):
    sys.stdout.write(f"PROJECT {folder}\n")
    sys.stdout.flush()
    if os.fork() == 0:
        os.chdir(folder)
        PlaybookCLI.cli_executor(["ansible-playbook", "--forks=1", *arguments])
    os.wait()
