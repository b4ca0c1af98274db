"""Checks what concerns all hosts of a play, before any of them changes."""

from __future__ import annotations

import re
from dataclasses import replace

from .components import Tasks
from .definitions import Fields, find_definition, read_tasks, select_assignments
from .failure import ServiceError
from .handlers import check_handlers, load_tasks
from .modules import Result
from .run import Run
from .tasks import locate

BATCH_SIZE = re.compile(r"-?\d+|\d+%")


def check_rollout(run: Run) -> Result:
    """Returns the hosts that have work to do, and whether any service has roles or task files."""
    variables = run.modules.variables
    extra = run.modules.action._task.get_variable_manager().extra_vars
    settings = run.settings
    hosts = []
    found: dict[object, tuple[str, Tasks]] = {}
    views = {name: read_host(run, name) for name in variables["ansible_play_hosts_all"]}

    def is_set_by_host(name: str) -> bool:
        return name not in extra and any(name in view for view in views.values())

    check_serial(extra, is_in_inventory=is_set_by_host("services_serial"))
    if is_set_by_host("services_only"):
        settings = replace(settings, only=[])
    for name, view in views.items():
        assignments = select_assignments(view, settings)
        hosts += [name] if assignments else []
        for assignment in assignments:
            tasks = read_tasks(assignment, find_definition(assignment, view))
            if tasks.describe() and assignment["state"] == "present":
                found[assignment["definition"], tasks.roles_folder] = (assignment["name"], tasks)
    if not settings.root or is_set_by_host("services_root"):
        loaded = [
            load_tasks(run.modules, name, locate(run.modules, name, tasks))
            for name, tasks in found.values()
        ]
        check_handlers(run.modules, loaded)
    return {"hosts": hosts, "has_tasks": bool(found)}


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
