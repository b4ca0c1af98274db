"""Says where the real run may differ from `--check`, which installs no package and skips commands."""

from __future__ import annotations

from collections.abc import Iterator

from .components import File, Service
from .packages import find_missing
from .reload_support import has_unit_file
from .run import Run


def list_unknowns(run: Run, services: list[Service]) -> Iterator[str]:
    installing = [each for each in services if each.is_present and find_missing(run, each)]
    causes: set[str] = set()
    planned: list[File] = []
    for index, service in enumerate(services):
        runs_tasks = service.is_present and not run.settings.root
        if service in installing:
            causes.add("packages")
            yield (
                f"{service.name}: its packages may bring some of its files, and with updated "
                "package lists they may uninstall other packages"
            )
        if runs_tasks and service.tasks.has_earlier:
            causes.add("tasks")
        planned += service.present_files
        if causes:
            cause = " or ".join(sorted(causes))
            yield from list_unknown_files(run, service, cause)
            if service in installing or has_unknown_unit(run, service, planned):
                yield from list_unknown_units(run, service, cause)
        is_followed = any(each in installing for each in services[index + 1 :])
        if is_followed and service.restarts_on_packages and run.settings.manages_units:
            yield f"{service.name}: later packages may upgrade its own, and so restart its units"
        if runs_tasks and service.tasks.post_tasks is not None:
            causes.add("tasks")
    if run.host.unchecked and not run.settings.root:
        yield f"{run.host.unchecked['service']}: its steps may differ once its files are restored"


def list_unknown_files(run: Run, service: Service, cause: str) -> Iterator[str]:
    for file in service.files:
        if file.is_absent and not (file.goes_with_service or run.host.files[file.path].exists):
            yield (
                f"{service.name}, {file.component}: {cause} may create {file.path}; "
                "the run would then remove it, and trigger its units"
            )


def has_unknown_unit(run: Run, service: Service, planned: list[File]) -> bool:
    return run.settings.manages_units and any(
        run.host.units[process.unit].load_state == "not-found"
        and not has_unit_file(process.unit, planned)
        for process in service.processes
    )


def list_unknown_units(run: Run, service: Service, cause: str) -> Iterator[str]:
    for process in service.processes if run.settings.manages_units and service.is_present else []:
        yield (
            f"{service.name}, {process.component}: {cause} may define, enable, start or schedule "
            f"{process.unit}, so its steps may differ, and systemd may need a reload"
        )
