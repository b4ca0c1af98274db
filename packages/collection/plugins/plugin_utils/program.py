"""Runs inventory-script, and explains why that failed."""

from __future__ import annotations

import json
import re
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from typing import IO

from ansible.errors import AnsibleParserError
from ansible.utils.display import Display

from .listing import FORMAT, Listing
from .shebang import PROGRAM

# How the program refuses this format.
FORMAT_REFUSED = re.compile(r"inventory-script: --plugin-format\b")
ASSIGNMENT = re.compile(r"^(\w+=).*", re.DOTALL)
EXIT_MISUSE = 2
EXIT_NOT_FOUND = 127

# Reads the lines after the one with the format.
Decoder = Callable[[Iterator[bytes]], Listing]


class UnfitProgram(AnsibleParserError):
    """The version of the program does not fit this collection."""


class MissingProgram(AnsibleParserError):
    def __init__(self, name: str, reason: str) -> None:
        step = f"install {PROGRAM} on the PATH" if name == PROGRAM else "install what is missing"
        super().__init__(
            f"cannot run `{name}` ({reason});"
            f" {step}, or set INVENTORY_SCRIPT_EXECUTABLE to the path of the program"
        )


def run_program(program: list[str], arguments: list[str], decode: Decoder) -> Listing:
    """Returns the whole inventory, or raises an `AnsibleParserError`."""
    # The assignments of a shebang can hold values from the environment.
    name = " ".join(ASSIGNMENT.sub(r"\1…", word) for word in program)
    command = [*program, *arguments, "--list", f"--plugin-format={FORMAT}"]
    with tempfile.TemporaryFile() as errors:
        try:
            process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=errors)
        except OSError as error:
            raise MissingProgram(name, error.strerror or str(error)) from None
        with process:
            listing = read_output(process.stdout, decode) if process.stdout else None
        errors.seek(0)
        messages = errors.read().decode(errors="replace").strip()
    code = process.returncode
    if code == EXIT_NOT_FOUND:
        raise MissingProgram(name, " ".join(messages.split()))
    if code != 0 and not (code == EXIT_MISUSE and FORMAT_REFUSED.match(messages)):
        ending = f"exit code {code}" if code > 0 else f"signal {-code}"
        raise AnsibleParserError(messages or f"`{name}` ended with {ending} and no message")
    if listing is None:
        own = program[-1] if program[0] == "env" else name
        raise UnfitProgram(
            f"the version of `{name}` does not fit the collection inventory_script.core;"
            f" update {PROGRAM}, then run `{own} collection install`"
        )
    if messages:
        Display().warning(messages)
    return listing


def read_output(output: IO[bytes], decode: Decoder) -> Listing | None:
    """Reads to the end, so that the exit code is the program's own. None for another format."""
    try:
        if json.loads(output.readline()) == {"format": FORMAT}:
            return decode(output)
    except ValueError:
        pass  # The output is empty, or the program ended in the middle of a line.
    output.read()
    return None
