"""What `--diff` shows of a file whose old content may hold a secret."""

from __future__ import annotations

import hashlib

from ansible import constants

from .run import Run


def describe_new_lines(run: Run, path: str, data: bytes) -> dict[str, object]:
    """Unchanged lines are old content too. The host compares, so none of it leaves the host."""
    if b"\0" in data:
        return {"src_binary": 1}
    if 0 < constants.MAX_FILE_SIZE_FOR_DIFF < len(data):
        return {"src_larger": constants.MAX_FILE_SIZE_FOR_DIFF}
    lines = data.splitlines()
    digests = [hashlib.sha256(line).hexdigest() for line in lines]
    answer = run.modules.run(
        "inventory_script.core.find_new_lines", {"path": path, "digests": digests}
    )
    new = b"".join(line + b"\n" for line, is_new in zip(lines, answer["is_new"]) if is_new)
    return {
        "before_header": f"{path} (not shown, because not every user can read it)",
        "before": "",
        "after_header": f"{path} (only the new lines)",
        "after": new.decode("utf-8", "replace"),
    }
