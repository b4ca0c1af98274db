"""With `--check`, puts units into the state that the real run would find at a service's turn."""

from __future__ import annotations

from dataclasses import replace

from ...module_utils.unit_file import list_settings
from .components import UNIT_FOLDERS, File, Process, Service
from .reload_support import (
    has_unit_file,
    list_unit_file_paths,
    order_sources,
    select_unit_files,
    will_reload,
)
from .run import Run
from .units import is_scheduled

TRUE = ("1", "yes", "y", "true", "t", "on")


def inspect_as_due(run: Run, service: Service, earlier: list[Service]) -> None:
    """Inspects the host for a service whose turn has come."""
    if not (run.modules.is_check and run.settings.manages_units):
        run.inspect([service])
        return
    units = {process.unit for process in service.processes}
    related = [each for each in earlier if any(other.unit in units for other in each.processes)]
    run.inspect([*related, service])
    for each in related:
        assume_files(run, each)
        for process in each.processes:
            assume_applied(run, each, process)
    assume_files(run, service)


def assume_files(run: Run, service: Service) -> None:
    """Does what systemd would, once it has read the new unit files and drop-ins of the service."""
    for unit in (process.unit for process in service.processes):
        files = select_unit_files(unit, service.present_files)
        state = run.host.units[unit]
        is_current = all(run.host.has_content(file, run.render(file).data) for file in files)
        if is_current and not state.is_stale:
            continue
        settings = read_planned(run, unit, files)
        if has_unit_file(unit, files):
            state = replace(state, type="", remains=False, triggers=[])
        latest = {(section, key): value for section, key, value in settings}
        remains = latest.get(("[Service]", "RemainAfterExit"))
        run.host.units[unit] = replace(
            state,
            type=latest.get(("[Service]", "Type"), state.type),
            remains=state.remains if remains is None else remains.lower() in TRUE,
            triggers=find_triggered(unit, settings, state.triggers),
        )


def read_planned(run: Run, unit: str, files: list[File]) -> list[tuple[str, str, str]]:
    texts = {file.path: run.render(file).data.decode("utf-8", "replace") for file in files}
    paths = order_sources(list(texts), list_unit_file_paths(unit))
    return [setting for path in paths for setting in list_settings(texts[path])]


def find_triggered(unit: str, settings: list[tuple[str, str, str]], loaded: list[str]) -> list[str]:
    """systemd takes the first `Unit` of a timer, but the last `Service` of a socket."""

    def read(section: str, key: str) -> list[str]:
        return [each[2] for each in settings if each[:2] == (section, key)]

    stem, _, kind = unit.rpartition(".")
    if kind == "service" or any(value.lower() in TRUE for value in read("[Socket]", "Accept")[-1:]):
        return []
    named = read("[Timer]", "Unit")[:1] or read("[Socket]", "Service")[-1:]
    prefix, _, instance = stem.partition("@")
    names = [
        each.replace("%N", stem).replace("%p", prefix).replace("%i", instance) for each in named
    ]
    return names or loaded or [f"{stem}.service"]


def assume_applied(run: Run, service: Service, process: Process) -> None:
    unit = process.unit
    state = run.host.units[unit]
    if state.load_state == "not-found" and process.may_start:
        # Whether a package's unit can reload is not known. If it has to and cannot, the run fails.
        can_reload = not has_unit_file(unit, service.files) or will_reload(run, unit, service.files)
        settings = {UNIT_FOLDERS[0] + unit: {"ExecReload": can_reload}}
        state = replace(state, load_state="loaded", can_reload=can_reload, reload_settings=settings)
    else:
        state = replace(state, can_reload=will_reload(run, unit, service.files))
    if process.enabled is not None:
        state = replace(state, enablement="enabled" if process.enabled else "disabled")
    if not is_scheduled(run, service, process):
        if not process.is_running:
            state = replace(state, active_state="inactive")
        elif process.may_start and not state.is_job:
            state = replace(state, active_state="active")
    run.host.units[unit] = replace(state, is_stale=False)
