"""Loads one of Ansible's programs, and runs it in a fork for each request. `preloaded.ts` starts it.

The arguments are the program's script and a Unix socket. The first line of output is `ready`, unless
the settings cannot be shared. A request is one line of JSON, {"args", "cwd", "env", "input"}, and the
answer {"code", "stdout", "stderr"}. It ends when its standard input does.
"""

import atexit
import contextlib
import json
import os
import re
import runpy
import select
import shutil
import signal
import socket
import sys
import tempfile

script, address = sys.argv[1:]
sys.argv = [script]
sys.path[0] = os.path.dirname(script)
lifeline = os.dup(0)
report = os.fdopen(os.dup(1), "w")
# The modules of Ansible and of our collection are the same in every project.
SHARED_MODULE = re.compile(r"(ansible\.modules|ansible_collections\.inventory_script\.core)\.")


def redirect(text=""):
    """Gives the process new standard streams, and returns them."""
    files = [tempfile.TemporaryFile() for _ in range(3)]  # noqa: SIM115
    files[0].write(text.encode())
    files[0].seek(0)
    for number, file in enumerate(files):
        os.dup2(file.fileno(), number)
    return files


def read(file):
    file.seek(0)
    return file.read().decode("utf-8", "replace")


def load_plugins():
    """Each run loads most plugins of these kinds, and parses their documentation for the options."""
    from ansible.plugins import loader

    for kind in ("become", "callback", "connection", "inventory", "shell"):
        list(getattr(loader, f"{kind}_loader").all(class_only=True))


def load():
    """False if loading prints something, or if a setting is a path from the working directory."""
    files = redirect()
    runpy.run_path(script)
    from ansible import constants

    if os.path.basename(script) == "ansible-playbook":
        load_plugins()
    # Each fork would try to remove this folder when it ends, and of two at once, one would complain.
    shutil.rmtree(constants.DEFAULT_LOCAL_TMP)
    sys.stdout.flush()
    settings = repr([value for name, value in vars(constants).items() if name.isupper()])
    return not any(map(read, files)) and os.getcwd() not in settings


def supervise(connection):
    """Returns only in the process that is to run the program."""
    request = json.loads(connection.makefile("r", encoding="utf-8").readline())
    _, *outputs = redirect(request["input"])
    child = os.fork()
    if child == 0:
        connection.close()
        return request
    code = os.waitstatus_to_exitcode(os.waitpid(child, 0)[1])
    stdout, stderr = map(read, outputs)
    connection.sendall(json.dumps({"code": code, "stdout": stdout, "stderr": stderr}).encode())
    os._exit(0)


def serve():
    signal.signal(signal.SIGCHLD, signal.SIG_IGN)
    with socket.socket(socket.AF_UNIX) as server:
        server.bind(address)
        server.listen(64)
        with report:
            report.write("ready\n")
        while lifeline not in select.select([server, lifeline], [], [])[0]:
            connection, _ = server.accept()
            if os.fork() == 0:
                signal.signal(signal.SIGCHLD, signal.SIG_DFL)
                return supervise(connection)
            connection.close()
    sys.exit()


def link_packed_modules(source, target):
    """Ansible packs a module with all that it imports, and keeps the result only for one run."""
    os.makedirs(target, exist_ok=True)
    for name in os.listdir(source):
        if SHARED_MODULE.match(name) and not name.endswith((".lock", "-part")):
            with contextlib.suppress(OSError):
                os.link(os.path.join(source, name), os.path.join(target, name))


def run(request):
    from ansible import constants

    os.chdir(request["cwd"])
    os.environ.clear()
    os.environ.update(request["env"])
    # Ansible makes this folder when it is loaded, and removes it when it ends.
    parent = os.path.dirname(constants.DEFAULT_LOCAL_TMP)
    os.makedirs(parent, exist_ok=True)
    constants.DEFAULT_LOCAL_TMP = tempfile.mkdtemp(prefix="ansible-local-", dir=parent)
    atexit.register(shutil.rmtree, constants.DEFAULT_LOCAL_TMP, ignore_errors=True)
    packed = os.path.join(constants.DEFAULT_LOCAL_TMP, "ansiballz_cache")
    link_packed_modules(os.path.dirname(address), packed)
    atexit.register(link_packed_modules, packed, os.path.dirname(address))
    # By default, Ansible wakes a thousand times a second while it waits for a task.
    constants.DEFAULT_INTERNAL_POLL_INTERVAL = 0.005
    sys.argv = [script, *request["args"]]
    runpy.run_path(script, run_name="__main__")


if load():
    run(serve())
