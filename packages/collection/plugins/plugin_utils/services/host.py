"""What the host has now, compared with what its services ask for."""

from __future__ import annotations

import hashlib
from dataclasses import dataclass, field
from typing import Any

from .components import File, Package, Service, Trigger
from .modules import Modules
from .settings import Settings

RECORD_FOLDER = "/var/lib/inventory-script/pending"
SUCCESS_FOLDER = "/var/lib/inventory-script/succeeded"
PREVIOUS_FOLDER = "/var/lib/inventory-script/previous"

Record = dict[str, Any]
Original = dict[str, Any]
"""The `checksum`, `link`, `uid`, `gid` and `mode` of a file that a service replaced."""


@dataclass(frozen=True)
class Claim:
    """What the host remembers about a file or a folder of drop-ins that a service made."""

    service: str
    path: str
    checksums: list[str] = field(default_factory=list)
    """Of the contents that a service may have left there."""
    original: Original | None = None
    is_confirmed: bool = False
    """False until the file is known to have been written."""
    is_returned: bool = False
    """Whether the original is back. It is then not the service's, whatever its content."""
    is_created: bool = False
    """Whether nothing was at the path before. Records of the release bc254e18 do not say."""
    is_adopted: bool = False
    """Whether the original had the content that the service first wrote."""

    @property
    def is_damaged(self) -> bool:
        return not self.service


@dataclass(frozen=True)
class FileState:
    kind: str
    """`file`, `folder`, `other` or `missing`; `blocked` if a file is in place of a folder above it;
    `variable` if Ansible's modules would expand an environment variable in the path."""
    has_folder: bool
    checksum: str | None = None
    mode: int | None = None
    uid: int | None = None
    gid: int | None = None
    context: list[str] = field(default_factory=list)
    link: str | None = None
    """The target, if it is a symbolic link."""
    is_public: bool = False
    """Whether every user can read its content."""
    is_private: bool = False
    """Whether it is a regular file that users outside its owner and groups cannot read."""

    @property
    def exists(self) -> bool:
        return self.kind not in ("missing", "blocked")


@dataclass(frozen=True)
class UnitState:
    name: str
    """Differs from the declared name if that is an alias."""
    type: str
    remains: bool
    """Whether it stays active after its program has ended."""
    triggers: list[str]
    """The units that a timer or socket starts."""
    restarts: int
    """How often systemd has restarted it on its own."""
    load_state: str
    active_state: str
    sub_state: str
    can_reload: bool
    is_stale: bool
    """Whether its files changed after systemd read them."""
    enablement: str
    reload_settings: dict[str, dict[str, bool]]
    """By the paths of its unit file and drop-ins."""

    @property
    def is_fixed(self) -> bool:
        """Whether neither `enable` nor `disable` changes it."""
        return self.enablement in ("static", "indirect", "alias", "generated", "transient")

    @property
    def is_daemon(self) -> bool:
        return self.name.endswith(".service") and self.type != "oneshot"

    @property
    def is_job(self) -> bool:
        """Whether it is inactive again after a successful start."""
        return self.type == "oneshot" and not self.remains

    @property
    def is_up(self) -> bool:
        return self.active_state in ("active", "reloading", "refreshing")

    @property
    def is_down(self) -> bool:
        return self.active_state in ("inactive", "failed")


