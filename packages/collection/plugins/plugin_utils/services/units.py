"""Starts, stops, restarts, reloads and enables units, with the modules `systemd` and `command`."""

from __future__ import annotations

import re
from dataclasses import replace

from .components import Process, Service, Trigger
from .failure import ServiceError
from .host import UnitState, name_systemd_record
from .jobs import has_succeeded, record_success
from .journal import read_journal
from .modules import describe_failure
from .pending import delete_record, find_changed, is_marked, list_systemd_files, mark_unsettled
from .reload_support import will_reload
from .run import Run, Start

SECONDS = {"h": 3600, "m": 60, "s": 1, "ms": 1e-3, "ns": 1e-9}
MICROSECOND = 1e-6
EXIT_TIMED_OUT = 124


class UnitError(ServiceError):
    """A unit did not do what it was told. The message ends with its journal."""

    def __init__(self, run: Run, process: Process, message: str) -> None:
        super().__init__(f"{message}\n{read_journal(run, process.unit)}")
        self.process = process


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
    if not (service.is_present and process.is_running):
        record_success(run, process, is_success=False)
    if run.host.units[process.unit].is_down and not process.may_start:
        if service.is_present:
            run.report.append(f"skipped: the shared unit {process.unit} is not running")
        delete_record(run, process.record)
        return
    if process.enabled:
        set_enabled(run, service, process)
    action = choose_action(run, service, process)
    if action is not None:
        verb, reason = action
        blocking = find_blocking(run, service, process) if verb != "stop" else []
        for other in blocking:
            perform(run, service, other, "stop", f", to {verb} {process.unit}")
        perform(run, service, process, verb, reason)
        for other in blocking:
            if other.is_running:
                perform(run, service, other, "start", "")
    if process.enabled is False:
        set_enabled(run, service, process)
    if process.unit not in run.unsettled:
        delete_record(run, process.record)


def find_blocking(run: Run, service: Service, process: Process) -> list[Process]:
    """systemd refuses to start a socket while the service that it activates is running."""
    activated = run.host.units[process.unit].triggers if process.unit.endswith(".socket") else []
    return [
        other
        for other in service.processes
        if other.unit in activated and not other.is_shared and run.host.units[other.unit].is_up
    ]


def is_scheduled(run: Run, service: Service, process: Process) -> bool:
    """Whether a timer of the service starts the unit. Until it is loaded, its name decides."""
    return any(
        process.unit
        in (run.host.units[timer.unit].triggers or [timer.unit.removesuffix("timer") + "service"])
        for timer in service.processes
        if timer.unit.endswith(".timer") and service.is_present
    )


def perform(run: Run, service: Service, process: Process, verb: str, reason: str) -> None:
    before = run.host.units[process.unit]
    if run.modules.is_check:
        active_state = "inactive" if verb == "stop" else "active"
        run.host.units[process.unit] = replace(before, active_state=active_state)
    else:
        must_settle = run.settings.settle > 0 and before.is_daemon and verb in ("start", "restart")
        if must_settle:
            mark_unsettled(run, process)
        record_success(run, process, is_success=False)
        after = change_state(run, service, process, verb)
        record_success(run, process, is_success=after.is_job and verb != "stop")
        if must_settle:
            run.unsettled[process.unit] = Start(process, verb, after)
        elif verb == "stop":
            run.unsettled.pop(process.unit, None)
    run.report_change(f"{process.unit}: {verb}{reason}")


def change_state(run: Run, service: Service, process: Process, verb: str) -> UnitState:
    lift_start_limit(run, service, process.unit, verb)
    before = run.host.units[process.unit]
    try:
        control_unit(run, process, verb)
        run.inspect([service])
        check_state(process, verb, before, run.host.units[process.unit])
    except ServiceError as error:
        raise UnitError(run, process, str(error)) from None
    return run.host.units[process.unit]


def lift_start_limit(run: Run, service: Service, unit: str, verb: str) -> None:
    """After repeated failures, systemd refuses to start a unit for a while.

    A unit that is between two automatic restarts can have used up its starts too, and so can one
    that the last of them has brought up. A restart would stop that one for good.
    """
    state = run.host.units[unit]
    has_restarted = verb in ("start", "restart") and state.restarts > 0
    if (state.is_up or state.active_state == "inactive") and not has_restarted:
        return
    run.modules.attempt("ansible.legacy.command", {"argv": ["systemctl", "reset-failed", unit]})
    # That also resets the count of restarts, by which `check_state` notices a crash.
    run.inspect([service])


