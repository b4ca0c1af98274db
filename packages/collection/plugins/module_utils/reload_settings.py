"""Reads from a unit file or drop-in whether systemd can reload the unit."""

import re

CONTINUATION = re.compile(r"\\\r?\n")
COMMENT = re.compile(r"^[ \t]*[#;].*\n?", re.MULTILINE)


def read_reload_settings(text):
    # type: (str) -> dict[str, bool]
    """Returns the settings that affect reloading, each with whether it allows a reload.

    A later file overrides the settings of an earlier one. No text of the file is returned,
    because it may be sensitive.
    """
    settings = {}
    section = ""
    for line in CONTINUATION.sub(" ", COMMENT.sub("", text)).splitlines():
        key, _, value = (part.strip() for part in line.partition("="))
        if key.startswith("["):
            section = key
        elif (section, key) in (("[Service]", "ExecReload"), ("[Unit]", "PropagatesReloadTo")):
            settings[key] = value != ""
        elif (section, key) == ("[Service]", "Type"):
            settings[key] = value == "notify-reload"
    return settings
