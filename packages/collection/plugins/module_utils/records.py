"""The JSON files in which a host remembers something from one run to the next."""

import hashlib
import json
import os
import tempfile

from .copies import flush

CLAIM_FOLDER = "/var/lib/inventory-script/files"


def write_records(folder, records):
    # type: (str, dict[str, dict[str, object]]) -> None
    """An empty record is deleted."""
    make_private_folder(folder)
    for name, record in records.items():
        path = os.path.join(folder, name)
        if record:
            descriptor, temporary = tempfile.mkstemp(dir=folder, prefix=".")
            with os.fdopen(descriptor, "w") as file:
                json.dump(record, file)
                file.flush()
                os.fsync(descriptor)
            os.rename(temporary, path)
        elif os.path.exists(path):
            os.remove(path)
    flush(folder)


def make_private_folder(folder):
    # type: (str) -> None
    if not os.path.isdir(folder):
        os.makedirs(folder, 0o700)


def name_claim(root, path):
    # type: (str, str) -> str
    """All paths of a file give the same name, as where `/lib` is a link to `/usr/lib`."""
    folder, name = os.path.split(root + path)
    real = os.path.join(os.path.realpath(folder), name)
    relative = os.path.relpath(real, os.path.realpath(root or "/"))
    data = relative if isinstance(relative, bytes) else os.fsencode(relative)
    return hashlib.sha256(data).hexdigest()


def locate_original(root, path):
    # type: (str, str) -> str
    return os.path.join(root + CLAIM_FOLDER, name_claim(root, path) + ".original")
