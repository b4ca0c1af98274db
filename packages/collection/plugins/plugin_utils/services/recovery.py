"""Brings a shared unit back that fails because a service has removed files."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace

from .components import File, Process, Service
from .failure import ServiceError
from .pending import record_triggers
from .run import Run
from .settle import settle
from .units import UnitError, apply_process, reload_systemd
from .validation import keep_previous


def find_endangered(run: Run, service: Service, obsolete: list[File]) -> list[Process]:
    """Returns the running shared units that have to pick up the removal of these files."""
    if not obsolete or not run.settings.manages_units or run.modules.is_check:
        return []
    return [
        process
        for process in service.processes
        if process.is_shared
        and run.host.units[process.unit].is_up
        and any(
            trigger in obsolete or not service.is_present
            for trigger in process.restart_on + process.reload_on
        )
    ]


@contextmanager
def recovering(run: Run, service: Service, endangered: list[Process]) -> Iterator[None]:
    """The body handles the units. If any is endangered, the host must have the previous files."""
    if not endangered:
        yield
        return
    try:
        yield
    except ServiceError as error:
        if isinstance(error, UnitError) and error.process in endangered:
            raise ServiceError(f"{error}\n{recover(run, service, endangered)}") from None
        keep_previous(run, "discard")
        raise
    keep_previous(run, "discard")


def recover(run: Run, service: Service, endangered: list[Process]) -> str:
    """Returns how it went."""
    units = " and ".join(process.unit for process in endangered)
    run.unsettled.clear()
    try:
        # Other units may have started without the files.
        run.inspect([service])
        record_triggers(run, [service])
        keep_previous(run, "restore")
    except ServiceError as error:
        return f"{error}; the next run tries again"
    try:
        run.inspect([service])
        reload_systemd(run, service)
        for process in endangered:
            apply_process(run, service, replace(process, may_start=True))
        settle(run, service)
    except ServiceError as error:
        return f"The previous files are back, but that did not help: {error}"
    return f"The previous files are back, and running with them again: {units}."
