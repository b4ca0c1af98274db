"""Puts the services of a batch into one order, and finds the part of one host in it.

Every host of the batch passes through every step, so that hosts with the same service run its
roles together, whatever came before.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .definitions import Fields, read_services, select_assignments
from .failure import ServiceError
from .handlers import is_linear
from .modules import Result
from .parameters import wrap_role
from .rollout import check_rollout, identify
from .run import Run
from .tasks import locate_tasks


def order_batch(run: Run) -> Result:
    """Returns the steps of the `batch`, and the names of those that are `present` on the host.

    `own` has what the host runs in its steps, and `reached` the roles whose handlers it may run
    although a step of other hosts loaded them. `topics` has what its services notify.
    """
    variables = run.modules.variables
    # `--start-at-task` skips the check.
    rollout = variables.get("services_rollout") or check_rollout(run)
    if not rollout["has_tasks"]:
        return {}
    by_key = {step["key"]: step for step in rollout["steps"]}
    assignments = {identify(each): each for each in variables.get("inventory_services", [])}
    own = describe_own(run, by_key)
    hosts = set(variables["ansible_play_batch"])
    steps = [step for step in by_key.values() if not hosts.isdisjoint(step["hosts"])]
    if not is_linear(run.modules):
        steps = [step for step in steps if step["name"] in own]
    present = [
        by_key[key]["name"]
        for key, assignment in assignments.items()
        if key in by_key and assignment["state"] == "present"
    ]
    return {
        "batch": [{"name": step["name"], "has_tasks": step["has_tasks"]} for step in steps],
        "own": own,
        "present": present,
        "topics": [topic for step in steps if step["name"] in present for topic in step["topics"]],
        "reached": find_reached(by_key.values(), present, is_in_order=is_linear(run.modules)),
    }


def describe_own(run: Run, steps: Mapping[str, Fields]) -> dict[str, dict[str, Any]]:
    variables = run.modules.variables
    services = read_services(variables, run.settings)
    located = locate_tasks(run, services)
    own = {}
    for index, assignment in enumerate(select_assignments(variables, run.settings)):
        service, step = services[index], steps.get(identify(assignment))
        if step is None or variables["inventory_hostname"] not in step["hosts"]:
            raise ServiceError(
                f"{service.name}: the play assigns this service, but the inventory does not; "
                "remove `inventory_services` from the variables of the play"
            )
        name = step["name"]
        tasks = located.get(service.name, {"roles": []})
        inclusion = f"{name} {run.modules.action._task._uuid}"
        roles = [
            wrap_role(role, parameters, inclusion)
            for role, parameters in zip(tasks["roles"], service.tasks.parameters)
        ]
        own[name] = {**tasks, "roles": roles, "index": index}
    return own


def find_reached(
    steps: Iterable[Fields], present: list[str], *, is_in_order: bool
) -> dict[str, list[str]]:
    """In order, a host gets to a later role only after it has loaded that role's handlers again."""
    uses = {step["name"]: [tuple(use) for use in step["roles"]] for step in steps}
    known = set() if is_in_order else {use for name in present for use in uses[name]}
    reached = {}
    for name, roles in uses.items():
        if name in present:
            known.update(roles)
        else:
            reached[name] = [use[0] for use in roles if use in known]
    return reached
