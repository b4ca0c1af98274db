"""Waits for `services_settle`, to catch a daemon that dies soon after its start."""

from __future__ import annotations

from .components import Service
from .failure import ServiceError
from .pending import delete_record
from .run import Run
from .units import UnitError, check_state


def settle(run: Run, service: Service) -> None:
    """Waits once for all daemons of the service. One that fails keeps its restart pending."""
    starts = list(run.unsettled.values())
    if not starts:
        return
    run.unsettled.clear()
    seconds = f"{run.settings.settle:g}"
    # On the host, so that the connection stays open even if the daemon is the ssh server.
    run.modules.run("ansible.legacy.command", {"argv": ["sleep", seconds]})
    run.inspect([service])
    errors = []
    for start in starts:
        try:
            check_state(start.process, start.verb, start.state, run.host.units[start.process.unit])
        except ServiceError as error:
            errors.append((start.process, f"{error}, within the {seconds} s of `services_settle`"))
        else:
            delete_record(run, start.process.record)
    if errors:
        # Files are put back only for a shared unit, so its failure must not be hidden by another.
        raise UnitError(run, *max(errors, key=lambda each: each[0].is_shared))
    run.report.append(f"wait {seconds} s for {' and '.join(each.process.unit for each in starts)}")
