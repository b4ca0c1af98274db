"""Removes files. One that goes with its service is deleted only if the service created it.

If its record does not tell, a copy is saved first. Equal content is no evidence of ownership.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from .claims import describe_original, store_claims
from .components import File, Service
from .files import is_mask
from .host import Claim
from .run import Run


@dataclass
class Removal:
    files: list[File] = field(default_factory=list)
    """Those that are deleted, or replaced by their originals."""
    restored: list[File] = field(default_factory=list)
    undecided: list[File] = field(default_factory=list)
    """Those that are deleted although they may have been there before the service."""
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
                if claim is not None and not claim.is_created:
                    removal.undecided.append(file)
            if is_own:
                removal.claims[file.path] = None
    return removal


def plan_restoration(run: Run, file: File, claim: Claim, removal: Removal) -> None:
    state, original = run.host.files[file.path], claim.original
    if original is None or not state.has_folder:
        return
    is_back = (state.checksum, state.link) == (original["checksum"], original["link"])
    # A record has no SELinux context, so only the copy can bring that back.
    if claim.is_adopted and describe_original(state) == original and not file.selinux:
        run.report.append(f"keep the original {run.settings.root}{file.path}")
    elif state.checksum in claim.checksums or (claim.is_confirmed and not state.exists):
        removal.files.append(file)
        removal.restored.append(file)
    elif state.exists and not is_back:
        keep(run, claim.service, file, "has changed since the service replaced it")
        return
    if claim.is_adopted:
        run.warn(
            f"{claim.service}, {file.component}: {file.path} is left as it was before the first "
            "recorded deployment; it already had the service's content then, so an earlier release "
            f"may have written it; to delete it, {describe_deletion(file)}"
        )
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
    elif is_claimed(run, file):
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


def describe_deletion(file: File) -> str:
    if file.is_unit_file:
        return "replace `unit_file` with a config that has this path and `state: absent`"
    return "write `state: absent` on the config"


def keep(run: Run, service: str, file: File, reason: str) -> None:
    run.report.append(f"keep {run.settings.root}{file.path}, which {reason}")
    run.warn(
        f"{service}, {file.component}: {file.path} stays as it is, because it {reason}; "
        f"take it out of the service, or, to delete it, {describe_deletion(file)}"
    )


def remove_files(run: Run, service: Service, removal: Removal) -> None:
    for file in removal.undecided:
        save_copy(run, service, file)
    for file in reversed(removal.files):
        if file in removal.restored:
            restore_file(run, file)
        else:
            delete_file(run, file)
        run.changed_keys.add(file.key)


def save_copy(run: Run, service: Service, file: File) -> None:
    saved = run.modules.run(
        "inventory_script.core.save_copy", {"root": run.settings.root, "path": file.path}
    )
    run.report_change(f"save a copy of {run.settings.root}{file.path} as {saved['copy']}")
    verb = "would be" if run.modules.is_check else "is"
    run.warn(
        f"{service.name}, {file.component}: {file.path} {verb} deleted, but its record is from an "
        "earlier release, and does not say whether the service created it; "
        f"a copy {verb} saved as {saved['copy']}; if the host needs the file, put it back with "
        f"owner {saved['owner']}, group {saved['group']} and mode {saved['mode']}"
    )


def save_original(run: Run, service: Service, file: File) -> None:
    """The original goes with its record, and `state: absent` forbids putting it back."""
    claim = run.host.claims[file.path]
    if claim is None or not (claim.original or claim.is_damaged):
        return
    arguments: dict[str, object] = {"root": run.settings.root, "path": file.path, "original": True}
    copy = run.modules.run("inventory_script.core.save_copy", arguments).get("copy")
    if copy is None:
        return
    run.report_change(f"save the original of {run.settings.root}{file.path} as {copy}")
    original = claim.original
    attributes = (
        f"; it had owner {original['uid']}, group {original['gid']} and mode {original['mode']:04o}"
        if original and original["mode"] is not None
        else ""
    )
    run.warn(
        f"{service.name}, {file.component}: {file.path} has `state: absent`, so the file that was "
        f"there before the service {'would be' if run.modules.is_check else 'is'} kept as "
        f"{copy}{attributes}"
    )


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
    for file in gone:
        if file.is_declared_absent:
            save_original(run, service, file)
    for folder in sorted({file.drop_in_folder for file in gone if file.drop_in_folder}):
        if run.host.claims[folder] is not None and not run.modules.is_check:
            # This fails, as it should, if the folder holds the drop-ins of others.
            argv = ["rmdir", run.settings.root + folder]
            if run.modules.attempt("ansible.legacy.command", {"argv": argv}).get("rc") == 0:
                claims[folder] = None
    store_claims(run, claims)
