"""Reads the services of a host from its variables. Their text is literal, so none is evaluated."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from graphlib import TopologicalSorter
from typing import Any

from .components import File, Package, Process, Service, Tasks, Trigger
from .failure import ServiceError
from .fields import DEFINITION, EJECTED_MARKER, find_unknown_fields
from .parameters import read_parameters
from .settings import Settings

Fields = Mapping[str, Any]

NEEDED_FOR_REMOVAL = (".package", ".path", ".unit", ".timeout")

# What the inventory gives for a field that an upstream has not published yet.
UNKNOWN = re.compile(r"\{\{ undef\(\) \| mandatory\('known after upstream apply: (.*)'\) \}\}")


def read_services(variables: Fields, settings: Settings) -> list[Service]:
    """Returns the selected services in ascending order."""
    return [
        read_service(assignment, variables, settings)
        for assignment in select_assignments(variables, settings)
    ]


def select_assignments(variables: Fields, settings: Settings) -> list[Fields]:
    assignments = sorted(variables.get("inventory_services", []), key=lambda each: each["order"])
    return [each for each in assignments if not settings.only or each["name"] in settings.only]


def find_definition(assignment: Fields, variables: Fields) -> Fields:
    """Leaves out the fields that are not known yet."""
    definition = variables.get(assignment.get("definition", ""))
    if definition is None:
        raise ServiceError(
            f"{assignment['name']}: the inventory does not pass the definitions of services to "
            "Ansible; remove `service_groups: false` from it"
        )
    processes = {k: v for k, v in definition["processes"].items() if k != EJECTED_MARKER}
    return drop_unknown({**definition, "processes": processes})


def find_awaited(value: object) -> str | None:
    """Returns the export that a field waits for."""
    match = UNKNOWN.fullmatch(value) if isinstance(value, str) else None
    return match[1] if match else None


def drop_unknown(fields: Fields) -> Fields:
    return {
        key: drop_unknown(value) if isinstance(value, Mapping) else value
        for key, value in fields.items()
        if not find_awaited(value)
    }


def list_unknown(fields: Fields, prefix: str = "") -> Iterator[tuple[str, str]]:
    for key, value in fields.items():
        if isinstance(value, Mapping):
            yield from list_unknown(value, f"{prefix}{key}.")
        elif export := find_awaited(value):
            yield f"{prefix}{key}", export


def list_definitions(variables: Fields) -> list[tuple[Fields, Fields]]:
    """Returns all assignments of the host, selected or not, each with its definition."""
    assignments = variables.get("inventory_services", [])
    return [(each, find_definition(each, variables)) for each in assignments]


def find_declared_packages(variables: Fields, state: str) -> dict[str, str]:
    """Maps each package's key, without an architecture, to its service, if that has this state."""
    return {
        f"{fields['type']}:{fields['package'].partition(':')[0]}": assignment["name"]
        for assignment, definition in list_definitions(variables)
        for fields in definition["binaries"].values()
        if assignment["state"] == state and "package" in fields
    }


def has_owner(unit: str, variables: Fields) -> bool:
    return any(
        fields.get("unit") == unit and not fields.get("shared")
        for _, definition in list_definitions(variables)
        for fields in definition["processes"].values()
    )


def read_service(assignment: Fields, variables: Fields, settings: Settings) -> Service:
    name = str(assignment["name"])
    is_present = assignment["state"] == "present"
    definition = find_definition(assignment, variables)
    require_supported(name, definition)
    require_known(name, is_present, variables[assignment["definition"]])
    source = definition.get("source")

    def read_files(prefix: str, declared: Fields) -> list[File]:
        files = [read_file(f"{prefix}.{key}", each, settings) for key, each in declared.items()]
        return [
            replace(file, declared_in=source, is_absent=file.is_absent or not is_present)
            for file in files
        ]

    packages = [
        read_package(f"binary.{key}", fields) for key, fields in definition["binaries"].items()
    ]
    files = read_files("config", definition["configs"])
    triggers: dict[str, Trigger] = {package.component: package for package in packages}
    triggers.update({file.component: file for file in files})
    processes = []
    for key, fields in order_processes(definition["processes"]):
        unit_file = {"unit_file": fields["unit_file"]} if "unit_file" in fields else {}
        unit_files = read_files(f"process.{key}", {**unit_file, **fields.get("overrides", {})})
        files += unit_files
        process = Process(
            f"process.{key}",
            unit=fields["unit"],
            is_running=is_present and fields["state"] == "running",
            enabled=is_present and fields.get("enabled"),
            timeout=fields["timeout"],
            restart_on=[*unit_files, *(triggers[each] for each in fields["restart_on"])],
            reload_on=[triggers[each] for each in fields["reload_on"]],
            record=fields["unit"],
        )
        if fields.get("shared"):
            process = replace(
                process,
                is_shared=True,
                is_running=True,
                enabled=process.enabled or None,
                record=f"{name}.shared.{process.unit}",
                may_start=is_present and not has_owner(process.unit, variables),
            )
        processes.append(process)
    return Service(name, is_present, packages, files, processes, read_tasks(assignment, definition))


def read_tasks(assignment: Fields, definition: Fields) -> Tasks:
    return Tasks(
        pre_tasks=definition.get("pre_tasks"),
        roles=list(definition.get("roles", [])),
        post_tasks=definition.get("post_tasks"),
        roles_folder=assignment.get("roles_folder"),
        parameters=read_parameters(definition),
    )


def order_processes(declared: Fields) -> list[tuple[str, Fields]]:
    """Sockets that wait for nothing come first: systemd cannot start one after its service."""
    graph = {key: fields["after"] for key, fields in declared.items()}
    return sorted(
        ((key, declared[key]) for key in TopologicalSorter(graph).static_order()),
        key=lambda item: bool(item[1]["after"]) or not item[1]["unit"].endswith(".socket"),
    )


def require_supported(service: str, definition: Fields) -> None:
    unknown = ", ".join(f"`{path}`" for path in find_unknown_fields(definition, DEFINITION))
    if unknown:
        raise ServiceError(
            f"{service}: this release of the role does not know {unknown}; "
            "run `inventory-script collection install`"
        )


def require_known(service: str, is_present: bool, definition: Fields) -> None:
    """A field that is not known yet must not pass for its default."""
    faults = [
        f"{service}, {path}: `{export}` is not known yet; "
        "run `inventory-script apply` in its inventory"
        for path, export in sorted(list_unknown(definition))
        if is_present or path.endswith(NEEDED_FOR_REMOVAL)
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
    template = fields.get("template", {})
    host_only = () if settings.root else ("owner", "group", "selinux")
    return File(
        component,
        fields["path"],
        sensitive,
        is_absent=fields.get("state") == "absent",
        is_declared_absent=fields.get("state") == "absent",
        copy_file=fields.get("copy", {}).get("file"),
        validate=fields.get("validate"),
        template_file=template.get("file"),
        template_text=template.get("inline"),
        is_literal=bool(template.get("literal")),
        mode=fields.get("mode", "0600" if sensitive else None),
        **{name: fields.get(name) for name in host_only},
    )
