"""Reads the roles and task files of a service, and what they include by a literal name."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.splitter import parse_kv
from ansible.playbook.role import Role

from .components import Tasks
from .failure import ServiceError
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
    handlers: list[Handler] = field(default_factory=list)
    """In the order in which Ansible loads them."""
    notifications: set[str] = field(default_factory=set)


@dataclass(frozen=True)
class Place:
    """Where a task is written."""

    path: Path
    role: Any
    collections: tuple[str, ...]
    is_certain: bool
    """False if a run may not get here, or may survive a failure."""


def read_contents(run: Run, service: str, tasks: Tasks) -> Contents:
    """Loads the roles as Ansible will, which also finds syntax errors and missing dependencies."""
    located = locate(run.modules, service, tasks)
    reader = Reader(run, service)
    try:
        roles = [reader.load_role(name) for name in located["roles"]]
        for role, parameters in zip(roles, tasks.parameters):
            reader.add_handlers(role, digest_parameters(parameters))
        for role in roles:
            reader.read_role(role, is_certain=True)
        for path in (located[key] for key in ("pre_tasks", "post_tasks") if key in located):
            if not isinstance(reader.load_file(Path(path)), (list, type(None))):
                raise ServiceError(f"{service}: {path} is not a list of tasks")
            collections = tuple(run.modules.action._task.collections or ())
            reader.read_file(Place(Path(path), None, collections, is_certain=True))
    except AnsibleError as error:
        hint = f"\n{ROLES_PATH_HELP}" if "was not found in" in str(error) else ""
        raise ServiceError(f"{service}: {error}{hint}") from None
    return reader.contents


class Reader:
    def __init__(self, run: Run, service: str) -> None:
        self.run = run
        self.service = service
        self.contents = Contents()
        self.seen: set[tuple[Path, bool]] = set()

    def load_file(self, path: Path) -> object:
        return self.run.modules.action._loader.load_from_file(str(path))

    def load_role(self, name: str, collections: tuple[str, ...] = (), **from_files: str) -> Any:
        modules = self.run.modules
        include = include_role(modules, name, collections)
        return Role.load(include, modules.play, from_files=from_files)

    def add_handlers(self, role: Any, parameters: str = "") -> None:
        for each in [*role.get_all_dependencies(), role]:
            use = RoleUse(str(Path(each._role_path).resolve()), parameters if each is role else "")
            self.contents.roles.append(use)
            self.contents.handlers += [
                describe_handler(task, each, use)
                for block in each._handler_blocks
                for task in block.get_tasks()
            ]

    def read_role(self, role: Any, *, is_certain: bool) -> None:
        is_certain = is_certain and not role.when
        for dependency in role.get_direct_dependencies():
            self.read_role(dependency, is_certain=is_certain)
        collections = tuple(role.collections or ())
        for part, runs in (("tasks", is_certain), ("handlers", False)):
            name = role._from_files.get(part) or "main"
            folder = str(Path(role._role_path, part))
            loader = self.run.modules.action._loader
            for path in loader.find_vars_files(folder, name, [".yml", ".yaml", ".json", ""], False):
                self.read_file(Place(Path(os.fsdecode(path)), role, collections, runs))

    def read_file(self, place: Place) -> None:
        key = (place.path.resolve(), place.is_certain)
        if key in self.seen or (key[0], True) in self.seen:
            return
        self.seen.add(key)
        try:
            tasks = self.load_file(place.path)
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
            )
            self.contents.notifications.update(list_texts(task.get("notify")))
            for section in ("block", "rescue", "always"):
                self.read_tasks(task.get(section), place)
            if arguments := find_arguments(task, ("include_tasks", "import_tasks", "include")):
                self.follow_file(arguments.get("file") or arguments.get("_raw_params"), place)
            if arguments := find_arguments(task, ("include_role", "import_role")):
                self.follow_role(arguments, place)

    def follow_file(self, name: object, place: Place) -> None:
        """A name with a template may stand for any task file of the role."""
        folders = [Path(place.role._role_path, "tasks")] if place.role else []
        if is_template(name):
            for path in sorted(each for folder in folders for each in folder.glob("**/*.y*ml")):
                self.read_file(replace(place, path=path, is_certain=False))
            return
        paths = [folder / str(name) for folder in (place.path.parent, *folders)]
        for path in [path for path in paths if path.is_file()][:1]:
            self.read_file(replace(place, path=path))

    def follow_role(self, arguments: Mapping[str, Any], place: Place) -> None:
        name = arguments.get("name") or arguments.get("role")
        if not isinstance(name, str) or is_template(name):
            return
        collections = (*place.collections, *(self.run.modules.play.collections or ()))
        if find_role(self.run.modules, name, collections) is None:
            message = (
                f"{self.service}: {place.path} includes the role `{name}`, which Ansible cannot "
                f"find; {ROLES_PATH_HELP}"
            )
            if place.is_certain:
                raise ServiceError(message)
            self.run.warn(message)
            return
        files = {part: arguments.get(f"{part}_from") for part in ("tasks", "handlers")}
        literal = {key: str(file) for key, file in files.items() if file and not is_template(file)}
        is_certain = place.is_certain and not is_template(files["tasks"])
        try:
            role = self.load_role(name, collections, **literal)
        except AnsibleError:
            if is_certain:
                raise
            return
        self.add_handlers(role)
        self.read_role(role, is_certain=is_certain)


def describe_handler(task: Any, role: Any, use: RoleUse) -> Handler:
    name = str(task.name or "")
    prefixed = (f"{role.get_name(include_role_fqcn=each)} : {name}" for each in (True, False))
    return Handler(
        name,
        str(role.get_name()),
        use,
        names=(name, *prefixed) if name else (),
        topics=list_texts(task.listen),
        notifies=list_texts(task.notify),
    )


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
    items = value if isinstance(value, list) else [value]
    return tuple(str(item) for item in items if item is not None)
