"""Removes files. One that goes with its service is deleted only if the service created it."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, field

from .claims import store_claims
from .components import File, Service
from .failure import ServiceError
from .files import is_mask
from .host import Claim
from .run import Run


@dataclass
class Removal:
    files: list[File] = field(default_factory=list)
    """Those that are deleted, or replaced by their originals."""
    restored: list[File] = field(default_factory=list)
    claims: dict[str, Claim | None] = field(default_factory=dict)
    """What the host remembers afterwards."""


def plan_removal(run: Run, service: Service, leaving: set[str]) -> Removal:
    """`leaving` has the keys of the packages that do not stay. A mask is the operator's."""
    removal = Removal()
    for file in service.files:
        if not file.is_absent or is_mask(run, file):
            continue
        state, claim = run.host.files[file.path], run.host.claims[file.path]
        is_own = claim is not None and claim.service == service.name
        if file.is_declared_absent:
            removal.files += [file] if state.exists else []
            removal.claims[file.path] = None
        elif claim is not None and is_own and (claim.original or claim.is_returned):
            plan_restoration(run, file, claim, removal)
        else:
            if state.exists and may_delete(run, service, file, leaving):
                removal.files.append(file)
            if is_own:
                removal.claims[file.path] = None
    return removal


def plan_restoration(run: Run, file: File, claim: Claim, removal: Removal) -> None:
    state, original = run.host.files[file.path], claim.original
    if original is None or not state.has_folder:
        return
    is_back = (state.checksum, state.link) == (original["checksum"], original["link"])
    if state.checksum in claim.checksums or (claim.is_confirmed and not state.exists):
        removal.files.append(file)
        removal.restored.append(file)
    elif state.exists and not is_back:
        keep(run, claim.service, file, "has changed since the service replaced it")
        return
    removal.claims[file.path] = Claim(claim.service, file.path, is_returned=True)


def may_delete(run: Run, service: Service, file: File, leaving: set[str]) -> bool:
    """Says why, if the file stays."""
    claim = run.host.claims[file.path]
    staying = [key.partition(":")[2] for key in run.host.owners[file.path] if key not in leaving]
    if staying:
        reason = f"belongs to {' and '.join(staying)}"
    elif claim is not None and claim.is_damaged:
        reason = "has a damaged record"
    elif claim is not None and claim.service != service.name:
        reason = f"was last managed by the service {claim.service}"
    elif is_claimed(run, file) or has_planned_content(run, file):
        return True
    elif claim is not None and claim.is_confirmed:
        reason = "has changed since the service wrote it"
    else:
        reason = "is not known to come from the service"
    keep(run, service.name, file, reason)
    return False


def is_claimed(run: Run, file: File) -> bool:
    claim = run.host.claims[file.path]
    return claim is not None and run.host.files[file.path].checksum in claim.checksums


def has_planned_content(run: Run, file: File) -> bool:
    """Whether the file is what the service would write, with or without a final newline.

    The secrets and variables of an absent service may be gone, which is no error.
    """
    if run.host.files[file.path].kind == "file" and file.has_source:
        with suppress(ServiceError):
            data = run.render(file).data.removesuffix(b"\n")
            return run.host.has_content(file, data) or run.host.has_content(file, data + b"\n")
    return False


def render_unclaimed(run: Run, services: list[Service]) -> None:
    """As for present services, this must happen before roles change any variable."""
    for file in (file for service in services for file in service.files):
        if file.goes_with_service and run.host.claims[file.path] is None:
            has_planned_content(run, file)


def keep(run: Run, service: str, file: File, reason: str) -> None:
    fix = "write `state: absent` on the config"
    if file.is_unit_file:
        fix = "replace `unit_file` with a config that has this path and `state: absent`"
    run.report.append(f"keep {run.settings.root}{file.path}, which {reason}")
    run.warn(
        f"{service}, {file.component}: {file.path} stays as it is, because it {reason}; "
        f"take it out of the service, or, to delete it, {fix}"
    )


def remove_files(run: Run, removal: Removal) -> None:
    for file in reversed(removal.files):
        if file in removal.restored:
            restore_file(run, file)
        else:
            delete_file(run, file)
        run.changed_keys.add(file.key)


def delete_file(run: Run, file: File) -> None:
    path = run.settings.root + file.path
    if not run.modules.is_check:
        run.modules.run("ansible.legacy.file", {"path": path, "state": "absent"})
    link = run.host.files[file.path].link
    run.report_change(f"remove {path}" + (f" (a link to {link})" if link else ""))


def restore_file(run: Run, file: File) -> None:
    claim = run.host.claims[file.path]
    if claim is not None and not run.modules.is_check:
        run.modules.run(
            "inventory_script.core.claim_files",
            {"root": run.settings.root, "restore": {file.path: claim.original}},
        )
    run.restored_paths.add(file.path)
    run.report_change(f"restore the original {run.settings.root}{file.path}")


def finish_removal(run: Run, service: Service, removal: Removal) -> None:
    """Call this once the files can no longer be put back. Until then, they need their claims."""
    claims = dict(removal.claims)
    gone = [file for file in service.files if file.path in claims]
    for folder in sorted({file.drop_in_folder for file in gone if file.drop_in_folder}):
        if run.host.claims[folder] is not None and not run.modules.is_check:
            # This fails, as it should, if the folder holds the drop-ins of others.
            argv = ["rmdir", run.settings.root + folder]
            if run.modules.attempt("ansible.legacy.command", {"argv": argv}).get("rc") == 0:
                claims[folder] = None
    store_claims(run, claims)
