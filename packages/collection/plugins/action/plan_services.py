"""Renders the templates of a host's services and checks the host. Returns the services' names."""

from __future__ import annotations

from ..plugin_utils.services.action import ServicesAction
from ..plugin_utils.services.components import Service
from ..plugin_utils.services.modules import Result
from ..plugin_utils.services.run import Run
from ..plugin_utils.services.steps import plan_services


class ActionModule(ServicesAction):
    def perform(self, run: Run, services: list[Service]) -> Result:
        plan_services(run, services)
        return {"services": [service.name for service in services]}
