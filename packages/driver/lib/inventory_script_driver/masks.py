"""Changes what Ansible finds in variables files, for an import that leaves some of them in place.

Takes effect when it is imported. Files are identified by their real paths.
"""

import os
from functools import cache
from typing import Any

from ansible.parsing.dataloader import DataLoader

from .log import attempt
from .patch import wraps

# The files that count as empty, and those among them that Ansible has asked for.
hidden: set[str] = set()
missed: set[str] = set()
# The text that stands for each value of a file. It shows which file wins, even among equal values.
marks: dict[str, str] = {}
# The variables that marked files lose, because others stand for them.
dropped: set[str] = set()
# The edited copy that is read in place of a file.
copies: dict[str, str] = {}

# Ansible loads the file of a group again for each of its hosts.
find_real_path = cache(os.path.realpath)


def mark(value: object, text: str) -> object:
    """Maps keep their keys, because Ansible may merge them."""
    if isinstance(value, dict):
        return {key: mark(item, text) for key, item in value.items()} or {text: text}
    return text


@wraps(DataLoader, "load_from_file")
def load_file(load: Any, loader: Any, file_name: str, *args: Any, **options: Any) -> Any:
    if not hidden and not marks and not copies:
        return load(loader, file_name, *args, **options)
    path = find_real_path(os.fsdecode(file_name))
    if path in hidden:
        missed.add(path)
        return {}
    data = load(loader, copies.get(path, file_name), *args, **options)
    # An inventory plugin such as `constructed` needs the real values.
    if not isinstance(data, dict) or path not in marks or "source" in attempt:
        return data
    return {key: mark(value, marks[path]) for key, value in data.items() if key not in dropped}
