"""Renders files with Ansible's `template` action, without sending them to the host."""

from __future__ import annotations

import os
import re
import tempfile
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from ansible.errors import AnsibleError

from ansible import constants

from ..secret_source import SECRET_ERROR, VAULT_HEADER, keys_read
from .components import File
from .failure import ServiceError
from .modules import Modules

UNDEFINED_VARIABLE = re.compile(r"'\w+' is undefined")
MISSING_ATTRIBUTE = re.compile(r"has no attribute '(\w+)'")


def render(modules: Modules, file: File) -> str:
    if file.is_literal:
        return str(file.template_text)
    if file.template_file is not None:
        if not os.path.isfile(file.template_file):
            raise ServiceError(f"the template {file.template_file} does not exist")
        return render_path(modules, file, file.template_file)
    with tempfile.TemporaryDirectory(dir=constants.DEFAULT_LOCAL_TMP) as folder:
        path = Path(folder, "inline")
        path.write_bytes(str(file.template_text).encode())
        return render_path(modules, file, str(path))


def render_path(modules: Modules, file: File, path: str) -> str:
    action = modules.load_action("template", {"src": path, "dest": file.path}, check=True)
    # The action passes its result to the action `copy`, which it gets from this loader.
    action._shared_loader_obj = SimpleNamespace(action_loader=SimpleNamespace(get=CopyReceiver))
    action.TRANSFERS_FILES = False
    search_path = list(modules.variables.get("ansible_search_path", []))
    earlier_reads = len(keys_read)
    try:
        result = action.run(task_vars={**modules.variables, "ansible_search_path": search_path})
    except AnsibleError as error:
        result = {"msg": str(error)}
    if "rendered" not in result:
        has_read_secret = len(keys_read) > earlier_reads
        raise ServiceError(describe_error(str(result.get("msg")), file, path, has_read_secret))
    return keep_final_newline(str(result["rendered"]), Path(path).read_bytes())


def keep_final_newline(text: str, template: bytes) -> str:
    """From core 2.19, Ansible drops it if the whole result is a number, a list or nothing."""
    has_newline = template.endswith(b"\n") and not template.startswith(VAULT_HEADER)
    return f"{text}\n" if has_newline and not text.endswith(("\n", "\r")) else text


class CopyReceiver:
    """Takes the place of the action `copy`, and returns the text that it would have sent."""

    def __init__(self, _name: str, task: Any, **_context: object) -> None:
        self.path = Path(task.args["src"])

    def run(self, **_arguments: object) -> dict[str, str]:
        return {"rendered": self.path.read_bytes().decode("utf-8", "surrogateescape")}


def describe_error(message: str, file: File, path: str, has_read_secret: bool) -> str:
    """Messages of Jinja and of filters can quote values, so with secrets only names are shown."""
    secret_error = SECRET_ERROR.search(message)
    if secret_error:
        return secret_error[0]
    if not (file.sensitive or has_read_secret):
        return message.replace(path, file.template_file or "the inline template")
    undefined = UNDEFINED_VARIABLE.search(message)
    if undefined:
        return undefined[0]
    attribute = MISSING_ATTRIBUTE.search(message)
    if attribute and attribute[1] in re.findall(r"\w+", Path(path).read_text("utf-8", "replace")):
        return f"a value {attribute[0]}"
    cause = "the file is sensitive" if file.sensitive else "it could quote a secret"
    return f"the template failed; the reason is hidden, because {cause}"
