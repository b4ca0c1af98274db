"""Renders the templates of a host's services and checks the host. Returns what is to be run."""

from __future__ import annotations

from ..plugin_utils.services.action import ServicesAction
from ..plugin_utils.services.definitions import read_services
from ..plugin_utils.services.modules import Result
from ..plugin_utils.services.rendered import save_rendered
from ..plugin_utils.services.run import Run
from ..plugin_utils.services.steps import plan_services


class ActionModule(ServicesAction):
    def perform(self, run: Run) -> Result:
        services = read_services(run.modules.variables, run.settings)
        plan_services(run, services)
        return {
            "services": [service.name for service in services],
            "rendered": save_rendered(run, services),
        }
