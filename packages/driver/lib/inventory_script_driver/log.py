"""Collects what Ansible prints, with the source and the plugin that it was busy with."""

import os
import sys
import tempfile
from collections.abc import Iterator
from functools import partial
from typing import IO, Any

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.utils.display import Display

from .patch import wraps

entries: list[dict[str, Any]] = []
# What is known about the source that is being parsed, and about the file that is being loaded.
attempt: dict[str, Any] = {}
loading: dict[str, str] = {}

Display().columns = 1000000
stdout, stderr = (tempfile.TemporaryFile(buffering=0) for _ in range(2))  # noqa: SIM115
os.dup2(stdout.fileno(), 1)
os.dup2(stderr.fileno(), 2)


def take(stream: IO[str], file: IO[bytes]) -> str:
    stream.flush()
    file.seek(0)
    text = file.read().decode("utf-8", "replace")
    file.seek(0)
    file.truncate()
    return text


def measure() -> tuple[int, int]:
    """How much has been printed since the last record."""
    sys.stdout.flush()
    sys.stderr.flush()
    return stdout.tell(), stderr.tell()


def forget_since(sizes: tuple[int, int]) -> bool:
    """Drops what was printed after `measure` gave these sizes. Returns whether there was any."""
    has_grown = measure() != sizes
    for file, size in zip((stdout, stderr), sizes):
        file.seek(size)
        file.truncate()
    return has_grown


def record(**facts: object) -> None:
    entries.append(dict(facts, stdout=take(sys.stdout, stdout), stderr=take(sys.stderr, stderr)))


@wraps(InventoryManager, "_fetch_inventory_plugins")
def fetch_plugins(fetch: Any, manager: Any) -> Iterator[Any]:
    for plugin in fetch(manager):
        attempt["plugin"] = getattr(plugin, "NAME", "")
        if attempt["plugin"] == "ini":
            plugin._parse = partial(parse_ini, plugin)
        yield plugin


def parse_ini(plugin: Any, *args: Any) -> None:
    """Most errors of the plugin do not have a line number."""
    try:
        type(plugin)._parse(plugin, *args)
    finally:
        origin = getattr(plugin, "_origin", None)
        attempt["iniLine"] = getattr(origin, "line_num", getattr(plugin, "lineno", 1))


@wraps(InventoryManager, "parse_source")
def parse_source(parse: Any, manager: Any, source: str, cache: bool = False) -> Any:
    record()
    attempt["source"] = str(source)
    is_parsed = parse(manager, source, cache=cache)
    record(**{**attempt, "source": source, **({} if is_parsed else {"plugin": None})})
    attempt.clear()
    loading.clear()
    return is_parsed


@wraps(DataLoader, "load_from_file")
def load_file(load: Any, loader: Any, file_name: str, *args: Any, **options: Any) -> Any:
    # Errors in encrypted files do not always name the file.
    loading["failedFile"] = os.fsdecode(file_name)
    data = load(loader, file_name, *args, **options)
    # Anything but a map fails later, when it is merged.
    if not data or isinstance(data, dict):
        loading.clear()
    return data
