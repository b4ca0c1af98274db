"""Makes the content of files, with Ansible's `template` action, without sending it to the host."""

from __future__ import annotations

import os
import re
import tempfile
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from types import SimpleNamespace
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError

from ..secret_source import SECRET_ERROR, VAULT_HEADER, SourceError, open_vault
from .components import File
from .failure import ServiceError
from .git_crypt import is_of_git_crypt
from .modules import Modules
from .secret_reads import watch_secrets

UNDEFINED_VARIABLE = re.compile(r"'\w+' is undefined")
MISSING_ATTRIBUTE = re.compile(r"has no attribute '(\w+)'")

# What an inline template gets as its `template_path`.
INLINE_PATH = "inline"


@dataclass(frozen=True)
class Content:
    data: bytes
    is_secret: bool
    """Whether the file is sensitive, or a secret was read to make it."""


def render(modules: Modules, file: File) -> Content:
    with watch_secrets(modules.action._loader, modules.variables) as has_read_secret:
        if file.copy_file is not None:
            data = read_copy(modules, file.copy_file)
        else:
            data = render_text(modules, file, has_read_secret).encode("utf-8", "surrogateescape")
        return Content(data, file.sensitive or is_protected(file) or has_read_secret())


def is_protected(file: File) -> bool:
    """Whether git-crypt protects text that Ansible's loader does not read from its own file."""
    written_in = file.copy_file if file.template_text is None else file.declared_in
    return written_in is not None and is_of_git_crypt(written_in)


def read_copy(modules: Modules, path: str) -> bytes:
    """Like the module `copy`, decrypts a file of Ansible Vault."""
    try:
        data = Path(path).read_bytes()
        if data.startswith(VAULT_HEADER):
            return open_vault(data, modules.action._loader._vault.decrypt)
    except OSError as error:
        raise ServiceError(f"cannot read {path}: {error.strerror}") from None
    except SourceError as error:
        raise ServiceError(f"cannot read {path}: {error}") from None
    return data


def render_text(modules: Modules, file: File, has_read_secret: Callable[[], bool]) -> str:
    if file.is_literal:
        return str(file.template_text)
    if file.template_file is not None:
        require_text(file.template_file)
        return render_path(modules, file, file.template_file, has_read_secret)
    with tempfile.TemporaryDirectory(dir=constants.DEFAULT_LOCAL_TMP) as folder:
        path = Path(folder, INLINE_PATH)
        path.write_bytes(str(file.template_text).encode())
        # Neither the time nor the path of this file may make the result differ between runs.
        os.utime(path, (0, 0))
        text = render_path(modules, file, str(path), has_read_secret)
        return text.replace(str(path), INLINE_PATH).replace(folder, "")


def require_text(path: str) -> None:
    """Jinja rewrites line ends, which would damage a binary file."""
    if not os.path.isfile(path):
        raise ServiceError(f"the template {path} does not exist")
    data = Path(path).read_bytes()
    is_utf8 = data.decode("utf-8", "replace").encode() == data
    if b"\r" in data and (b"\0" in data or not is_utf8):
        raise ServiceError(f"the template {path} is binary; write `copy` in place of `template`")


def render_path(
    modules: Modules, file: File, path: str, has_read_secret: Callable[[], bool]
) -> str:
    arguments = {"src": file.template_file or INLINE_PATH, "dest": file.path}
    action = modules.load_action("template", arguments, check=True)
    action._find_needle = lambda _folder, _name: path
    # The action passes its result to the action `copy`, which it gets from this loader.
    action._shared_loader_obj = SimpleNamespace(action_loader=SimpleNamespace(get=CopyReceiver))
    action.TRANSFERS_FILES = False
    variables = {**modules.variables, "ansible_search_path": list_search_folders(modules, file)}
    # Older cores give lookups the variables of this templar, not those that the action gets.
    templar = action._templar
    original, templar.available_variables = templar.available_variables, variables
    try:
        result = action.run(task_vars=variables)
    except AnsibleError as error:
        result = {"msg": str(error)}
    finally:
        templar.available_variables = original
    if "rendered" not in result:
        raise ServiceError(describe_error(str(result.get("msg")), file, path, has_read_secret()))
    return keep_final_newline(str(result["rendered"]), Path(path).read_bytes())


def list_search_folders(modules: Modules, file: File) -> list[str]:
    """Where includes and lookups find relative names.

    Most definitions do not name their declaring file, which is then above their template files.
    """
    inventory = modules.variables.get("inventory_dir")
    folders = [
        *modules.variables.get("ansible_search_path", []),
        modules.action._loader.get_basedir(),
    ]
    for folder in Path(file.template_file).parents if file.template_file else []:
        folders.append(str(folder))
        if not inventory or Path(inventory).is_relative_to(folder):
            break
    folders += [os.path.dirname(file.declared_in)] if file.declared_in else []
    return list(dict.fromkeys([*folders, inventory] if inventory else folders))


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
    if not (file.sensitive or is_protected(file) or has_read_secret):
        return message.replace(path, file.template_file or "the inline template")
    undefined = UNDEFINED_VARIABLE.search(message)
    if undefined:
        return undefined[0]
    attribute = MISSING_ATTRIBUTE.search(message)
    if attribute and attribute[1] in re.findall(r"\w+", Path(path).read_text("utf-8", "replace")):
        return f"a value {attribute[0]}"
    cause = "the file is sensitive" if file.sensitive else "it could quote a secret"
    return f"the template failed; the reason is hidden, because {cause}"
