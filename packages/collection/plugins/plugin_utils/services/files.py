"""Writes and removes files with the modules `copy` and `file`."""

from __future__ import annotations

import posixpath

from .components import File, Service
from .failure import ServiceError
from .run import Run

CONTEXT_PARTS = ("seuser", "serole", "setype", "selevel")


def find_outdated(run: Run, service: Service) -> list[File]:
    return [
        file
        for file in service.files
        if not (run.host.has_content(file, run.render(file)) and run.host.has_attributes(file))
    ]


def write_files(run: Run, files: list[File]) -> None:
    homeless = [file for file in files if not run.host.files[file.path].has_folder]
    if not run.modules.is_check:
        for folder in sorted({posixpath.dirname(file.path) for file in homeless}):
            path = run.settings.root + folder
            run.modules.run("ansible.legacy.file", {"path": path, "state": "directory"})
    for file in files:
        try:
            write_file(run, file)
        except ServiceError as error:
            raise ServiceError(f"cannot write {file.path}: {error}") from None


def write_file(run: Run, file: File) -> None:
    path = run.settings.root + file.path
    content = run.render(file)
    is_new_content = not run.host.has_content(file, content)
    shows_content = run.modules.wants_diff and is_new_content and not file.sensitive
    attributes = {"owner": file.owner, "group": file.group, "mode": file.mode}
    attributes = {name: value for name, value in attributes.items() if value is not None}
    if shows_content or not run.modules.is_check:
        context = dict(zip(CONTEXT_PARTS, file.selinux.split(":", 3))) if file.selinux else {}
        arguments = {"dest": path, "content": content, "decrypt": False, **attributes, **context}
        result = run.modules.copy(arguments, diff=shows_content)
        if not result.get("changed"):
            return
        if shows_content:
            run.diffs += [{**diff, "after_header": path} for diff in result["diff"]]
    details = [f"{name} {value}" for name, value in attributes.items()]
    details += [f"context {file.selinux}"] if file.selinux else []
    details += ["content not shown"] if file.sensitive and is_new_content else []
    verb = "write" if is_new_content else "set the attributes of"
    run.changed_keys.add(file.key)
    run.report_change(f"{verb} {path}" + (f" ({', '.join(details)})" if details else ""))


def remove_files(run: Run, files: list[File]) -> None:
    for file in reversed(files):
        path = run.settings.root + file.path
        if not run.modules.is_check:
            run.modules.run("ansible.legacy.file", {"path": path, "state": "absent"})
        run.changed_keys.add(file.key)
        run.report_change(f"remove {path}")
    folders = {posixpath.dirname(file.path) for file in files if file.is_for_systemd}
    for folder in sorted(folders):
        if folder.endswith(".d") and not run.modules.is_check:
            # This fails, as it should, if the folder holds the drop-ins of others.
            run.modules.attempt(
                "ansible.legacy.command", {"argv": ["rmdir", run.settings.root + folder]}
            )
