"""Finds what would make a run fail, before it changes the host."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator
from dataclasses import dataclass

from .components import File, Process, Service
from .definitions import list_definitions
from .failure import ServiceError
from .files import is_mask
from .packages import find_missing, select_packages
from .reload_support import has_unit_file, select_unit_files, will_reload
from .run import Run
from .units import describe_enablement

USUAL_SSH_UNITS = ["ssh.service", "sshd.service"]


@dataclass(frozen=True)
class Fault:
    component: str
    message: str
    may_pass_later: bool = False
    """Whether a package that is not installed yet, or a task that has not run, may fix it."""


def render_all(run: Run, services: list[Service]) -> None:
    """Fails with the errors of all templates."""
    errors = []
    for service in services:
        for file in service.present_files:
            try:
                run.render(file)
            except ServiceError as error:
                errors.append(f"{service.name}, {file.component}: {error}")
    if errors:
        raise ServiceError("\n".join(errors))


def check_services(run: Run, services: list[Service], *, is_due: bool = False) -> list[str]:
    """Fails with all certain faults, and returns those that a package or a task may still fix.

    With `is_due`, the packages and the earlier tasks of the services have had their turn.
    """
    errors: list[str] = []
    postponed: list[str] = []
    planned: list[File] = []
    after_packages = after_tasks = False
    for service in services:
        is_ahead = service.is_present and not is_due
        runs_tasks = is_ahead and not run.settings.root
        installs = is_ahead and bool(find_missing(run, service))
        after_packages = after_packages or installs
        after_tasks = after_tasks or (runs_tasks and service.tasks.has_earlier)
        faults = [*check_paths(run, service), *check_connection(run, service)]
        if service.is_present:
            planned += [file for file in service.files if file.is_for_systemd]
            faults += [*check_manager(run, service), *check_secrets(run, service)]
            faults += check_accounts(run, service, after_packages or after_tasks)
            for process in service.processes if run.settings.manages_units else []:
                is_new = run.host.units[process.unit].load_state == "not-found"
                may_change = installs or after_tasks or (is_new and after_packages)
                faults += check_unit(run, process, planned, may_change)
        else:
            faults += check_sharers(run, service)
        for fault in faults:
            line = f"{service.name}, {fault.component}: {fault.message}"
            if fault.may_pass_later:
                postponed.append(f"after the {'tasks' if after_tasks else 'packages'}: {line}")
            else:
                errors.append(line)
        after_tasks = after_tasks or (runs_tasks and service.tasks.post_tasks is not None)
    if errors:
        raise ServiceError("\n".join(errors))
    return postponed


def check_paths(run: Run, service: Service) -> Iterator[Fault]:
    for file in service.files:
        kind = run.host.files[file.path].kind
        if kind == "folder":
            yield Fault(file.component, f"{file.path} is a folder")
        elif kind == "variable":
            yield Fault(file.component, f"Ansible would expand the variable in {file.path}")
        elif kind == "blocked" and not file.is_absent:
            yield Fault(file.component, f"a file is in place of a folder above {file.path}")
        elif is_mask(run, file) and not file.is_absent:
            name = posixpath.basename(file.path)
            fix = (
                f"remove {file.path}"
                if name.endswith(".conf")
                else f"run `systemctl unmask {name}`"
            )
            yield Fault(file.component, f"{name} is masked; {fix}")


def check_secrets(run: Run, service: Service) -> Iterator[Fault]:
    """A guessed mode could lock out the program that reads the file. A file keeps its own mode."""
    for file in service.present_files:
        if not (file.mode or run.host.files[file.path].is_private) and run.render(file).is_secret:
            yield Fault(
                file.component,
                f"{file.path} is made from a secret, and every user of the host could read it; "
                "set its `mode`, or add `sensitive: true`, which gives it the mode 0600",
            )


def check_connection(run: Run, service: Service) -> Iterator[Fault]:
    """Without a known server, as after its restart, the usual names are protected."""
    servers = run.host.ssh_units or (USUAL_SSH_UNITS if run.modules.uses_ssh else [])
    for process in service.processes if run.settings.manages_units else []:
        state = run.host.units[process.unit]
        verb = find_shutdown(run, process)
        is_idle_socket = state.name.endswith(".socket") and state.is_down
        is_server = strip_unit(state.name) in map(strip_unit, servers) and not is_idle_socket
        if is_server and verb:
            yield Fault(
                process.component,
                f"refusing to {verb} {process.unit}, through which this play is connected; "
                "mark the process with `shared: true`",
            )


def check_sharers(run: Run, service: Service) -> Iterator[Fault]:
    """Every present service of the host counts, selected or not."""
    for process in service.processes if run.settings.manages_units else []:
        verb = find_shutdown(run, process)
        name = run.host.units[process.unit].name
        aliases = {name, *(unit for unit, state in run.host.units.items() if state.name == name)}
        sharers = [
            assignment["name"]
            for assignment, definition in list_definitions(run.modules.variables)
            if assignment["state"] == "present"
            and any(fields.get("unit") in aliases for fields in definition["processes"].values())
        ]
        if verb and sharers:
            yield Fault(
                process.component,
                f"refusing to {verb} {process.unit}, which is shared with {' and '.join(sharers)}; "
                f"make {' and '.join(sharers)} absent too, or keep {service.name}",
            )


def find_shutdown(run: Run, process: Process) -> str | None:
    """Returns `stop` or `disable` if the run would do that to the unit."""
    state = run.host.units[process.unit]
    if not process.is_running and not state.is_down:
        return "stop"
    return "disable" if process.enabled is False and state.enablement == "enabled" else None


def strip_unit(unit: str) -> str:
    """`ssh.socket` starts `ssh.service`, or instances of `ssh@.service`."""
    return unit.rpartition(".")[0].partition("@")[0]


def check_manager(run: Run, service: Service) -> Iterator[Fault]:
    if run.settings.package_manager != "auto" or select_packages(run, service)[1]:
        return
    for package in service.packages:
        yield Fault(
            package.component,
            f"the host has no {package.manager} to install the {package.type} package "
            f"`{package.name}`; add a package for its own package manager to the service",
        )


def check_accounts(run: Run, service: Service, may_change: bool) -> Iterator[Fault]:
    for file in service.present_files:
        if file.owner and run.host.users[file.owner] is None:
            yield Fault(file.component, f"the user `{file.owner}` does not exist", may_change)
        if file.group and run.host.groups[file.group] is None:
            yield Fault(file.component, f"the group `{file.group}` does not exist", may_change)


def check_unit(
    run: Run, process: Process, planned: list[File], may_change: bool
) -> Iterator[Fault]:
    unit = process.unit
    state = run.host.units[unit]
    is_planned = has_unit_file(unit, planned)
    if not (process.is_running or process.enabled) or (state.is_down and not process.may_start):
        return
    if state.enablement == "masked-runtime":
        yield Fault(process.component, f"{unit} is masked; run `systemctl unmask --runtime {unit}`")
    elif state.load_state == "masked" and not is_planned:
        yield Fault(process.component, f"{unit} is masked; run `systemctl unmask {unit}`")
    elif state.load_state == "not-found" and not is_planned:
        yield Fault(process.component, f"the unit {unit} does not exist", may_change)
    elif needs_reload(run, process) and not will_reload(run, unit, planned):
        yield Fault(
            process.component,
            f"{unit} cannot reload; give it an `ExecReload`, or use `restart_on`",
            may_change and not is_planned,
        )
    elif process.enabled and state.is_fixed and not select_unit_files(unit, planned):
        yield Fault(process.component, describe_enablement(process, state), may_change)


def needs_reload(run: Run, process: Process) -> bool:
    return process.is_running and bool(process.reload_on) and not run.settings.restart_if_no_reload
