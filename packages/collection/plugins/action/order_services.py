"""Returns the steps of the batch, and what the host runs in each."""

from __future__ import annotations

from ..plugin_utils.services.action import ServicesAction
from ..plugin_utils.services.batch import order_batch
from ..plugin_utils.services.modules import Result
from ..plugin_utils.services.run import Run


class ActionModule(ServicesAction):
    _requires_connection = False

    def perform(self, run: Run) -> Result:
        return order_batch(run)
