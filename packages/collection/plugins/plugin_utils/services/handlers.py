"""Refuses handlers that Ansible would mix up.

All hosts share the handlers of a play, and of those with one name, the last loaded counts. The
role includes, runs and flushes one service at a time, so the last loaded are those of the current
service. That leaves the cases in which the order does not help.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import combinations
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.playbook.role import Role

from .failure import ServiceError
from .modules import Modules
from .tasks import include_role

# What makes equal text mean something else in another role.
READS_ROLE_FILES = re.compile(r"include|import|script|template|copy|lookup|query|role_")


@dataclass(frozen=True)
class Handler:
    name: str
    role: str
    meaning: str
    """Equal for handlers that do the same."""


@dataclass(frozen=True)
class LoadedTasks:
    service: str
    handlers: list[Handler]
    files: list[Path]
    """Every file that may notify a handler."""


def load_tasks(modules: Modules, service: str, located: Mapping[str, Any]) -> LoadedTasks:
    """Loads the roles as Ansible will, which also finds syntax errors and missing dependencies."""
    files = [Path(located[field]) for field in ("pre_tasks", "post_tasks") if field in located]
    try:
        for path in files:
            if not isinstance(load_file(modules, path), (list, type(None))):
                raise ServiceError(f"{service}: {path} is not a list of tasks")
        roles = [Role.load(include_role(modules, name), modules.play) for name in located["roles"]]
    except AnsibleError as error:
        raise ServiceError(f"{service}: {error}") from None
    roles += [each for role in roles for each in role.get_all_dependencies()]
    for role in roles:
        for part in ("tasks", "handlers"):
            files += Path(role._role_path, part).glob("**/*.y*ml")
    return LoadedTasks(service, [each for role in roles for each in list_handlers(role)], files)


def load_file(modules: Modules, path: Path) -> object:
    return modules.action._loader.load_from_file(str(path))


def list_handlers(role: Any) -> Iterator[Handler]:
    variables = {**role._default_vars, **role._role_vars}
    tasks = [task for block in role._handler_blocks for task in block.get_tasks()]
    # Within one role, too, the last one counts.
    for name, task in {task.name: task for task in tasks if task.name}.items():
        text = repr(sorted((str(k), repr(v)) for k, v in task.get_ds().items() if k != "name"))
        own = repr(
            [(word, variables[word]) for word in re.findall(r"\w+", text) if word in variables]
        )
        is_bound = READS_ROLE_FILES.search(text) or "{{" in own
        yield Handler(str(name), role.get_name(), role._role_path if is_bound else text + own)


def check_handlers(modules: Modules, services: list[LoadedTasks]) -> None:
    strategy = str(modules.play.strategy)
    everything = [handler for service in services for handler in service.handlers]
    conflicts = find_conflicts(everything)
    errors = []
    if not strategy.endswith(("linear", "debug")):
        errors += [
            f"{each}, and the strategy `{strategy}` mixes them" for each in conflicts.values()
        ]
    for service in services if conflicts else []:
        errors += [
            f"{service.service}: {each}" for each in find_conflicts(service.handlers).values()
        ]
        notified = {name for path in service.files for name in list_notified(modules, path)}
        borrowed = notified - {handler.name for handler in service.handlers}
        errors += [
            f"{service.service}: {conflicts[name]}, which this service notifies"
            for name in sorted(borrowed & set(conflicts))
        ]
    if errors:
        raise ServiceError("\n".join(f"{error}; rename one of the handlers" for error in errors))


def find_conflicts(handlers: list[Handler]) -> dict[str, str]:
    """Describes the conflicts by the name of the handler."""
    by_name: dict[str, dict[str, str]] = {}
    for handler in handlers:
        by_name.setdefault(handler.name, {})[handler.meaning] = handler.role
    return {
        name: f"the roles `{first}` and `{second}` define different handlers named `{name}`"
        for name, roles in by_name.items()
        for first, second in combinations(list(roles.values())[:2], 2)
    }


def list_notified(modules: Modules, path: Path) -> Iterator[str]:
    try:
        pending = [load_file(modules, path)]
    except AnsibleError:
        return
    while pending:
        value = pending.pop()
        if isinstance(value, list):
            pending += value
        elif isinstance(value, Mapping):
            names = value.get("notify") or []
            yield from map(str, names if isinstance(names, list) else [names])
            pending += [value.get(key) for key in ("block", "rescue", "always")]
