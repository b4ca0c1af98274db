"""Tells whether git-crypt protects a file. In an unlocked clone, only Git's attributes show it."""

from __future__ import annotations

import functools
import os
import subprocess
from pathlib import Path

# Git sets these in hooks. They would point it at another repository than that of the file.
HOOK_VARIABLES = ("GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_PREFIX", "GIT_COMMON_DIR")


@functools.cache
def is_of_git_crypt(path: str) -> bool:
    """Git is only asked if a `.gitattributes` above the file names git-crypt."""
    target = Path(os.path.realpath(path))
    may_be_protected = False
    for folder in target.parents:
        may_be_protected = may_be_protected or names_git_crypt(folder / ".gitattributes")
        if os.path.exists(folder / ".git"):
            return may_be_protected and has_filter(folder, target)
    return False


def names_git_crypt(attributes: Path) -> bool:
    return os.path.isfile(attributes) and b"filter=git-crypt" in attributes.read_bytes()


def has_filter(work_tree: Path, target: Path) -> bool:
    """The filter of a named key is `git-crypt-NAME`. If Git cannot tell, the file is protected."""
    command = ["git", "-c", "core.fsmonitor=false", "check-attr", "-z", "filter", "--", str(target)]
    env = {name: value for name, value in os.environ.items() if name not in HOOK_VARIABLES}
    try:
        answer = subprocess.run(command, cwd=work_tree, env=env, capture_output=True, check=True)
    except (OSError, subprocess.CalledProcessError):
        return True
    return b"\0filter\0git-crypt" in answer.stdout
