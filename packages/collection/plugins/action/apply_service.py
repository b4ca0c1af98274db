"""Installs or removes one service."""

from __future__ import annotations

from typing import Any, ClassVar

from ..plugin_utils.services.action import ServicesAction
from ..plugin_utils.services.definitions import read_services
from ..plugin_utils.services.modules import Result
from ..plugin_utils.services.rendered import load_rendered
from ..plugin_utils.services.run import Run
from ..plugin_utils.services.steps import install_service, remove_service


class ActionModule(ServicesAction):
    OPTIONS: ClassVar[dict[str, Any]] = {"service": {"type": "str", "required": True}}

    def perform(self, run: Run) -> Result:
        services = read_services(run.modules.variables, run.settings)
        index = [service.name for service in services].index(str(self._task.args["service"]))
        service = services[index]
        plan = run.modules.variables.get("services_plan", {})
        run.contents.update(load_rendered(plan.get("rendered", {})))
        if service.is_present:
            install_service(run, service, services[:index])
        else:
            remove_service(run, service, services)
        return {}
