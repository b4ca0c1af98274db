"""Judges a notified handler by what the play has really loaded, whatever was foreseen."""

from __future__ import annotations

import multiprocessing
import os
from collections.abc import Iterator, Mapping
from typing import Any

from ansible.playbook.handler import Handler
from ansible.plugins.strategy import StrategyBase

from .failure import ServiceError
from .modules import find_play

Description = dict[str, Any]

# Core 2.14 notifies all listeners. Later ones notify only the last of those with one name.
GROUPS_LISTENERS = hasattr(StrategyBase, "search_handlers_by_notification")


def find_running_task() -> Any:
    """Ansible tells a lookup nothing about its task, but runs each in a process that has it."""
    return getattr(multiprocessing.current_process(), "_task", None)


def list_own(variables: Mapping[str, Any]) -> list[Description]:
    """Returns the handlers that the services of the host have loaded.

    Core 2.14 moves the handlers of a role to the service that loads it last, so those that an
    earlier task has noted in `services_handlers` count too.
    """
    own = list(variables.get("services_handlers", []))
    present = variables["services_steps"]["present"]
    loaded = (
        each for block in find_play(find_running_task()).handlers for each in block.get_tasks()
    )
    own += [describe(each) for each in loaded if each._role and find_step(each) in present]
    return list({repr(sorted(each.items())): each for each in own}.values())


def may_run(variables: Mapping[str, Any]) -> bool:
    """Whether the running task is a handler of a role that the host has.

    Fails if the handler has taken a notification from one of the host's own.
    """
    task = find_running_task()
    if task is None:
        # A handler that calls `meta` has no process of its own.
        use = name_use(variables["role_path"])
        return any(each["use"] == use for each in variables.get("services_handlers", []))
    if not isinstance(task, Handler) or task._role is None:
        return False
    running, own = describe(task), list_own(variables)
    if any(each["use"] == running["use"] for each in own):
        return True
    topics = set(variables["services_steps"]["topics"])
    hidden = next((each for each in own if hides(running, each, topics)), None)
    if hidden is not None:
        raise ServiceError(
            f"the handler `{hidden['name']}` of the role `{hidden['role']}` cannot run, because a "
            f"service of another host has since loaded one of that name from `{running['role']}`; "
            "run its task yourself, and rename one of the handlers"
        )
    return False


def hides(running: Description, own: Description, notified_topics: set[str]) -> bool:
    """False if a topic may have notified the running handler without the other one losing it."""
    lost_topics = set(own["topics"]) if GROUPS_LISTENERS else set()
    is_namesake = bool(own["name"]) and own["name"] == running["name"]
    return is_namesake and notified_topics.intersection(running["topics"]) <= lost_topics


def describe(handler: Any) -> Description:
    """A role that a service gives `vars` has `services_inclusion` among them."""
    role = handler._role
    topics = handler.listen or []
    return {
        "name": str(handler.name or ""),
        "role": str(role.get_name()),
        "use": name_use(role._role_path, role.vars.get("services_inclusion", "")),
        "topics": [str(each) for each in (topics if isinstance(topics, list) else [topics])],
    }


def name_use(role_path: str, inclusion: str = "") -> str:
    return f"{os.path.realpath(role_path)} {inclusion}"


def find_step(handler: Any) -> str | None:
    turns = (each.vars.get("services_turn") for each in list_ancestors(handler))
    return next((str(turn["name"]) for turn in turns if turn), None)


def list_ancestors(task: Any) -> Iterator[Any]:
    while task is not None:
        yield task
        task = task._parent
