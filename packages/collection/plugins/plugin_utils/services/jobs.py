"""Remembers on the host which one-shot units have succeeded.

systemd forgets that as soon as it unloads the inactive unit, and at the latest with a reboot.
"""

from __future__ import annotations

from .components import Process
from .host import SUCCESS_FOLDER, Record
from .run import Run


def has_succeeded(run: Run, process: Process) -> bool:
    state = run.host.units[process.unit]
    is_recorded = bool(run.host.successes[process.record])
    return is_recorded and state.is_job and state.active_state != "failed"


def record_success(run: Run, process: Process, *, is_success: bool) -> None:
    record: Record = {"result": "success"} if is_success else {}
    if record != run.host.successes[process.record] and not run.modules.is_check:
        arguments: dict[str, object] = {
            "folder": run.settings.root + SUCCESS_FOLDER,
            "records": {process.record: record},
        }
        run.modules.run("inventory_script.core.write_records", arguments)
        run.host.successes[process.record] = record
