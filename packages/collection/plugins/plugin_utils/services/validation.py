"""Runs the `validate` commands of a service, and puts the previous files back if one fails.

The host keeps the previous files until the new ones have passed. If a run ends before that, the
next one finds them, and puts them back before it does anything else.
"""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from contextlib import contextmanager

from .components import File, Service
from .failure import ServiceError
from .host import PREVIOUS_FOLDER
from .modules import Result, describe_failure
from .pending import record_triggers
from .run import Run


@contextmanager
def validating(
    run: Run, service: Service, changing: list[File], *, keeps_copies: bool = False
) -> Iterator[None]:
    """The body changes the files. If anything fails, the host has the previous ones again.

    With `keeps_copies`, the caller must restore or discard the previous files afterwards.
    """
    by_command = {
        file.validate: file
        for file in service.files
        if file.validate and not file.is_validated_alone
    }
    # The module `copy` checks a single file before it replaces it.
    needs_copies = by_command or (len(changing) > 1 and any(file.validate for file in changing))
    if run.modules.is_check or not (keeps_copies or (needs_copies and not run.settings.root)):
        yield
        for command in by_command:
            report_validation(run, command)
        return
    keep_previous(run, "save", service=service.name, paths=[file.path for file in changing])
    try:
        yield
        for command, file in by_command.items():
            report_validation(run, command)
            if run.settings.root:
                continue
            result = run.modules.attempt("ansible.legacy.command", {"argv": shlex.split(command)})
            if result.get("rc") != 0:
                raise ServiceError(describe_rejection(run, service, file, result))
    except ServiceError as error:
        raise ServiceError(f"{error}\n{roll_back(run)}") from None
    if not keeps_copies:
        keep_previous(run, "discard")


def roll_back(run: Run) -> str:
    try:
        keep_previous(run, "restore")
    except ServiceError as error:
        return f"{error}; the next run tries again"
    return "The previous files are back."


def restore_unchecked(run: Run, services: list[Service]) -> None:
    """Undoes what an earlier run wrote but did not validate, whichever service that was."""
    if (run.settings.root and not run.settings.manages_units) or not run.host.unchecked:
        return
    name = run.host.unchecked["service"]
    if not run.modules.is_check:
        # A unit may have started with those files.
        record_triggers(run, [service for service in services if service.name == name])
        keep_previous(run, "restore")
        run.inspect(services)
    run.report_change(f"restore the files of {name}, which an earlier run did not validate")


def keep_previous(run: Run, step: str, **arguments: object) -> None:
    root = run.settings.root
    arguments = {"folder": root + PREVIOUS_FOLDER, "root": root, "step": step, **arguments}
    run.modules.run("inventory_script.core.previous_files", arguments)


def report_validation(run: Run, command: str) -> None:
    if run.settings.root:
        run.report.append(f"skipped: validate with `{command}` (below services_root)")
    else:
        run.report.append(f"validate with `{command}`")


def describe_rejection(run: Run, service: Service, file: File, result: Result) -> str:
    code = result.get("exit_status", result.get("rc"))
    output = "\n".join(
        filter(None, (result.get(name, "").strip() for name in ("stdout", "stderr")))
    )
    if output and run.has_secrets(service):
        output = "Its output is hidden, because the service has a sensitive file."
    return (
        f"{service.name}, {file.component}: `{file.validate}` failed with exit code {code}\n"
        f"{output or describe_failure(result)}"
    )
