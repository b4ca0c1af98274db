"""The order of the steps: planning for a host, and installing or removing one service."""

from __future__ import annotations

from .checks import check_services, render_all
from .components import Package, Service
from .files import find_outdated, remove_files, write_files
from .packages import find_missing, install_packages, remove_packages, report_skipped_packages
from .pending import delete_record, record_triggers
from .run import Run
from .units import apply_process, find_change, reload_systemd, report_skipped_units


def plan_services(run: Run, services: list[Service]) -> None:
    render_all(run, services)
    if not services:
        return
    run.inspect(services)
    postponed = check_services(run, services)
    run.report += [f"to be checked after the packages: {line}" for line in postponed]
    if any(find_missing(run, service) for service in services if service.is_present):
        # The packages of one service can upgrade those of another, as their dependencies.
        record_triggers(run, services)


def install_service(
    run: Run, service: Service, earlier: list[Service], later: list[Service]
) -> None:
    render_all(run, [service])
    run.inspect([service])
    report_skipped_packages(run, service)
    checked = [service]
    if find_missing(run, service):
        exposed = [each for each in earlier if restarts_on_packages(run, each)]
        if exposed:
            run.inspect([*exposed, service])
        record_triggers(run, [*exposed, service])
        install_packages(run, service)
        if not run.modules.is_check:
            for each in exposed:
                handle_upgrades(run, each)
            checked += later
            run.inspect(checked)
    if not run.modules.is_check:
        check_services(run, checked, installed=service)
    outdated = find_outdated(run, service)
    if outdated:
        record_triggers(run, [service])
        write_files(run, outdated)
    if not run.settings.manages_units:
        report_skipped_units(run, service)
        return
    reload_systemd(run, service)
    for process in service.processes:
        apply_process(run, service, process)


def restarts_on_packages(run: Run, service: Service) -> bool:
    return run.settings.manages_units and any(
        isinstance(trigger, Package)
        for process in service.processes
        if process.is_running
        for trigger in process.restart_on + process.reload_on
    )


def handle_upgrades(run: Run, service: Service) -> None:
    """The packages of a later service may have upgraded those of this one, as dependencies."""
    run.inspect([service])
    reload_systemd(run, service)
    for process in service.processes:
        if find_change(run, process) is None:
            delete_record(run, process.unit)
        else:
            apply_process(run, service, process)


def remove_service(run: Run, service: Service) -> None:
    """Nothing is removed while a unit that may need it still runs."""
    run.inspect([service])
    report_skipped_packages(run, service)
    if run.settings.manages_units:
        for process in reversed(service.processes):
            apply_process(run, service, process)
    else:
        report_skipped_units(run, service)
    existing = [file for file in service.files if run.host.files[file.path].exists]
    if existing:
        record_triggers(run, [service])
        remove_files(run, existing)
    if run.settings.manages_units:
        reload_systemd(run, service)
    remove_packages(run, service)
