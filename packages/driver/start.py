"""Starts the driver. The program saves this file as `ansible.py`, in a folder on PYTHONPATH.

`ansible-inventory` then loads it in place of the package `ansible`, with the right Python, however
Ansible was installed.
"""

import gc
import os
import sys

# Make room for the real package.
folder = os.path.dirname(__file__)
sys.path[:] = [os.path.join(folder, "lib"), *(path for path in sys.path if path != folder)]
paths = [path for path in os.environ.pop("PYTHONPATH", "").split(os.pathsep) if path != folder]
if any(paths):
    os.environ["PYTHONPATH"] = os.pathsep.join(paths)
if __name__ == "ansible":
    del sys.modules["ansible"]

# Plugins and scripts must neither read requests nor print between answers.
requests, answers = os.fdopen(os.dup(0), "rb"), os.fdopen(os.dup(1), "w", buffering=1)
for descriptor in (0, 1):
    os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)

# Nearly all objects live until the end, so frequent collections only cost time.
gc.set_threshold(1000000)

from inventory_script_driver.driver import serve  # noqa: E402

serve(requests, answers)
