"""Checks what concerns all hosts of a play, before any of them changes."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from .components import Tasks
from .definitions import Fields, find_definition, read_tasks, select_assignments
from .failure import ServiceError
from .handlers import LoadedService, check_handlers
from .modules import Result
from .role_contents import Contents, read_contents
from .run import Run
from .settings import Settings
from .tasks import is_template

BATCH_SIZE = re.compile(r"-?\d+|\d+%")


@dataclass
class Step:
    """A service, with the hosts that have it in this form."""

    service: str
    order: int
    tasks: Tasks
    hosts: list[str] = field(default_factory=list)
    present: list[str] = field(default_factory=list)
    contents: Contents = field(default_factory=Contents)

    @property
    def has_tasks(self) -> bool:
        return bool(self.present and self.tasks.describe())


def check_rollout(run: Run) -> Result:
    """Returns the hosts that have work to do, and the steps if any has roles or task files."""
    variables = run.modules.variables
    extra = run.modules.action._task.get_variable_manager().extra_vars
    settings = run.settings
    views = {name: read_host(run, name) for name in variables["ansible_play_hosts_all"]}

    def is_set_by_host(name: str) -> bool:
        return name not in extra and any(name in view for view in views.values())

    check_serial(extra, is_in_inventory=is_set_by_host("services_serial"))
    if is_set_by_host("services_only") or is_template(variables.get("services_only")):
        settings = replace(settings, only=[])
    steps = list_steps(views, settings)
    if not settings.root or is_set_by_host("services_root"):
        only = [] if is_set_by_host("services_only") else run.settings.only
        selected = [step for step in steps.values() if not only or step.service in only]
        check_steps(run, selected, has_batches="services_serial" in extra)
    has_tasks = any(step.has_tasks for step in steps.values())
    return {
        "hosts": [name for name, view in views.items() if select_assignments(view, settings)],
        "has_tasks": has_tasks,
        "steps": describe_steps(steps) if has_tasks else [],
        "forces_handlers": bool(run.modules.play.force_handlers),
    }


def identify(assignment: Fields) -> str:
    """Several inventories may each define a service of the same name."""
    return " ".join(str(assignment.get(key)) for key in ("order", "definition", "roles_folder"))


def list_steps(views: Mapping[str, Fields], settings: Settings) -> dict[str, Step]:
    """Sorts by `order`, and then by name."""
    steps: dict[str, Step] = {}
    for host, view in views.items():
        for assignment in select_assignments(view, settings):
            key = identify(assignment)
            if key not in steps:
                tasks = read_tasks(assignment, find_definition(assignment, view))
                steps[key] = Step(assignment["name"], assignment["order"], tasks)
            steps[key].hosts.append(host)
            if assignment["state"] == "present":
                steps[key].present.append(host)
    return dict(sorted(steps.items(), key=lambda item: (item[1].order, item[1].service)))


def check_steps(run: Run, steps: list[Step], *, has_batches: bool) -> None:
    """Also fills in their contents."""
    loaded = []
    for step in steps:
        if step.has_tasks:
            step.contents = read_contents(run, step.service, step.tasks, step.present)
            loaded.append(LoadedService(step.service, step.present, step.contents))
    has_serial = any(str(size) != "0" for size in run.modules.play.serial or [])
    check_handlers(run.modules, loaded, has_batches=has_batches or has_serial)


def describe_steps(steps: Mapping[str, Step]) -> list[Result]:
    counts: Counter[str] = Counter()
    described = []
    for key, step in steps.items():
        counts[step.service] += 1
        count = counts[step.service]
        described.append(
            {
                "key": key,
                "name": step.service if count == 1 else f"{step.service}#{count}",
                "hosts": step.hosts,
                "has_tasks": step.has_tasks,
                "roles": [[use.path, use.parameters] for use in dict.fromkeys(step.contents.roles)],
                "topics": step.contents.list_possible_topics(),
            }
        )
    return described


def read_host(run: Run, name: str) -> Fields:
    """Returns the variables of a host that concern services. None of them is evaluated."""
    variables = run.modules.variables["hostvars"].raw_get(name)
    definitions = [each.get("definition") for each in variables.get("inventory_services", [])]
    names = ["inventory_services", "services_only", "services_root", "services_serial"]
    return {key: variables[key] for key in names + definitions if key in variables}


def check_serial(extra: Fields, *, is_in_inventory: bool) -> None:
    if is_in_inventory:
        raise ServiceError(
            "`services_serial` has no effect in the inventory, `group_vars` or `host_vars`: all "
            "hosts would change at once; remove it, and pass it with `-e services_serial=…`"
        )
    value = extra.get("services_serial", 0)
    sizes = value if isinstance(value, list) else [value]
    if not sizes or not all(BATCH_SIZE.fullmatch(str(size)) for size in sizes):
        raise ServiceError(
            f"`services_serial` must be a number, a percentage or a list of them, not `{value}`; "
            """write a list as JSON: -e '{"services_serial": [1, "50%"]}'"""
        )
