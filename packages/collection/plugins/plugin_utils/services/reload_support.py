"""Predicts whether systemd can reload a unit after the planned files are written."""

from __future__ import annotations

from ...module_utils.reload_settings import read_reload_settings
from .components import UNIT_FOLDERS, File
from .run import Run


def list_unit_names(unit: str) -> list[str]:
    """`app@one.service` also reads the files of `app@.service`."""
    stem, at, _ = unit.partition("@")
    return [unit, f"{stem}@.{unit.rpartition('.')[2]}"] if at else [unit]


def list_unit_file_paths(unit: str) -> list[str]:
    return [folder + name for name in list_unit_names(unit) for folder in UNIT_FOLDERS]


def has_unit_file(unit: str, planned: list[File]) -> bool:
    return any(file.path in list_unit_file_paths(unit) and not file.is_absent for file in planned)


def select_unit_files(unit: str, planned: list[File]) -> list[File]:
    """Returns the unit file and the drop-ins of a unit."""
    paths = list_unit_file_paths(unit)
    folders = tuple(f"{path}.d/" for path in paths)
    return [
        file
        for file in planned
        if file.path in paths or (file.path.startswith(folders) and file.path.endswith(".conf"))
    ]


def will_reload(run: Run, unit: str, planned: list[File]) -> bool:
    state = run.host.units[unit]
    own = select_unit_files(unit, planned)
    removed = [file.path for file in own if file.is_absent and run.host.files[file.path].exists]
    written = {file: run.render(file).data for file in own if not file.is_absent}
    is_current = not removed and all(run.host.has_content(*item) for item in written.items())
    if is_current and not state.is_stale and state.load_state == "loaded":
        return state.can_reload
    sources = {path: each for path, each in state.reload_settings.items() if path not in removed}
    for file, data in written.items():
        sources[file.path] = read_reload_settings(data.decode("utf-8", "replace"))
    merged: dict[str, bool] = {}
    for path in order_sources(list(sources), list_unit_file_paths(unit)):
        merged.update(sources[path])
    return any(merged.values())


def order_sources(sources: list[str], unit_file_paths: list[str]) -> list[str]:
    """Returns the unit file that counts, and then the drop-ins that count, by name."""

    def rank(path: str) -> int:
        unit_file = path.rpartition(".d/")[0] or path
        ranked = [*unit_file_paths, unit_file]
        return ranked.index(unit_file)

    by_name = {
        path.rpartition("/")[2] if path.endswith(".conf") else "": path
        for path in sorted(sources, key=rank, reverse=True)
    }
    return [by_name[name] for name in sorted(by_name)]
