"""Runs ansible-playbook once for each [folder, arguments] on standard input, in forks of one process."""

import json
import os
import sys

from ansible.cli.playbook import PlaybookCLI

for folder, arguments in json.load(sys.stdin):
    sys.stdout.write(f"PROJECT {folder}\n")
    sys.stdout.flush()
    if os.fork() == 0:
        os.chdir(folder)
        PlaybookCLI.cli_executor(["ansible-playbook", *arguments])
    os.wait()