@dataclass(frozen=True)
class HostState:
    files: dict[str, FileState] = field(default_factory=dict)
    owners: dict[str, list[str]] = field(default_factory=dict)
    """The keys of the packages to which a file belongs, if it goes with its service."""
    claims: dict[str, Claim | None] = field(default_factory=dict)
    users: dict[str, int | None] = field(default_factory=dict)
    groups: dict[str, int | None] = field(default_factory=dict)
    versions: dict[str, list[str]] = field(default_factory=dict)
    units: dict[str, UnitState] = field(default_factory=dict)
    records: dict[str, Record | None] = field(default_factory=dict)
    """None stands for a damaged record."""
    successes: dict[str, Record | None] = field(default_factory=dict)
    managers: list[str] = field(default_factory=list)
    ssh_units: list[str] = field(default_factory=list)
    """The units of the ssh servers that the module descends from."""
    unchecked: Record | None = None
    """The list of previous files, if a run ended before it had validated the new ones."""

    def has_package(self, package: Package) -> bool:
        versions = self.versions[package.key]
        return package.version in versions if package.version else any(versions)

    def has_content(self, file: File, data: bytes) -> bool:
        return self.files[file.path].checksum == make_checksum(data)

    def has_attributes(self, file: File) -> bool:
        state = self.files[file.path]
        context = file.selinux.split(":", 3) if file.selinux else []
        return (
            (file.mode is None or int(file.mode, 8) == state.mode)
            and (file.owner is None or self.users[file.owner] == state.uid)
            and (file.group is None or self.groups[file.group] == state.gid)
            and all(wanted == actual for wanted, actual in zip(context, state.context))
        )

    def fingerprint(self, trigger: Trigger) -> str:
        """Text that differs whenever the package or file does."""
        if isinstance(trigger, Package):
            # Versions are not read if packages are not managed.
            return " ".join(self.versions.get(trigger.key, []))
        state = self.files[trigger.path]
        parts = (state.kind, state.checksum, state.mode, state.uid, state.gid, *state.context)
        return " ".join(map(str, parts))


def make_checksum(data: bytes) -> str:
    return hashlib.sha1(data, usedforsecurity=False).hexdigest()


def read_claim(path: str, record: Record | None) -> Claim | None:
    if record == {}:
        return None
    try:
        return Claim(**{**(record or {}), "path": path})
    except TypeError:
        return Claim("", path)


def name_systemd_record(service: Service) -> str:
    """The record of the files that systemd itself must read again. Others are named by unit."""
    return f"{service.name}.daemon-reload"


def inspect_host(modules: Modules, settings: Settings, services: list[Service]) -> HostState:
    """Reads everything that concerns the services, with one module."""
    files = [file for service in services for file in service.files]
    packages = [package for service in services for package in service.packages]
    if settings.package_manager == "none":
        packages = []
    managed = services if settings.manages_units else []
    processes = [process for service in managed for process in service.processes]
    units = sorted({process.unit for process in processes})
    names = {
        "files": [file.path for file in files],
        "owned": [file.path for file in files if file.goes_with_service],
        "claims": [path for file in files for path in (file.path, file.drop_in_folder) if path],
        "users": sorted({file.owner for file in files if file.owner}),
        "groups": sorted({file.group for file in files if file.group}),
        "deb": [package.name for package in packages if package.type == "deb"],
        "rpm": [package.name for package in packages if package.type == "rpm"],
        "units": units,
        "records": [*(each.record for each in processes), *map(name_systemd_record, managed)],
    }
    jobs = [process.record for process in processes]
    arguments: dict[str, object] = {
        **names,
        "root": settings.root,
        "owned": [settings.root + path for path in names["owned"]],
        "files": [settings.root + path for path in names["files"]],
        "records": [
            *(f"{settings.root}{RECORD_FOLDER}/{name}" for name in names["records"]),
            *(f"{settings.root}{SUCCESS_FOLDER}/{name}" for name in jobs),
            f"{settings.root}{PREVIOUS_FOLDER}/files.json",
        ],
        "needs_systemd": bool(units) and settings.service_manager == "auto",
    }
    answer = modules.run("inventory_script.core.inspect_host", arguments)["host"]
    found = {kind: dict(zip(names[kind], answer[kind])) for kind in names}
    return HostState(
        files={path: FileState(**state) for path, state in found["files"].items()},
        owners=found["owned"],
        claims={path: read_claim(path, record) for path, record in found["claims"].items()},
        users=found["users"],
        groups=found["groups"],
        versions={package.key: found[package.type][package.name] for package in packages},
        units={unit: UnitState(**state) for unit, state in found["units"].items()},
        records=found["records"],
        successes=dict(zip(jobs, answer["records"][len(names["records"]) :])),
        managers=answer["managers"],
        ssh_units=answer["ssh_units"],
        unchecked=answer["records"][-1],
    )
