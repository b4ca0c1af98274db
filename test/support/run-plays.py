"""Runs ansible-playbook once for each [folder, arguments] on standard input, in forks of one process.

One worker runs the tasks, so the results arrive in the order of the hosts. With more, chance decides
which host joins a group first, and whose delegated fact wins.
"""

import json
import os
import sys

from ansible.cli.playbook import PlaybookCLI

for folder, arguments in json.load(sys.stdin):
    sys.stdout.write(f"PROJECT {folder}\n")
    sys.stdout.flush()
    if os.fork() == 0:
        os.chdir(folder)
        PlaybookCLI.cli_executor(["ansible-playbook", "--forks=1", *arguments])
    os.wait()
