"""Runs Ansible's modules and actions on the host, from within one task."""

from __future__ import annotations

import copy
import re
import tempfile
from collections.abc import Mapping
from typing import Any

from ansible import constants
from ansible.errors import AnsibleConnectionFailure, AnsibleError
from ansible.plugins.action import ActionBase
from ansible.plugins.loader import action_loader

from .failure import ServiceError

Result = dict[str, Any]


class Modules:
    def __init__(self, action: ActionBase, variables: dict[str, Any]) -> None:
        self.action = action
        self.variables = variables
        self.is_check = bool(action._task.check_mode)
        self.wants_diff = bool(action._task.diff)
        self.uses_ssh = bool(re.search("ssh|paramiko", action._connection.transport))
        self.passed_on: Result = {}
        """What the task must return: warnings, and the interpreter that Ansible discovered."""

    @property
    def play(self) -> Any:
        return find_play(self.action._task)

    def run(self, module: str, arguments: dict[str, object]) -> Result:
        return require_success(self.attempt(module, arguments))

    def attempt(self, module: str, arguments: dict[str, object]) -> Result:
        """Returns the result even if the module failed."""
        return self.pass_on(
            self.action._execute_module(module, module_args=arguments, task_vars=self.variables)
        )

    def attempt_copy(self, data: bytes, arguments: Mapping[str, object], *, diff: bool) -> Result:
        """Leaves no copy of the data in a temporary folder, even if the module fails."""
        with tempfile.NamedTemporaryFile(dir=constants.DEFAULT_LOCAL_TMP) as source:
            source.write(data)
            source.flush()
            arguments = {**arguments, "src": source.name, "decrypt": False}
            action = self.load_action("copy", arguments, check=self.is_check, diff=diff)
            try:
                result = self.pass_on(action.run(task_vars=self.variables))
            except AnsibleConnectionFailure:
                raise
            except AnsibleError as error:
                result = {"failed": True, "msg": str(error)}
            action.cleanup()
            return result

    def load_action(
        self, name: str, arguments: Mapping[str, object], *, check: bool, diff: bool = False
    ) -> Any:
        task = self.action._task.copy()
        task.args = dict(arguments)
        # Older cores read the modes from the play context, newer ones from the task.
        context = copy.copy(self.action._play_context)
        task.check_mode = context.check_mode = check
        task.diff = context.diff = diff
        return action_loader.get(
            f"ansible.builtin.{name}",
            task=task,
            connection=self.action._connection,
            play_context=context,
            loader=self.action._loader,
            templar=self.action._templar,
            shared_loader_obj=self.action._shared_loader_obj,
        )

    def pass_on(self, result: Result) -> Result:
        if result.get("ansible_facts"):
            self.passed_on.setdefault("ansible_facts", {}).update(result["ansible_facts"])
        if result.get("warnings"):
            self.passed_on.setdefault("warnings", []).extend(result["warnings"])
        return result


def find_play(task: Any) -> Any:
    parent = task._parent
    while not hasattr(parent, "_play"):
        parent = parent._parent
    return parent._play


def require_success(result: Result) -> Result:
    if result.get("failed"):
        raise ServiceError(describe_failure(result))
    return result


def describe_failure(result: Result) -> str:
    message = " ".join([str(result.get("msg") or ""), *list_causes(result)])
    parts = [message, *result.get("failures", []), result.get("module_stderr")]
    return "\n".join(str(part).strip() for part in parts if part)


def list_causes(result: Result) -> list[str]:
    """From core 2.19, the message of a module omits the exceptions that led to it."""
    causes = []
    event = getattr(result.get("exception"), "event", None)
    while event is not None:
        if event.msg not in str(result.get("msg")):
            causes.append(str(event.msg))
        event = event.chain and event.chain.event
    return causes
