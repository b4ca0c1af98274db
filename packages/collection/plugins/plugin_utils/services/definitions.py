"""Reads the services of a host from its variables.

Fields are evaluated one by one, so a value that is not known yet fails only where it is needed.
"""

from __future__ import annotations

from collections.abc import Mapping
from graphlib import TopologicalSorter
from typing import Any

from ansible.errors import AnsibleError
from ansible.template import Templar

from .components import File, Package, Process, Service, Trigger
from .failure import ServiceError
from .settings import Settings

Fields = Mapping[str, Any]


def read_services(variables: Fields, templar: Templar, settings: Settings) -> list[Service]:
    """Returns the selected services in ascending order."""
    assignments = templar.template(variables.get("inventory_services", []))
    return [
        DefinitionReader(assignment, templar, settings).read_service(variables)
        for assignment in sorted(assignments, key=lambda assignment: assignment["order"])
        if not settings.only or assignment["name"] in settings.only
    ]


class DefinitionReader:
    def __init__(self, assignment: Fields, templar: Templar, settings: Settings) -> None:
        self.name = str(assignment["name"])
        self.is_present = assignment["state"] == "present"
        self.variable = assignment.get("definition", "")
        self.templar = templar
        self.settings = settings

    def read_service(self, variables: Fields) -> Service:
        if self.variable not in variables:
            raise ServiceError(
                f"{self.name}: the inventory does not pass the definitions of services to Ansible; "
                "remove `service_groups: false` from it"
            )
        definition = variables[self.variable]
        packages = [
            self.read_package(f"binary.{name}", fields)
            for name, fields in definition["binaries"].items()
        ]
        files = [
            self.read_file(f"config.{name}", fields)
            for name, fields in definition["configs"].items()
        ]
        triggers: dict[str, Trigger] = {package.component: package for package in packages}
        triggers.update({file.component: file for file in files})
        processes = []
        declared = definition["processes"]
        order = TopologicalSorter({name: declared[name]["after"] for name in declared})
        for name in order.static_order():
            unit_files = self.read_unit_files(f"process.{name}", declared[name])
            files += unit_files
            processes.append(
                self.read_process(f"process.{name}", declared[name], unit_files, triggers)
            )
        return Service(self.name, self.is_present, packages, files, processes)

    def read_package(self, component: str, fields: Fields) -> Package:
        return Package(
            component,
            type=fields["type"],
            name=self.evaluate(component, fields, "package"),
            version=self.evaluate(component, fields, "version") if self.is_present else None,
            manager=self.evaluate(component, fields, "manager") or "apt",
        )

    def read_file(self, component: str, fields: Fields) -> File:
        path = self.evaluate(component, fields, "path")
        if not self.is_present:
            return File(component, path)
        sensitive = bool(self.evaluate(component, fields, "sensitive"))
        host_only = () if self.settings.root else ("owner", "group", "selinux")
        return File(
            component,
            path,
            sensitive,
            template_file=self.evaluate(component, fields["template"], "file"),
            template_text=self.evaluate(component, fields["template"], "inline"),
            is_literal=bool(fields["template"].get("literal")),
            mode=self.evaluate(component, fields, "mode") or ("0600" if sensitive else None),
            **{name: self.evaluate(component, fields, name) for name in host_only},
        )

    def read_unit_files(self, component: str, process: Fields) -> list[File]:
        unit_file = {"unit_file": process["unit_file"]} if "unit_file" in process else {}
        return [
            self.read_file(f"{component}.{name}", fields)
            for name, fields in {**unit_file, **process.get("overrides", {})}.items()
        ]

    def read_process(
        self, component: str, fields: Fields, unit_files: list[File], triggers: dict[str, Trigger]
    ) -> Process:
        return Process(
            component,
            unit=self.evaluate(component, fields, "unit"),
            is_running=self.is_present and self.evaluate(component, fields, "state") == "running",
            enabled=self.is_present and self.evaluate(component, fields, "enabled"),
            timeout=self.evaluate(component, fields, "timeout"),
            restart_on=[*unit_files, *(triggers[name] for name in fields["restart_on"])],
            reload_on=[triggers[name] for name in fields["reload_on"]],
        )

    def evaluate(self, component: str, fields: Fields, name: str) -> Any:
        """The inventory marks its text as literal; only an unknown value is a template."""
        value = fields.get(name)
        try:
            return self.templar.template(value) if isinstance(value, str) else value
        except AnsibleError as error:
            raise ServiceError(f"{self.name}, {component}, {name}: {error}") from None
