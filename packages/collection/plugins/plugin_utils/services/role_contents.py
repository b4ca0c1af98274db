"""Reads the roles and task files of a service, and what they include.

A notification whose name cannot be evaluated stays a template, and may stand for any handler. A
role or file of such a name is left out; `loaded_handlers` sees it once the run has loaded it.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from itertools import product
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.splitter import parse_kv
from ansible.playbook.role import Role

from .components import Tasks
from .failure import ServiceError
from .names import Evaluator, Scope, as_map, load_parameters, load_tasks
from .parameters import digest_parameters
from .run import Run
from .tasks import find_role, include_role, is_template, locate

MODULE_PREFIXES = ("", "ansible.builtin.", "ansible.legacy.")
ROLES_PATH_HELP = "install it, or add its folder to `roles_path` in ansible.cfg"


@dataclass(frozen=True)
class RoleUse:
    """The handlers of equal uses do the same."""

    path: str
    parameters: str = ""
    """A digest, or empty if the service gives the role none."""


@dataclass(frozen=True)
class Handler:
    name: str
    role: str
    use: RoleUse
    names: tuple[str, ...]
    """Also with the name of the role in front."""
    topics: tuple[str, ...]
    notifies: tuple[str, ...]


@dataclass
class Contents:
    roles: list[RoleUse] = field(default_factory=list)
    forecast_roles: list[RoleUse] = field(default_factory=list)
    """Those behind a templated name. They serve the checks, but let no handler run."""
    handlers: list[Handler] = field(default_factory=list)
    """In the order in which Ansible loads them."""
    notifications: set[str] = field(default_factory=set)

    def list_possible_topics(self) -> list[str]:
        """All that its tasks and handlers are known to notify."""
        names = self.notifications.union(*(each.notifies for each in self.handlers))
        return sorted(name for name in names if not is_template(name))


@dataclass(frozen=True)
class Place:
    """Where a task is written."""

    path: Path
    role: Any
    collections: tuple[str, ...]
    is_certain: bool
    """False if a run may not get here, or may survive a failure."""
    scope: Scope

    def behind_template(self) -> Place:
        return replace(self, is_certain=False, scope=replace(self.scope, is_forecast=True))


def read_contents(run: Run, service: str, tasks: Tasks, hosts: list[str]) -> Contents:
    """Loads the roles as Ansible will, which also finds syntax errors and missing dependencies."""
    located = locate(run.modules, service, tasks)
    reader = Reader(run, service, hosts)
    try:
        roles = [reader.load_role(name) for name in located["roles"]]
        scopes = [load_parameters(run.modules, each) for each in tasks.parameters]
        for role, scope, parameters in zip(roles, scopes, tasks.parameters):
            reader.add_handlers(role, scope, digest_parameters(parameters))
        for role, scope in zip(roles, scopes):
            # With other `vars`, the same tasks may have other names.
            reader.seen.clear()
            reader.read_role(role, scope, is_certain=True)
        for path in (located[key] for key in ("pre_tasks", "post_tasks") if key in located):
            if not isinstance(load_tasks(run.modules, Path(path)), (list, type(None))):
                raise ServiceError(f"{service}: {path} is not a list of tasks")
            collections = tuple(run.modules.action._task.collections or ())
            reader.read_file(Place(Path(path), None, collections, is_certain=True, scope=Scope()))
    except AnsibleError as error:
        hint = f"\n{ROLES_PATH_HELP}" if "was not found in" in str(error) else ""
        raise ServiceError(f"{service}: {error}{hint}") from None
    return reader.contents


class Reader:
    def __init__(self, run: Run, service: str, hosts: list[str]) -> None:
        self.run = run
        self.service = service
        self.evaluator = Evaluator(run.modules, hosts)
        self.contents = Contents()
        self.seen: set[tuple[Path, bool]] = set()

    def load_role(self, name: str, collections: tuple[str, ...] = (), **from_files: str) -> Any:
        modules = self.run.modules
        include = include_role(modules, name, collections)
        return Role.load(include, modules.play, from_files=from_files)

    def add_handlers(self, role: Any, scope: Scope, parameters: str = "") -> None:
        uses = self.contents.forecast_roles if scope.is_forecast else self.contents.roles
        for each in [*role.get_all_dependencies(), role]:
            use = RoleUse(str(Path(each._role_path).resolve()), parameters if each is role else "")
            uses.append(use)
            self.contents.handlers += [
                self.describe_handler(task, each, use, scope)
                for block in each._handler_blocks
                for task in block.get_tasks()
            ]

    def describe_handler(self, task: Any, role: Any, use: RoleUse, outer: Scope) -> Handler:
        scope = outer.enter_role(role)
        name = self.evaluator.name_handler(task.name or "", scope)
        prefixed = (f"{role.get_name(include_role_fqcn=each)} : {name}" for each in (True, False))
        return Handler(
            name,
            str(role.get_name()),
            use,
            names=(name, *prefixed) if name else (),
            topics=list_texts(task.listen),
            notifies=self.list_notifications(task.notify, scope),
        )

    def list_notifications(self, value: object, scope: Scope) -> tuple[str, ...]:
        notifications: list[str] = []
        for written in list_items(value):
            names = self.evaluator.list_names(written, scope)
            notifications += [str(written)] if names is None else names
        return tuple(notifications)

    def read_role(self, role: Any, outer: Scope, *, is_certain: bool) -> None:
        scope = outer.enter_role(role)
        is_certain = is_certain and not role.when
        for dependency in role.get_direct_dependencies():
            self.read_role(dependency, scope, is_certain=is_certain)
        collections = tuple(role.collections or ())
        for part, runs in (("tasks", is_certain), ("handlers", False)):
            name = role._from_files.get(part) or "main"
            folder = str(Path(role._role_path, part))
            loader = self.run.modules.action._loader
            for path in loader.find_vars_files(folder, name, [".yml", ".yaml", ".json", ""], False):
                self.read_file(Place(Path(os.fsdecode(path)), role, collections, runs, scope))

    def read_file(self, place: Place) -> None:
        key = (place.path.resolve(), place.is_certain)
        if key in self.seen or (key[0], True) in self.seen:
            return
        self.seen.add(key)
        try:
            tasks = load_tasks(self.run.modules, place.path)
        except AnsibleError:
            return
        self.read_tasks(tasks, place)

    def read_tasks(self, tasks: object, outer: Place) -> None:
        for task in tasks if isinstance(tasks, list) else []:
            if not isinstance(task, Mapping):
                continue
            place = replace(
                outer,
                collections=(*list_texts(task.get("collections")), *outer.collections),
                is_certain=outer.is_certain and is_unconditional(task),
                scope=outer.scope.enter_task(task),
            )
            applied = as_map(find_arguments(task, ("include_tasks", "include_role")).get("apply"))
            for notified in (task.get("notify"), applied.get("notify")):
                self.contents.notifications.update(self.list_notifications(notified, place.scope))
            for section in ("block", "rescue", "always"):
                self.read_tasks(task.get(section), place)
            if arguments := find_arguments(task, ("include_tasks", "import_tasks", "include")):
                self.follow_file(arguments.get("file") or arguments.get("_raw_params"), place)
            if arguments := find_arguments(task, ("include_role", "import_role")):
                self.follow_roles(arguments, place)

    def follow_file(self, written: object, place: Place) -> None:
        """A name with a template may also stand for any task file of the role."""
        folders = [Path(place.role._role_path, "tasks")] if place.role else []
        if is_template(written):
            place = place.behind_template()
            for path in sorted(each for folder in folders for each in folder.glob("**/*.y*ml")):
                self.read_file(replace(place, path=path))
        for name in self.evaluator.list_names(written, place.scope) or []:
            paths = [folder / name for folder in (place.path.parent, *folders)]
            for path in [path for path in paths if os.path.isfile(path)][:1]:
                self.read_file(replace(place, path=path))

    def follow_roles(self, arguments: Mapping[str, Any], place: Place) -> None:
        written = arguments.get("name") or arguments.get("role")
        if not isinstance(written, str):
            return
        collections = (*place.collections, *(self.run.modules.play.collections or ()))
        inner = replace(place, collections=collections)
        if is_template(written):
            inner = inner.behind_template()
        for name in self.evaluator.list_names(written, place.scope) or []:
            if find_role(self.run.modules, name, collections) is not None:
                self.follow_role(name, arguments, inner)
            elif not is_template(written):
                self.report_missing_role(name, place)

    def report_missing_role(self, name: str, place: Place) -> None:
        message = (
            f"{self.service}: {place.path} includes the role `{name}`, which Ansible cannot "
            f"find; {ROLES_PATH_HELP}"
        )
        if place.is_certain:
            raise ServiceError(message)
        self.run.warn(message)

    def follow_role(self, name: str, arguments: Mapping[str, Any], place: Place) -> None:
        files = {part: arguments.get(f"{part}_from") for part in ("tasks", "handlers")}
        is_certain = place.is_certain and not any(map(is_template, files.values()))
        choices = [
            self.evaluator.list_names(file or "", place.scope) or [""] for file in files.values()
        ]
        for chosen in product(*choices):
            from_files = {part: file for part, file in zip(files, chosen) if file}
            try:
                role = self.load_role(name, place.collections, **from_files)
            except AnsibleError:
                if is_certain:
                    raise
                continue
            self.add_handlers(role, place.scope)
            self.read_role(role, place.scope, is_certain=is_certain)


def is_unconditional(task: Mapping[str, Any]) -> bool:
    keys = ("when", "loop", "rescue", "ignore_errors")
    has_condition = any(key in keys or str(key).startswith("with_") for key in task)
    return not has_condition and "never" not in list_texts(task.get("tags"))


def find_arguments(task: Mapping[str, Any], modules: tuple[str, ...]) -> Mapping[str, Any]:
    """Returns an empty map if the task calls none of the modules."""
    for module in (prefix + name for name in modules for prefix in MODULE_PREFIXES):
        value = task.get(module)
        if isinstance(value, str):
            return dict(parse_kv(value))
        if isinstance(value, Mapping):
            return value
    return {}


def list_texts(value: object) -> tuple[str, ...]:
    return tuple(map(str, list_items(value)))


def list_items(value: object) -> list[object]:
    return [item for item in (value if isinstance(value, list) else [value]) if item is not None]
