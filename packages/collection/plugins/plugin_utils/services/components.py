"""The services of a host and their components, as the role works with them."""

from __future__ import annotations

import posixpath
from dataclasses import dataclass
from typing import Union

# In the order in which systemd prefers them.
UNIT_FOLDERS = tuple(
    f"{prefix}/systemd/system/" for prefix in ("/etc", "/run", "/usr/local/lib", "/lib", "/usr/lib")
)


@dataclass(frozen=True)
class Package:
    component: str
    type: str
    name: str
    version: str | None
    manager: str

    @property
    def spec(self) -> str:
        """The package and its version, as its package manager writes them."""
        separator = "=" if self.type == "deb" else "-"
        return f"{self.name}{separator}{self.version}" if self.version else self.name

    @property
    def key(self) -> str:
        return f"{self.type}:{self.name}"


@dataclass(frozen=True)
class File:
    """A config, a unit file or a drop-in."""

    component: str
    path: str
    sensitive: bool = False
    is_absent: bool = False
    """Whether it is to be removed, alone or with its service."""
    is_declared_absent: bool = False
    """Whether it has `state: absent` itself."""
    copy_file: str | None = None
    template_file: str | None = None
    template_text: str | None = None
    is_literal: bool = False
    """Whether the text must not be rendered, because another inventory supplied its markers."""
    declared_in: str | None = None
    validate: str | None = None
    owner: str | None = None
    group: str | None = None
    mode: str | None = None
    selinux: str | None = None

    @property
    def goes_with_service(self) -> bool:
        return self.is_absent and not self.is_declared_absent

    @property
    def is_unit_file(self) -> bool:
        return self.component.startswith("process.") and self.component.endswith(".unit_file")

    @property
    def drop_in_folder(self) -> str | None:
        folder = posixpath.dirname(self.path)
        return folder if self.is_for_systemd and folder.endswith(".d") else None

    @property
    def is_validated_alone(self) -> bool:
        return "%s" in (self.validate or "")

    @property
    def is_for_systemd(self) -> bool:
        return self.path.startswith(UNIT_FOLDERS)

    @property
    def key(self) -> str:
        return self.path


Trigger = Union[Package, File]


@dataclass(frozen=True)
class Process:
    component: str
    unit: str
    is_running: bool
    enabled: bool | None
    timeout: str
    restart_on: list[Trigger]
    """Includes the unit file and the drop-ins."""
    reload_on: list[Trigger]
    record: str
    """The name under which the host keeps what this process has yet to pick up."""
    is_shared: bool = False
    may_start: bool = True
    """False for a shared unit that another service starts, or that this one is leaving."""


@dataclass(frozen=True)
class Tasks:
    """What a service leaves to ordinary Ansible."""

    pre_tasks: str | None
    roles: list[str]
    post_tasks: str | None
    roles_folder: str | None
    parameters: list[dict[str, object]]
    """The `vars` of each role."""

    @property
    def has_earlier(self) -> bool:
        """Whether any run before the components."""
        return bool(self.pre_tasks or self.roles)

    def describe(self) -> list[str]:
        return [
            *([f"pre_tasks {self.pre_tasks}"] if self.pre_tasks else []),
            *(f"role {role}" for role in self.roles),
            *([f"post_tasks {self.post_tasks}"] if self.post_tasks else []),
        ]


@dataclass(frozen=True)
class Service:
    name: str
    is_present: bool
    packages: list[Package]
    files: list[File]
    processes: list[Process]
    """Each comes after those in its `after`."""
    tasks: Tasks

    @property
    def present_files(self) -> list[File]:
        return [file for file in self.files if not file.is_absent]

    @property
    def restarts_on_packages(self) -> bool:
        return self.is_present and any(
            isinstance(trigger, Package)
            for process in self.processes
            if process.is_running
            for trigger in process.restart_on + process.reload_on
        )
