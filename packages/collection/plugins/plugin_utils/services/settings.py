"""The variables of the role, and what they mean together."""

from __future__ import annotations

import math
import posixpath
from dataclasses import dataclass
from typing import Any

from .failure import ServiceError

# The role's argument specs have checked the values. This converts them, such as text from `-e`.
SETTINGS_SPEC = {
    "type": "dict",
    "required": True,
    "options": {
        "root": {"type": "str"},
        "only": {"type": "list", "elements": "str"},
        "package_manager": {"type": "str"},
        "service_manager": {"type": "str"},
        "restart_if_no_reload": {"type": "bool"},
        "settle": {"type": "float"},
    },
}


@dataclass(frozen=True)
class Settings:
    root: str
    """The prefix of every path; empty for the host's own file system."""
    only: list[str]
    package_manager: str
    service_manager: str
    restart_if_no_reload: bool
    settle: float
    """For how many seconds a daemon must keep running after its start."""

    @property
    def manages_units(self) -> bool:
        return self.service_manager != "none"


def read_settings(values: dict[str, Any]) -> Settings:
    folder = values["root"] or ""
    if not folder.startswith("/"):
        raise ServiceError(
            f"`services_root` must be an absolute path, not `{folder}`; "
            "`/` is the host's own file system"
        )
    only = values["only"] or []
    if "" in only:
        raise ServiceError("`services_only` has an empty name; omit it to apply all services")
    settle = values["settle"] or 0
    if not 0 <= settle < math.inf:
        raise ServiceError(f"`services_settle` must be 0 or more seconds, not `{settle:g}`")
    root = posixpath.normpath(folder).rstrip("/")

    def choose_manager(name: str) -> str:
        return "none" if root and values[name] == "auto" else str(values[name])

    return Settings(
        root=root,
        only=only,
        package_manager=choose_manager("package_manager"),
        service_manager=choose_manager("service_manager"),
        restart_if_no_reload=bool(values["restart_if_no_reload"]),
        settle=settle,
    )
