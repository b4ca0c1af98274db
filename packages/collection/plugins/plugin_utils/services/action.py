"""What the actions of the role have in common."""

from __future__ import annotations

from typing import Any, ClassVar

from ansible.plugins.action import ActionBase

from .failure import ServiceError
from .modules import Modules, Result
from .run import Run
from .settings import SETTINGS_SPEC, read_settings


class ServicesAction(ActionBase):
    OPTIONS: ClassVar[dict[str, Any]] = {}

    def perform(self, run: Run) -> Result:
        raise NotImplementedError

    def run(self, tmp: None = None, task_vars: dict[str, Any] | None = None) -> Result:
        super().run(tmp, task_vars)
        variables = task_vars or {}
        _, arguments = self.validate_argument_spec({"settings": SETTINGS_SPEC, **self.OPTIONS})
        run = None
        try:
            run = Run(Modules(self, variables), read_settings(arguments["settings"]))
            result = self.perform(run)
        except ServiceError as error:
            result = {"failed": True, "msg": str(error)}
        return {**(run.summarise() if run else {}), **result}
