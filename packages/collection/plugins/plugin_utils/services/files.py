"""Writes files with the modules `copy` and `file`."""

from __future__ import annotations

import posixpath
import re
import stat

from .claims import is_current
from .components import File, Service
from .diffs import describe_new_lines
from .failure import ServiceError
from .modules import describe_failure
from .run import Run
from .validation import describe_rejection, report_validation

CONTEXT_PARTS = ("seuser", "serole", "setype", "selevel")


def find_outdated(run: Run, service: Service) -> list[File]:
    return [file for file in service.present_files if not is_current(run, file)]


def is_mask(run: Run, file: File) -> bool:
    return file.is_for_systemd and run.host.files[file.path].link == "/dev/null"


def warn_of_readable_secrets(run: Run, service: Service) -> None:
    for file in service.present_files:
        if file.mode and int(file.mode, 8) & stat.S_IROTH and run.render(file).is_secret:
            run.warn(
                f"{service.name}, {file.component}: {file.path} may hold a secret, "
                "and every user of the host can read it; change its `mode`"
            )


def write_files(run: Run, service: Service, files: list[File]) -> None:
    homeless = [file for file in files if not run.host.files[file.path].has_folder]
    if not run.modules.is_check:
        for folder in sorted({posixpath.dirname(file.path) for file in homeless}):
            path = run.settings.root + folder
            run.modules.run("ansible.legacy.file", {"path": path, "state": "directory"})
    for file in files:
        write_file(run, service, file)


def write_file(run: Run, service: Service, file: File) -> None:
    path = run.settings.root + file.path
    content = run.render(file)
    state = run.host.files[file.path]
    is_new_content = not run.host.has_content(file, content.data)
    shows_content = run.modules.wants_diff and is_new_content and not content.is_secret
    hides_old_content = shows_content and state.exists and not state.is_public
    if hides_old_content:
        run.diffs.append(describe_new_lines(run, path, content.data))
        shows_content = False
    attributes = {"owner": file.owner, "group": file.group, "mode": file.mode}
    attributes = {name: value for name, value in attributes.items() if value is not None}
    if file.is_validated_alone and is_new_content:
        report_validation(run, str(file.validate))
    if shows_content or not run.modules.is_check:
        context = dict(zip(CONTEXT_PARTS, file.selinux.split(":", 3))) if file.selinux else {}
        arguments = {"dest": path, **attributes, **context}
        if file.is_validated_alone and not run.settings.root:
            arguments["validate"] = re.sub("%(?!s)", "%%", str(file.validate))
        result = run.modules.attempt_copy(content.data, arguments, diff=shows_content)
        if "exit_status" in result:
            raise ServiceError(describe_rejection(run, service, file, result))
        if result.get("failed"):
            raise ServiceError(f"cannot write {file.path}: {describe_failure(result)}")
        if not result.get("changed"):
            return
        if shows_content:
            run.diffs += [{**diff, "after_header": path} for diff in result["diff"]]
    details = [f"{name} {value}" for name, value in attributes.items()]
    details += [f"context {file.selinux}"] if file.selinux else []
    details += ["content not shown"] if content.is_secret and is_new_content else []
    details += ["old content not shown"] if hides_old_content else []
    details += [f"replaces a link to {state.link}"] if state.link else []
    verb = "write" if is_new_content else "set the attributes of"
    run.changed_keys.add(file.key)
    run.report_change(f"{verb} {path}" + (f" ({', '.join(details)})" if details else ""))
