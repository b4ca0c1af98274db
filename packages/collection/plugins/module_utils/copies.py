"""Copies files so that a power failure leaves either the old target or the whole new one."""

import os

from ansible.module_utils.basic import AnsibleModule  # noqa: F401


def flush(path):
    # type: (str) -> None
    descriptor = os.open(path, os.O_RDONLY)
    os.fsync(descriptor)
    os.close(descriptor)


def clone(module, source, target, attributes=None):
    # type: (AnsibleModule, str, str, tuple[int, int, int] | None) -> None
    """Replaces the target in one step with a file or link that has the source's attributes.

    `attributes` gives a regular file another owner, group and mode.
    """
    folder = os.path.dirname(target)
    temporary = os.path.join(folder, ".inventory-script-copy")
    command = ["cp", "--archive", "--remove-destination", "--", source, temporary]
    code, _, errors = module.run_command(command, expand_user_and_vars=False)
    if code != 0:
        if os.path.lexists(temporary):
            os.remove(temporary)
        raise OSError(errors.strip())
    if os.path.isfile(temporary) and not os.path.islink(temporary):
        if attributes:
            set_attributes(temporary, *attributes)
        flush(temporary)
    os.rename(temporary, target)
    flush(folder)


def set_attributes(path, uid, gid, mode):
    # type: (str, int, int, int) -> None
    """Only root can give a file away."""
    if os.geteuid() == 0:
        os.chown(path, uid, gid)
    os.chmod(path, mode)
