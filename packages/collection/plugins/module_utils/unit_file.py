"""Reads the syntax of systemd's unit files and drop-ins."""

import re

CONTINUATION = re.compile(r"\\\r?\n")
COMMENT = re.compile(r"^[ \t]*[#;].*\n?", re.MULTILINE)


def list_settings(text):
    # type: (str) -> list[tuple[str, str, str]]
    """Returns the section with its brackets, the key and the value of each setting, in order."""
    settings = []
    section = ""
    for line in CONTINUATION.sub(" ", COMMENT.sub("", text)).splitlines():
        key, _, value = (part.strip() for part in line.partition("="))
        if key.startswith("["):
            section = key
        elif key:
            settings.append((section, key, value))
    return settings
