"""Starts, stops, restarts, reloads and enables units, with the modules `systemd` and `command`."""

from __future__ import annotations

import re

from .components import Process, Service
from .failure import ServiceError
from .host import name_systemd_record
from .modules import describe_failure
from .pending import delete_record, find_changed, list_systemd_files
from .reload_support import will_reload
from .run import Run

SECONDS = {"h": 3600, "m": 60, "s": 1, "ms": 1e-3, "ns": 1e-9}
MICROSECOND = 1e-6
EXIT_TIMED_OUT = 124

# States of `systemctl is-enabled` that neither `enable` nor `disable` changes.
FIXED_ENABLEMENT = ("static", "indirect", "alias", "generated", "transient")


def reload_systemd(run: Run, service: Service) -> None:
    """Reloads once for all unit files and drop-ins of the service."""
    record = name_systemd_record(service)
    is_stale = any(run.host.units[process.unit].is_stale for process in service.processes)
    if is_stale or find_changed(run, record, list_systemd_files(service)):
        if not run.modules.is_check:
            run.modules.run("ansible.legacy.systemd", {"daemon_reload": True})
            run.inspect([service])
        run.report_change("reload systemd")
    delete_record(run, record)


def report_skipped_units(run: Run, service: Service) -> None:
    for process in service.processes:
        run.report.append(f"skipped: unit {process.unit} (units are not managed)")
        change = find_change(run, process)
        if change is not None:
            run.report.append(f"{process.unit}: {change[0]}{change[1]}")


def apply_process(run: Run, service: Service, process: Process) -> None:
    if process.enabled:
        set_enabled(run, process)
    action = choose_action(run, service, process)
    if action is not None:
        verb, reason = action
        if not run.modules.is_check:
            control_unit(run, process, verb)
            run.inspect([service])
            check_alive(run, process, verb)
        run.report_change(f"{process.unit}: {verb}{reason}")
    if process.enabled is False:
        set_enabled(run, process)
    delete_record(run, process.unit)


def set_enabled(run: Run, process: Process) -> None:
    enablement = run.host.units[process.unit].enablement
    if enablement in FIXED_ENABLEMENT or (enablement == "enabled") == process.enabled:
        return
    if not run.modules.is_check:
        arguments: dict[str, object] = {"name": process.unit, "enabled": process.enabled}
        run.modules.run("ansible.legacy.systemd", arguments)
    run.report_change(f"{process.unit}: {'enable' if process.enabled else 'disable'}")


def find_change(run: Run, process: Process) -> tuple[str, str] | None:
    """Returns what a running unit needs because of its triggers, and the reason."""
    for verb, triggers in (("restart", process.restart_on), ("reload", process.reload_on)):
        changed = find_changed(run, process.unit, triggers) if process.is_running else []
        if changed:
            return verb, f", because {' and '.join(each.component for each in changed)} changed"
    return None


def choose_action(run: Run, service: Service, process: Process) -> tuple[str, str] | None:
    """Returns a verb of systemctl, and the reason for it."""
    state = run.host.units[process.unit].active_state
    is_down = state in ("inactive", "failed")
    if not process.is_running:
        return None if is_down else ("stop", "")
    if is_down:
        return "start", ""
    is_up = state in ("active", "reloading", "refreshing")
    change = find_change(run, process)
    if change is None:
        return None if is_up else ("start", "")
    verb, reason = change
    if verb == "reload" and not (is_up and will_reload(run, process.unit, service.files)):
        return "restart", reason
    return change


def control_unit(run: Run, process: Process, verb: str) -> None:
    """The time is measured on the host, around systemctl alone."""
    unit = process.unit
    if run.host.units[unit].active_state == "failed":
        # After repeated failures, systemd refuses to start a unit for a while.
        run.modules.attempt("ansible.legacy.command", {"argv": ["systemctl", "reset-failed", unit]})
    argv = ["timeout", f"{count_seconds(process.timeout):.9f}", "systemctl", verb, unit]
    result = run.modules.attempt("ansible.legacy.command", {"argv": argv})
    if result.get("rc") == EXIT_TIMED_OUT:
        raise ServiceError(
            f"{unit} did not {verb} within {process.timeout}; "
            f"see `journalctl -u {unit}`, or raise `timeout`"
        )
    if result.get("rc") != 0:
        raise ServiceError(
            f"cannot {verb} {unit}: {result.get('stderr') or describe_failure(result)}"
        )


def check_alive(run: Run, process: Process, verb: str) -> None:
    """systemctl reports success for a simple unit even if its program exits at once."""
    state = run.host.units[process.unit]
    has_failed = state.active_state == "failed" or state.sub_state.startswith("auto-restart")
    if process.is_running and has_failed:
        raise ServiceError(
            f"{process.unit} failed after its {verb}; see `journalctl -u {process.unit}`"
        )


def count_seconds(duration: str) -> float:
    """Converts a duration that the inventory has checked, such as `1m30s`."""
    parts = re.findall(r"([\d.]+)([^\d.]+)", duration)
    return sum(float(number) * SECONDS.get(unit, MICROSECOND) for number, unit in parts)
