"""The order of the steps: planning for a host, and installing or removing one service."""

from __future__ import annotations

from contextlib import nullcontext

from .checks import check_services, render_all
from .claims import claim_files, confirm_claims
from .components import Service
from .files import find_outdated, warn_of_readable_secrets, write_files
from .forecast import inspect_as_due
from .packages import (
    find_dependents,
    find_installed,
    find_leaving,
    find_missing,
    install_packages,
    remove_packages,
    report_skipped_packages,
)
from .pending import delete_record, record_triggers
from .recovery import find_endangered, recovering
from .removal import finish_removal, plan_removal, remove_files
from .run import Run
from .settle import settle
from .tasks import report_skipped_tasks
from .units import apply_process, find_change, reload_systemd, report_skipped_units
from .unknowns import list_unknowns
from .validation import restore_unchecked, validating


def plan_services(run: Run, services: list[Service]) -> None:
    if not services:
        return
    run.inspect(services)
    restore_unchecked(run, services)
    render_all(run, services)
    run.report += [f"to be checked {line}" for line in check_services(run, services)]
    if run.modules.is_check:
        run.report += [f"not known with --check: {line}" for line in list_unknowns(run, services)]
    for service in services:
        warn_of_readable_secrets(run, service)
        if not service.is_present:
            find_dependents(run, service)
    if any(find_missing(run, service) for service in services if service.is_present):
        # The packages of one service can upgrade those of another, as their dependencies.
        record_triggers(run, services)


def install_service(run: Run, service: Service, earlier: list[Service]) -> None:
    render_all(run, [service])
    inspect_as_due(run, service, earlier)
    report_skipped_tasks(run, service)
    report_skipped_packages(run, service)
    if find_missing(run, service):
        is_exposing = run.settings.manages_units and not run.modules.is_check
        exposed = [each for each in earlier if is_exposing and each.restarts_on_packages]
        if exposed:
            run.inspect([*exposed, service])
        record_triggers(run, [*exposed, service])
        install_packages(run, service)
        if not run.modules.is_check:
            for each in exposed:
                handle_upgrades(run, each)
            run.inspect([service])
    if not run.modules.is_check:
        check_services(run, [service], is_due=True)
    outdated, removal = find_outdated(run, service), plan_removal(run, service, leaving=set())
    endangered = find_endangered(run, service, removal.files)
    claim_files(run, service)
    if outdated or removal.files:
        record_triggers(run, [service])
        with validating(run, service, outdated + removal.files, keeps_copies=bool(endangered)):
            write_files(run, service, outdated)
            remove_files(run, service, removal)
        # A shared unit that fails also puts back the files that were written.
        if not endangered:
            confirm_claims(run, outdated)
    if run.settings.manages_units:
        with recovering(run, service, endangered):
            reload_systemd(run, service)
            for process in service.processes:
                apply_process(run, service, process)
            settle(run, service)
    else:
        report_skipped_units(run, service)
    confirm_claims(run, outdated)
    finish_removal(run, service, removal)


def handle_upgrades(run: Run, service: Service) -> None:
    """The packages of a later service may have upgraded those of this one, as dependencies."""
    run.inspect([service])
    reload_systemd(run, service)
    for process in service.processes:
        if find_change(run, process) is not None:
            apply_process(run, service, process)
        elif process.unit not in run.unsettled:
            delete_record(run, process.record)
    settle(run, service)


def remove_service(run: Run, service: Service, services: list[Service]) -> None:
    """Nothing is removed while a unit of its own still runs. Shared units then pick up the rest."""
    inspect_as_due(run, service, services[: services.index(service)])
    report_skipped_tasks(run, service)
    report_skipped_packages(run, service)
    check_services(run, [service], is_due=True)
    dependents = find_dependents(run, service)
    processes = service.processes if run.settings.manages_units else []
    shared = [process for process in processes if process.is_shared]
    own = [process for process in reversed(processes) if not process.is_shared]
    # A timer or a socket would start its service again.
    for process in sorted(own, key=lambda process: process.unit.endswith(".service")):
        apply_process(run, service, process)
    removal = plan_removal(run, service, find_leaving(run, services, dependents))
    obsolete = removal.files
    if obsolete or (shared and find_installed(run, service)):
        record_triggers(run, [service])
    # Only a unit that stays has to accept what is left.
    is_read = any(run.host.units[process.unit].is_up for process in shared)
    endangered = find_endangered(run, service, obsolete)
    validation = validating(run, service, obsolete, keeps_copies=bool(endangered))
    with validation if obsolete and is_read else nullcontext():
        remove_files(run, service, removal)
    with recovering(run, service, endangered):
        if run.settings.manages_units:
            reload_systemd(run, service)
        else:
            report_skipped_units(run, service)
        remove_packages(run, service, dependents)
        if shared and not run.modules.is_check:
            run.inspect([service])
        for process in shared:
            apply_process(run, service, process)
        settle(run, service)
    finish_removal(run, service, removal)
