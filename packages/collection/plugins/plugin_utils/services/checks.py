"""Finds what would make a run fail, before it changes the host."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from .components import File, Process, Service
from .failure import ServiceError
from .packages import find_missing, select_packages
from .reload_support import has_unit_file, will_reload
from .run import Run


@dataclass(frozen=True)
class Fault:
    component: str
    message: str
    awaits_package: bool = False
    """Whether a package that is not installed yet may fix it."""


def render_all(run: Run, services: list[Service]) -> None:
    """Fails with the errors of all templates."""
    errors = []
    for service in services:
        for file in service.files if service.is_present else []:
            try:
                run.render(file)
            except ServiceError as error:
                errors.append(f"{service.name}, {file.component}: {error}")
    if errors:
        raise ServiceError("\n".join(errors))


def check_services(
    run: Run, services: list[Service], installed: Service | None = None
) -> list[str]:
    """Fails with all certain faults, and returns those that a package may still fix.

    The packages of `installed` have had their turn.
    """
    errors: list[str] = []
    postponed: list[str] = []
    planned: list[File] = []
    after_packages = False
    for service in services:
        installs = service.is_present and service != installed and bool(find_missing(run, service))
        after_packages = after_packages or installs
        faults = list(check_paths(run, service))
        if service.is_present:
            planned += [file for file in service.files if file.is_for_systemd]
            faults += check_manager(run, service)
            faults += check_accounts(run, service, after_packages)
            for process in service.processes if run.settings.manages_units else []:
                is_new = run.host.units[process.unit].load_state == "not-found"
                faults += check_unit(run, process, planned, installs or (is_new and after_packages))
        for fault in faults:
            line = f"{service.name}, {fault.component}: {fault.message}"
            (postponed if fault.awaits_package else errors).append(line)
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
        elif kind == "blocked" and service.is_present:
            yield Fault(file.component, f"a file is in place of a folder above {file.path}")


def check_manager(run: Run, service: Service) -> Iterator[Fault]:
    if run.settings.package_manager != "auto" or select_packages(run, service)[1]:
        return
    for package in service.packages:
        yield Fault(
            package.component,
            f"the host has no {package.manager} to install the {package.type} package "
            f"`{package.name}`; add a package for its own package manager to the service",
        )


def check_accounts(run: Run, service: Service, awaits_package: bool) -> Iterator[Fault]:
    for file in service.files:
        if file.owner and run.host.users[file.owner] is None:
            yield Fault(file.component, f"the user `{file.owner}` does not exist", awaits_package)
        if file.group and run.host.groups[file.group] is None:
            yield Fault(file.component, f"the group `{file.group}` does not exist", awaits_package)


def check_unit(
    run: Run, process: Process, planned: list[File], awaits_package: bool
) -> Iterator[Fault]:
    unit = process.unit
    load_state = run.host.units[unit].load_state
    is_planned = has_unit_file(unit, planned)
    if not (process.is_running or process.enabled):
        return
    if load_state == "masked" and not is_planned:
        yield Fault(process.component, f"{unit} is masked; run `systemctl unmask {unit}`")
    elif load_state == "not-found" and not is_planned:
        yield Fault(process.component, f"the unit {unit} does not exist", awaits_package)
    elif needs_reload(run, process) and not will_reload(run, unit, planned):
        yield Fault(
            process.component,
            f"{unit} cannot reload; give it an `ExecReload`, or use `restart_on`",
            awaits_package and not is_planned,
        )


def needs_reload(run: Run, process: Process) -> bool:
    return process.is_running and bool(process.reload_on) and not run.settings.restart_if_no_reload
