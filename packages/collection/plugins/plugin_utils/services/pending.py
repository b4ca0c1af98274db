"""Keeps restarts, reloads and `daemon-reload` from being lost when a run ends early.

Before anything changes, the host stores a record for each unit: the fingerprints of the packages
and files that the unit depends on. The record is deleted only after the unit has been handled.
Whichever run comes next finds what differs from the record, no matter who changed it.
"""

from __future__ import annotations

from .components import Process, Service, Trigger
from .host import RECORD_FOLDER, Record, name_systemd_record
from .run import Run

# Marks the record of a daemon from before its start until it has settled. No trigger has this key.
UNSETTLED = "unsettled"


def record_triggers(run: Run, services: list[Service]) -> None:
    """Call this before each kind of change, with a fresh state of the host.

    A trigger that already differs loses its fingerprint, so it still counts as changed after it
    is changed back: the unit may have started in between.
    """
    records = {}
    for service in services if run.settings.manages_units else []:
        for name, triggers in list_triggers(service).items():
            changed = {trigger.key for trigger in find_unhandled(run, name, triggers)}
            records[name] = {
                trigger.key: None if trigger.key in changed else run.host.fingerprint(trigger)
                for trigger in triggers
            }
            if is_marked(run, name):
                records[name][UNSETTLED] = "yes"
    write_records(run, records)


def find_changed(run: Run, record: str, triggers: list[Trigger]) -> list[Trigger]:
    """Returns the triggers that changed in this task, or in a run that did not handle them."""
    unhandled = find_unhandled(run, record, triggers) if run.settings.manages_units else []
    return [each for each in triggers if each.key in run.changed_keys or each in unhandled]


def mark_unsettled(run: Run, process: Process) -> None:
    """Without this, the next run would accept a daemon that systemd keeps restarting."""
    record = run.host.records[process.record]
    if record is not None:
        write_records(run, {process.record: {**record, UNSETTLED: "yes"}})


def is_marked(run: Run, name: str) -> bool:
    return UNSETTLED in (run.host.records.get(name) or {})


def delete_record(run: Run, name: str) -> None:
    write_records(run, {name: {}})


def list_triggers(service: Service) -> dict[str, list[Trigger]]:
    triggers = {
        process.record: process.restart_on + process.reload_on
        for process in service.processes
        if process.is_running
    }
    return {**triggers, name_systemd_record(service): list_systemd_files(service)}


def list_systemd_files(service: Service) -> list[Trigger]:
    return [file for file in service.files if file.is_for_systemd]


def find_unhandled(run: Run, name: str, triggers: list[Trigger]) -> list[Trigger]:
    record = run.host.records[name]
    if record is None:
        return triggers
    return [
        trigger
        for trigger in triggers
        if trigger.key in record and record[trigger.key] != run.host.fingerprint(trigger)
    ]


def write_records(run: Run, records: dict[str, Record]) -> None:
    new = {name: record for name, record in records.items() if record != run.host.records[name]}
    if new and not run.modules.is_check:
        folder = run.settings.root + RECORD_FOLDER
        run.modules.run("inventory_script.core.write_records", {"folder": folder, "records": new})
        run.host.records.update(new)
