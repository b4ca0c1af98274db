"""Reads the services of a host from its variables. Their text is literal, so none is evaluated."""

from __future__ import annotations

from collections.abc import Mapping
from graphlib import TopologicalSorter
from typing import Any

from .components import File, Package, Process, Service, Trigger
from .failure import ServiceError
from .settings import Settings

Fields = Mapping[str, Any]

NEEDED_FOR_REMOVAL = (".package", ".path", ".unit", ".timeout")


def read_services(variables: Fields, settings: Settings) -> list[Service]:
    """Returns the selected services in ascending order."""
    assignments = sorted(variables.get("inventory_services", []), key=lambda each: each["order"])
    return [
        read_service(assignment, variables, settings)
        for assignment in assignments
        if not settings.only or assignment["name"] in settings.only
    ]


def read_service(assignment: Fields, variables: Fields, settings: Settings) -> Service:
    name = str(assignment["name"])
    is_present = assignment["state"] == "present"
    definition = variables.get(assignment.get("definition", ""))
    if definition is None:
        raise ServiceError(
            f"{name}: the inventory does not pass the definitions of services to Ansible; "
            "remove `service_groups: false` from it"
        )
    require_known(name, is_present, variables.get("inventory_unknown", {}))
    packages = [
        read_package(f"binary.{key}", fields) for key, fields in definition["binaries"].items()
    ]
    files = [
        read_file(f"config.{key}", fields, settings)
        for key, fields in definition["configs"].items()
    ]
    triggers: dict[str, Trigger] = {package.component: package for package in packages}
    triggers.update({file.component: file for file in files})
    processes = []
    declared = definition["processes"]
    for key in TopologicalSorter({key: declared[key]["after"] for key in declared}).static_order():
        fields = declared[key]
        unit_files = read_unit_files(f"process.{key}", fields, settings)
        files += unit_files
        processes.append(
            Process(
                f"process.{key}",
                unit=fields["unit"],
                is_running=is_present and fields["state"] == "running",
                enabled=is_present and fields.get("enabled"),
                timeout=fields["timeout"],
                restart_on=[*unit_files, *(triggers[each] for each in fields["restart_on"])],
                reload_on=[triggers[each] for each in fields["reload_on"]],
            )
        )
    return Service(name, is_present, packages, files, processes)


def require_known(service: str, is_present: bool, unknown: Fields) -> None:
    """The inventory omits a field that is not known yet, which must not pass for its default."""
    prefix = f"services.{service}."
    faults = [
        f"{service}, {path.removeprefix(prefix)}: `{reference}` is not known yet; "
        "run `inventory-script apply` in its inventory"
        for path, reference in unknown.items()
        if path.startswith(prefix) and (is_present or path.endswith(NEEDED_FOR_REMOVAL))
    ]
    if faults:
        raise ServiceError("\n".join(faults))


def read_package(component: str, fields: Fields) -> Package:
    return Package(
        component,
        type=fields["type"],
        name=fields["package"],
        version=fields.get("version"),
        manager=fields.get("manager", "apt"),
    )


def read_file(component: str, fields: Fields, settings: Settings) -> File:
    sensitive = bool(fields.get("sensitive"))
    template = fields["template"]
    host_only = () if settings.root else ("owner", "group", "selinux")
    return File(
        component,
        fields["path"],
        sensitive,
        template_file=template.get("file"),
        template_text=template.get("inline"),
        is_literal=bool(template.get("literal")),
        mode=fields.get("mode", "0600" if sensitive else None),
        **{name: fields.get(name) for name in host_only},
    )


def read_unit_files(component: str, process: Fields, settings: Settings) -> list[File]:
    unit_file = {"unit_file": process["unit_file"]} if "unit_file" in process else {}
    return [
        read_file(f"{component}.{name}", fields, settings)
        for name, fields in {**unit_file, **process.get("overrides", {})}.items()
    ]
