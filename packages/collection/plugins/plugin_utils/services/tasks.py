"""Finds the roles and task files of services, which the role includes as ordinary Ansible."""

from __future__ import annotations

import os
from typing import Any

from ansible.errors import AnsibleError
from ansible.playbook.role.include import RoleInclude

from .components import Service, Tasks
from .failure import ServiceError
from .modules import Modules
from .run import Run


def locate_tasks(run: Run, services: list[Service]) -> dict[str, dict[str, Any]]:
    """Returns what to include, for each service that has anything to run on this host."""
    return {
        service.name: locate(run.modules, service.name, service.tasks)
        for service in services
        if service.tasks.describe() and service.is_present and not run.settings.root
    }


def report_skipped_tasks(run: Run, service: Service) -> None:
    if run.settings.root or not service.is_present:
        reason = "below services_root" if service.is_present else "the service is absent"
        run.report += [f"skipped: {each} ({reason})" for each in service.tasks.describe()]


def locate(modules: Modules, service: str, tasks: Tasks) -> dict[str, Any]:
    files = {"pre_tasks": tasks.pre_tasks, "post_tasks": tasks.post_tasks}
    for field, path in files.items():
        if path is not None and not os.path.isfile(path):
            raise ServiceError(f"{service}, {field}: the task file {path} does not exist")
    roles = [spell_role(modules, service, role, tasks.roles_folder) for role in tasks.roles]
    return {"roles": roles, **{field: path for field, path in files.items() if path is not None}}


def spell_role(modules: Modules, service: str, name: str, folder: str | None) -> str:
    """Returns the name by which Ansible finds the role.

    A role that is included by its absolute path gets that as its `role_name`. By a path from the
    working directory, it keeps its own name.
    """
    path = os.path.realpath(os.path.join(folder or "", name))
    if folder and os.path.isdir(path):
        spellings = (name, os.path.relpath(path))
        return next((each for each in spellings if find_role(modules, each) == path), path)
    if find_role(modules, name) is None:
        raise ServiceError(
            f"{service}: the role `{name}` is neither in {folder} nor in Ansible's paths; "
            "install it with `ansible-galaxy`, or set `roles_path` in ansible.cfg"
        )
    return name


def find_role(modules: Modules, name: str, collections: tuple[str, ...] = ()) -> str | None:
    try:
        return os.path.realpath(str(include_role(modules, name, collections).get_role_path()))
    except AnsibleError:
        return None


def include_role(modules: Modules, name: str, collections: tuple[str, ...] = ()) -> Any:
    return RoleInclude.load(
        name,
        play=modules.play,
        variable_manager=modules.action._task.get_variable_manager(),
        loader=modules.action._loader,
        collection_list=list(collections) or None,
    )


def is_template(value: object) -> bool:
    return "{{" in str(value) or "{%" in str(value)
