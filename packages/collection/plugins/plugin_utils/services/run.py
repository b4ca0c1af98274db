"""What the steps of one task share: the host, its latest state, and the report."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from .components import File, Process, Service
from .host import HostState, UnitState, inspect_host
from .modules import Modules, Result
from .settings import Settings
from .templates import Content, render


@dataclass(frozen=True)
class Start:
    """A daemon that was started or restarted, and its state right after that."""

    process: Process
    verb: str
    state: UnitState


class Run:
    def __init__(self, modules: Modules, settings: Settings) -> None:
        self.modules = modules
        self.settings = settings
        self.report: list[str] = []
        self.diffs: list[Any] = []
        self.changed = False
        self.changed_keys: set[str] = set()
        """The packages and files that this task changed, or would change in check mode."""
        self.unsettled: dict[str, Start] = {}
        """By their units, the daemons that have yet to keep running for `services_settle`."""
        self.restored_paths: set[str] = set()
        self.contents: dict[str, Content] = {}
        self.host = HostState()

    def inspect(self, services: list[Service]) -> None:
        self.host = inspect_host(self.modules, self.settings, services)

    def render(self, file: File) -> Content:
        if file.path not in self.contents:
            self.contents[file.path] = render(self.modules, file)
        return self.contents[file.path]

    def has_secrets(self, service: Service) -> bool:
        """Whether the output of a program that reads the service's files may hold a secret.

        Nothing is known about an original that is back in place, so it counts as sensitive.
        """
        return any(
            file.sensitive or file.path in self.restored_paths for file in service.files
        ) or any(self.render(file).is_secret for file in service.present_files)

    def warn(self, message: str) -> None:
        self.modules.passed_on.setdefault("warnings", []).append(message)

    def report_change(self, line: str) -> None:
        self.changed = True
        self.report.append(line)

    def summarise(self) -> Result:
        diff = {"diff": self.diffs} if self.diffs and self.modules.wants_diff else {}
        return {**self.modules.passed_on, "changed": self.changed, "report": self.report, **diff}
