"""Records on the host which files a service wrote, and keeps the originals that it replaced.

A claim is stored before its file is written, and confirmed afterwards, so a run may end anywhere.
It belongs to the path: a service that takes a config over also takes over its original.
"""

from __future__ import annotations

from dataclasses import asdict, replace

from .components import File, Service
from .host import Claim, FileState, Original, make_checksum
from .run import Run


def claim_files(run: Run, service: Service) -> None:
    """Call this before any file of the service is written, with a fresh state of the host."""
    claims: dict[str, Claim | None] = {}
    saved = []
    for file in service.present_files:
        state, claim = run.host.files[file.path], run.host.claims[file.path]
        if claim is not None and claim.is_damaged:
            continue
        checksum = make_checksum(run.render(file).data)
        if claim is not None and is_continued(claim, service, state):
            claim = replace(claim, service=service.name, is_confirmed=True)
            if checksum not in claim.checksums:
                # If the new content is rejected, the present one stays.
                present = [each for each in claim.checksums if each == state.checksum]
                claim = replace(claim, checksums=[*present, checksum])
        elif state.exists:
            claim = Claim(
                service.name,
                file.path,
                [checksum],
                original=describe_original(state),
                is_confirmed=is_current(run, file),
                is_adopted=state.checksum == checksum,
            )
            saved.append(file.path)
        else:
            claim = Claim(service.name, file.path, [checksum], is_created=True)
        claims[file.path] = claim
        if file.drop_in_folder and not state.has_folder:
            claims[file.drop_in_folder] = Claim(service.name, file.drop_in_folder, is_created=True)
    store_claims(run, claims, saved)


def is_continued(claim: Claim, service: Service, state: FileState) -> bool:
    """False if the file that is there now has to be saved as the original."""
    is_edit = claim.is_confirmed and (claim.service == service.name or claim.original is not None)
    return is_edit or state.checksum in claim.checksums


def confirm_claims(run: Run, files: list[File]) -> None:
    """From now on, other content in these files is an edit, and no original."""
    claims = filter(None, (run.host.claims[file.path] for file in files))
    store_claims(
        run, {each.path: replace(each, is_confirmed=True) for each in claims if not each.is_damaged}
    )


def is_current(run: Run, file: File) -> bool:
    return run.host.has_content(file, run.render(file).data) and run.host.has_attributes(file)


def describe_original(state: FileState) -> Original:
    return {key: getattr(state, key) for key in ("checksum", "link", "uid", "gid", "mode")}


def store_claims(run: Run, claims: dict[str, Claim | None], saved: list[str] | None = None) -> None:
    """None deletes a claim. `saved` has the paths of the files to keep as originals."""
    new = {path: claim for path, claim in claims.items() if claim != run.host.claims[path]}
    if (new or saved) and not run.modules.is_check:
        records = {path: asdict(claim) if claim else {} for path, claim in new.items()}
        run.modules.run(
            "inventory_script.core.claim_files",
            {"root": run.settings.root, "save": saved or [], "claims": records},
        )
        run.host.claims.update(new)
