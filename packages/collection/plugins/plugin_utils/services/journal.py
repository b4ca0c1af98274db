"""What the journal says about a unit that failed."""

from __future__ import annotations

from dataclasses import replace

from .definitions import read_services
from .failure import ServiceError
from .run import Run

LINES = 15


def read_journal(run: Run, unit: str) -> str:
    command = f"`journalctl -u {unit}`"
    if may_log_secrets(run, unit):
        return f"See {command}; it is not shown here, because it could quote a sensitive file."
    argv = ["journalctl", f"--unit={unit}", f"--lines={LINES}", "--no-pager", "--quiet"]
    lines = run.modules.attempt("ansible.legacy.command", {"argv": argv}).get("stdout")
    return f"The last lines of {command}:\n{lines}" if lines else f"See {command}."


def may_log_secrets(run: Run, unit: str) -> bool:
    """A shared unit reads the files of every service that names it, selected or not."""
    try:
        return any(
            run.has_secrets(service)
            for service in read_services(run.modules.variables, replace(run.settings, only=[]))
            if any(process.unit == unit for process in service.processes)
        )
    except ServiceError:
        return True
