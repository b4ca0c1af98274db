"""Reads [{"list", "patterns"}], where "list" is output of --list, and prints the hosts that
Ansible selects for each pattern. Ansible's script plugin parses it, but starts no program."""

import json
import subprocess
import sys
import tempfile
from pathlib import Path
from unittest import mock

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader

answers = []
with tempfile.TemporaryDirectory() as folder:
    script = Path(folder, "inventory")
    script.write_text("#!/bin/sh\n")
    script.chmod(0o755)
    for case in json.load(sys.stdin):
        process = mock.Mock(returncode=0)
        process.communicate.return_value = (case["list"].encode(), b"")
        with mock.patch.object(subprocess, "Popen", return_value=process):
            inventory = InventoryManager(DataLoader(), sources=[str(script)])
        answers.append([[str(host) for host in inventory.get_hosts(p)] for p in case["patterns"]])
json.dump(answers, sys.stdout)
