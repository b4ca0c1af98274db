"""Checks the roles, task files and batches of all hosts of the play."""

from __future__ import annotations

from ..plugin_utils.services.action import ServicesAction
from ..plugin_utils.services.modules import Result
from ..plugin_utils.services.rollout import check_rollout
from ..plugin_utils.services.run import Run


class ActionModule(ServicesAction):
    _requires_connection = False

    def perform(self, run: Run) -> Result:
        return check_rollout(run)
