"""The command in the shebang of an inventory. `src/tools/doctor/shebang.ts` follows the same rules."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable
from itertools import takewhile
from typing import NamedTuple

PROGRAM = "inventory-script"

# Also with a version, as for npx, or as the standalone binary.
PROGRAM_NAME = re.compile(rf"{PROGRAM}(?:@.+|-linux-\w+|\.\w+)?")
OPTIONS_WITH_VALUE = "-u", "--unset", "-C", "--chdir", "-P"

# The syntax of `env -S`, in which `\_` is a space.
WORD = re.compile(r"""(?:'[^']*'|"(?:\\.|[^"\\])*"|\\[^_]|[^\s\\])+|\\_""")
QUOTED = re.compile(r"""'([^']*)'|"((?:\\.|[^"\\])*)"|\\.|\$\{\w+\}""")
ESCAPED = re.compile(r"\\(.)|\$\{(\w+)\}")
ESCAPES = {"_": " ", "n": "\n", "t": "\t"}


class Shebang(NamedTuple):
    """For `#!/usr/bin/env -S A=b with-login inventory-script --tag web`."""

    settings: list[str]  # A=b
    wrapper: list[str]  # with-login
    program: str
    flags: list[str]

    def start(self, program: str) -> list[str]:
        """Returns the words before the flags, with this word for the program."""
        # Without `env`, a missing program can be told from one that fails.
        return [*(["env", *self.settings] if self.settings else []), *self.wrapper, program]

    def changes_path(self) -> bool:
        return any(word.startswith("PATH=") for word in self.settings)


def read_shebang(path: str) -> Shebang:
    """A file without a shebang stands for the bare name of the program."""
    with open(path, "rb") as file:
        line = os.fsdecode(file.readline()).removeprefix("\ufeff").partition("\r")[0]
    words = split_words(line[2:]) if line.startswith("#!") else []
    settings: list[str] = []
    if words and os.path.basename(words[0]) == "env":
        settings, words = split_settings(words[1:])
    words = words or [PROGRAM]
    names = (os.path.basename(word) for word in words)
    index = next((at for at, name in enumerate(names) if PROGRAM_NAME.fullmatch(name)), 0)
    return Shebang(settings, words[:index], words[index], words[index + 1 :])


def split_words(line: str) -> list[str]:
    written = takewhile(lambda word: not word.startswith("#"), WORD.findall(line))
    words = [(word, QUOTED.sub(unquote, word)) for word in written if word != r"\_"]
    return [value for word, value in words if value or word[0] in "'\""]


def unquote(match: re.Match[str]) -> str:
    if match[1] is not None:
        return match[1]
    return ESCAPED.sub(unescape, match[0] if match[2] is None else match[2])


def unescape(match: re.Match[str]) -> str:
    return os.environ.get(match[2], "") if match[2] else ESCAPES.get(match[1], match[1])


def split_settings(words: list[str]) -> tuple[list[str], list[str]]:
    """Separates the options and assignments of `env` from its command."""
    first = [re.sub(r"^(?:-S|--split-string=?)", "", word) for word in words[:1]]
    words = [*filter(None, first), *words[1:]]
    for index, (before, word) in enumerate(zip(["", *words], words)):
        if "=" not in word and not word.startswith("-") and before not in OPTIONS_WITH_VALUE:
            return words[:index], words[index:]
    return words, []


def replace_flag(flags: list[str], flag: str, values: Iterable[str]) -> list[str]:
    """Replaces every `flag VALUE` and `flag=VALUE` with the given values."""
    kept = [
        word
        for before, word in zip(["", *flags], flags)
        if flag not in (before, word.partition("=")[0])
    ]
    return kept + [f"{flag}={value}" for value in values]
