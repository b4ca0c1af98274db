"""Reads from a unit file or drop-in whether systemd can reload the unit."""

from .unit_file import list_settings


def read_reload_settings(text):
    # type: (str) -> dict[str, bool]
    """Returns the settings that affect reloading, each with whether it allows a reload.

    A later file overrides the settings of an earlier one. No text of the file is returned,
    because it may be sensitive.
    """
    settings = {}
    for section, key, value in list_settings(text):
        if (section, key) in (("[Service]", "ExecReload"), ("[Unit]", "PropagatesReloadTo")):
            settings[key] = value != ""
        elif (section, key) == ("[Service]", "Type"):
            settings[key] = value == "notify-reload"
    return settings