def set_enabled(run: Run, service: Service, process: Process) -> None:
    state = run.host.units[process.unit]
    if (state.enablement == "enabled") == process.enabled:
        return
    if not run.modules.is_check:
        if not state.is_fixed:
            arguments: dict[str, object] = {"name": state.name, "enabled": process.enabled}
            run.modules.run("ansible.legacy.systemd", arguments)
            run.inspect([service])
            state = run.host.units[process.unit]
        if (state.enablement == "enabled") != process.enabled:
            raise ServiceError(describe_enablement(process, state))
    run.report_change(f"{process.unit}: {'enable' if process.enabled else 'disable'}")


def describe_enablement(process: Process, state: UnitState) -> str:
    fix = "give it an `[Install]` section, or " if state.enablement == "static" else ""
    return (
        f"cannot {'enable' if process.enabled else 'disable'} {process.unit}: "
        f"systemd reports it as `{state.enablement}`; {fix}remove `enabled`"
    )


def find_change(run: Run, process: Process) -> tuple[str, str] | None:
    """Returns what a running unit needs because of its triggers, and the reason."""
    if not process.is_running:
        return None

    def react(verb: str, triggers: list[Trigger]) -> tuple[str, str] | None:
        changed = " and ".join(
            each.component for each in find_changed(run, process.record, triggers)
        )
        return (verb, f", because {changed} changed") if changed else None

    restart = react("restart", process.restart_on)
    if not restart and is_marked(run, process.record) and process.unit not in run.unsettled:
        return "restart", ", because it did not settle in an earlier run"
    return restart or react("reload", process.reload_on)


def choose_action(run: Run, service: Service, process: Process) -> tuple[str, str] | None:
    """Returns a verb of systemctl, and the reason for it."""
    state = run.host.units[process.unit]
    is_up = state.is_up
    if is_scheduled(run, service, process) and not (is_up and process.is_running):
        return None
    if not process.is_running:
        return None if state.is_down else ("stop", "")
    change = find_change(run, process)
    if state.is_down and has_succeeded(run, process):
        return None if change is None else ("start", change[1])
    if state.is_down:
        return "start", ""
    if change is None:
        return None if is_up or not process.may_start else ("start", "")
    verb, reason = change
    if verb == "reload" and not (is_up and will_reload(run, process.unit, service.files)):
        return "restart", reason
    return change


def control_unit(run: Run, process: Process, verb: str) -> None:
    """The time is measured on the host, around systemctl alone."""
    unit = process.unit
    argv = ["timeout", f"{count_seconds(process.timeout):.9f}", "systemctl", verb, unit]
    result = run.modules.attempt("ansible.legacy.command", {"argv": argv})
    if result.get("rc") == EXIT_TIMED_OUT:
        raise ServiceError(
            f"{unit} did not {verb} within {process.timeout}; raise `timeout` if it needs longer"
        )
    if result.get("rc") != 0:
        raise ServiceError(
            f"cannot {verb} {unit}: {result.get('stderr') or describe_failure(result)}"
        )


def check_state(process: Process, verb: str, before: UnitState, state: UnitState) -> None:
    """systemctl reports success for a simple unit even if its program exits at once."""
    has_crashed = state.sub_state.startswith("auto-restart") or state.restarts > before.restarts
    if verb != "stop" and (has_crashed or state.active_state == "failed"):
        raise ServiceError(f"{process.unit} failed after its {verb}")
    if not (state.is_down if verb == "stop" else state.is_up or state.type == "oneshot"):
        raise ServiceError(f"{process.unit} is {state.active_state} after its {verb}")


def count_seconds(duration: str) -> float:
    """Converts a duration that the inventory has checked, such as `1m30s`."""
    parts = re.findall(r"([\d.]+)([^\d.]+)", duration)
    return sum(float(number) * SECONDS.get(unit, MICROSECOND) for number, unit in parts)
