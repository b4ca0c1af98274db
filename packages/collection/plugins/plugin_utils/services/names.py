"""Evaluates the templated names of roles, task files, handlers and notifications before a run.

A result is a forecast: tasks may set other values. Lookups never run, and facts may be missing.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any

import yaml
from ansible import template

from .modules import Modules
from .parameters import Dumper
from .tasks import is_template

Variables = Mapping[str, Any]

LIST_LOOPS = ("loop", "with_list", "with_items")
NO_LOOKUPS = dict.fromkeys(("lookup", "query", "q"))
# From core 2.19, only text that is marked as trusted is a template.
HAS_TRUST = hasattr(template, "trust_as_template")


@dataclass(frozen=True)
class Scope:
    """The variables of a task that do not come from its host."""

    defaults: Variables = field(default_factory=dict)
    variables: Variables = field(default_factory=dict)
    parameters: Variables = field(default_factory=dict)
    loop: tuple[str, object] | None = None
    """The variable and the items of the innermost loop."""
    is_forecast: bool = False
    """Whether the task was found through a name that had to be evaluated."""

    def enter_role(self, role: Any) -> Scope:
        own = {**role.get_vars(), "role_name": role.get_name(include_role_fqcn=False)}
        return replace(
            self,
            defaults={**self.defaults, **role.get_default_vars()},
            variables={**self.variables, **own},
        )

    def enter_task(self, task: Mapping[str, Any]) -> Scope:
        own, control = (as_map(task.get(key)) for key in ("vars", "loop_control"))
        loop = self.loop
        for key in task:
            if key == "loop" or str(key).startswith("with_"):
                loop = str(control.get("loop_var", "item")), key in LIST_LOOPS and task[key]
        return replace(self, parameters={**self.parameters, **own}, loop=loop)


class Evaluator:
    """Evaluates names for the hosts of one service."""

    def __init__(self, modules: Modules, hosts: list[str]) -> None:
        self.modules = modules
        self.hosts = hosts
        self.host_variables: dict[str | None, Variables] = {None: {}}

    def list_names(self, name: object, scope: Scope) -> list[str] | None:
        """Returns the names for all hosts and items, or None if any cannot be known."""
        if not is_template(name):
            return [str(name)]
        views = (view for host in self.hosts for view in self.list_views(host, scope))
        names: dict[str, None] = {}
        for view in views:
            value = self.evaluate(name, view)
            for each in value if isinstance(value, list) else [value]:
                if not isinstance(each, str) or is_template(each):
                    return None
                names[str(each)] = None
        return list(names)

    def name_handler(self, name: str, scope: Scope) -> str:
        """Ansible evaluates this without a host."""
        value = self.evaluate(name, self.combine(None, scope)) if is_template(name) else name
        return str(value) if isinstance(value, str) else name

    def list_views(self, host: str, scope: Scope) -> Iterator[Variables]:
        view = self.combine(host, scope)
        if scope.loop is None:
            yield view
            return
        variable, expression = scope.loop
        items = self.evaluate(expression, view)
        if isinstance(items, list):
            yield from ({**view, variable: item} for item in items)
        else:
            yield {key: value for key, value in view.items() if key != variable}

    def combine(self, host: str | None, scope: Scope) -> Variables:
        if host not in self.host_variables:
            self.host_variables[host] = self.modules.variables["hostvars"].raw_get(host)
        return {
            **scope.defaults,
            **self.host_variables[host],
            **self.modules.play.vars,
            **scope.variables,
            **scope.parameters,
            **self.modules.action._task.get_variable_manager().extra_vars,
            **NO_LOOKUPS,
        }

    def evaluate(self, value: object, view: Variables) -> object:
        """Returns None for any failure. If the run meets it too, Ansible reports it there."""
        templar = self.modules.action._templar
        original, templar.available_variables = templar.available_variables, view
        try:
            return templar.template(value)
        except Exception:
            return None
        finally:
            templar.available_variables = original


def load_tasks(modules: Modules, path: Path) -> object:
    options = {"trusted_as_template": True} if HAS_TRUST else {}
    return modules.action._loader.load_from_file(str(path), **options)


def load_parameters(modules: Modules, parameters: Variables) -> Scope:
    """Reads the `vars` of a service's role as Ansible will, so that literal text stays literal."""
    if not parameters:
        return Scope()
    text = yaml.dump(parameters, Dumper=Dumper)
    trusted = template.trust_as_template(text) if HAS_TRUST else text
    return Scope(parameters=modules.action._loader.load(trusted))


def may_stand_for(name_template: str, name: str) -> bool:
    """Only the text before the first marker and after the last is certain."""
    start, end = name_template.partition("{")[0], name_template.rpartition("}")[2]
    return name.startswith(start) and name.endswith(end)


def as_map(value: object) -> Variables:
    return value if isinstance(value, Mapping) else {}
