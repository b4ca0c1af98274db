"""Runs on the host, so it keeps to the syntax of Python 2.7, like the modules of core 2.14."""

DOCUMENTATION = """
module: inspect_host
short_description: Read the state of packages, files, accounts and units
description: Private to the role C(inventory_script.core.services). Changes nothing.
author: The inventory-script authors (!UNKNOWN)
options:
  root: {description: The folder that stands for the root of the files., type: str, default: ""}
  files: {description: Paths of files., type: list, elements: str, default: []}
  owned: {description: Paths whose packages are wanted., type: list, elements: str, default: []}
  claims: {description: Paths without the root whose claims are wanted., type: list, elements: str, default: []}
  users: {description: Names of users., type: list, elements: str, default: []}
  groups: {description: Names of groups., type: list, elements: str, default: []}
  deb: {description: Names of deb packages., type: list, elements: str, default: []}
  rpm: {description: Names of rpm packages., type: list, elements: str, default: []}
  units: {description: Names of systemd units., type: list, elements: str, default: []}
  records: {description: Paths of JSON files., type: list, elements: path, default: []}
  needs_systemd: {description: Fail unless systemd runs., type: bool, default: false}
"""

EXAMPLES = """
- name: Read the state of a file and of a unit
  inventory_script.core.inspect_host:
    files: [/etc/nginx/nginx.conf]
    units: [nginx.service]
"""

import grp
import json
import os
import pwd
import re
import shlex
import stat

from ansible.module_utils.basic import AnsibleModule

from ..module_utils.records import CLAIM_FOLDER, name_claim
from ..module_utils.reload_settings import read_reload_settings

UNIT_PROPERTIES = (
    "Id,Type,RemainAfterExit,Triggers,NRestarts,"
    "LoadState,ActiveState,SubState,CanReload,NeedDaemonReload,FragmentPath,DropInPaths"
)
SSH_SERVERS = ("sshd", "dropbear")
UCF_REGISTRY = "/var/lib/ucf/registry"


def inspect_file(module, path):
    # type: (AnsibleModule, str) -> dict[str, object]
    if os.path.expandvars(path) != path:
        return {"kind": "variable", "has_folder": False}
    folder = os.path.dirname(path)
    if not os.path.lexists(path):
        ancestor = folder
        while not os.path.lexists(ancestor):
            ancestor = os.path.dirname(ancestor)
        kind = "missing" if os.path.isdir(ancestor) else "blocked"
        return {"kind": kind, "has_folder": ancestor == folder}
    status = os.lstat(path)
    root = module.params["root"]
    if not stat.S_ISREG(status.st_mode):
        kind = "folder" if os.path.isdir(path) else "other"
        link = os.readlink(path) if os.path.islink(path) else None
        return {"kind": kind, "has_folder": True, "link": link, "is_public": is_public(path, root)}
    has_context = module.selinux_enabled() and not module.is_special_selinux_path(path)[0]
    return {
        "kind": "file",
        "has_folder": True,
        "checksum": module.sha1(path),
        "mode": stat.S_IMODE(status.st_mode),
        "uid": status.st_uid,
        "gid": status.st_gid,
        "context": module.selinux_context(path) if has_context else [],
        "is_public": is_public(path, root),
        "is_private": not is_readable(path, root, stat.S_IRWXO),
    }


def is_public(path, root):
    # type: (str, str) -> bool
    """Whether every user can read the file."""
    return is_readable(path, root, stat.S_IRWXG | stat.S_IRWXO)


def is_readable(path, root, users):
    # type: (str, str, int) -> bool
    """`users` is a mask of the mode. The root and the folders above it do not count."""
    path, root = os.path.realpath(path), os.path.realpath(root or "/")
    if not os.path.isfile(path):
        return False
    needed = users & 0o444
    while path not in (root, "/"):
        if os.stat(path).st_mode & needed != needed:
            return False
        path, needed = os.path.dirname(path), users & 0o111
    return True


def find_id(name, is_group):
    # type: (str, bool) -> int | None
    if name.isdigit():
        return int(name)
    try:
        return grp.getgrnam(name).gr_gid if is_group else pwd.getpwnam(name).pw_uid
    except KeyError:
        return None


def query_package(module, command):
    # type: (AnsibleModule, list[str]) -> list[list[str]]
    """Returns the first word and the rest of each line, or nothing if the query fails."""
    if module.get_bin_path(command[0]) is None:
        return []
    code, output, _ = module.run_command(
        command, environ_update={"LC_ALL": "C"}, expand_user_and_vars=False
    )
    return [line.split(" ", 1) for line in output.splitlines()] if code == 0 else []


def inspect_deb(module, name):
    # type: (AnsibleModule, str) -> list[str]
    """A package that dpkg did not finish matches no version, but still counts as present."""
    command = ["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Version}\\n", name]
    return [
        version if state == "installed" else ""
        for state, version in query_package(module, command)
        if state not in ("not-installed", "config-files")
    ]


def inspect_rpm(module, name):
    # type: (AnsibleModule, str) -> list[str]
    line = "%{NAME} %|EPOCH?{%{EPOCH}}:{0}|:%{VERSION}-%{RELEASE}.%{ARCH}\\n"
    instances = query_package(module, ["rpm", "--query", "--queryformat", line, name])
    return sorted(version for _, version in instances)


def find_owners(module, path):
    # type: (AnsibleModule, str) -> list[str]
    """Returns the installed packages to which a file belongs, such as `deb:openssh-server`."""
    if not os.path.lexists(path):
        return []
    spellings = list_spellings(path)
    debs = [name for each in spellings for name in ask_dpkg(module, each) + ask_ucf(each)]
    rpms = query_package(module, ["rpm", "--query", "--file", "--queryformat", "%{NAME}\\n", path])
    owners = {"deb:" + name.partition(":")[0] for name in debs if inspect_deb(module, name)}
    return sorted(owners.union("rpm:" + line[0] for line in rpms))


def list_spellings(path):
    # type: (str) -> set[str]
    """A package may know a file by another path, as where `/lib` is a link to `/usr/lib`."""
    folder, name = os.path.split(path)
    real = os.path.realpath(folder)
    folders = (folder, real, re.sub("^/usr/", "/", real))
    return {os.path.join(each, name) for each in folders if os.path.realpath(each) == real}


def ask_dpkg(module, path):
    # type: (AnsibleModule, str) -> list[str]
    pattern = re.sub(r"([*?\[\\])", r"\\\1", path)
    lines = query_package(module, ["dpkg-query", "--search", pattern])
    lists = [" ".join(line).partition(": ")[0] for line in lines]
    return [name for each in lists if "diversion " not in each for name in each.split(", ")]


def ask_ucf(path):
    # type: (str) -> list[str]
    """ucf knows the configuration files that packages generate, such as `sshd_config`."""
    lines = read_text(UCF_REGISTRY).splitlines() if os.path.isfile(UCF_REGISTRY) else []
    return [line.split()[0] for line in lines if line.split(None, 1)[1:] == [path]]


def find_managers(module):
    # type: (AnsibleModule) -> list[str]
    """Returns the modules for the host's package managers, with its own manager first."""
    managers = []
    dnf = module.get_bin_path("dnf") or module.get_bin_path("dnf5")
    if dnf:
        managers.append("dnf5" if os.path.realpath(dnf).endswith("dnf5") else "dnf")
    elif module.get_bin_path("yum"):
        managers.append("yum")
    if module.get_bin_path("apt-get"):
        managers.insert(0 if os.path.exists("/etc/debian_version") else len(managers), "apt")
    return managers


def inspect_unit(module, unit):
    # type: (AnsibleModule, str) -> dict[str, object]
    systemctl = module.get_bin_path("systemctl", required=True)
    show = [systemctl, "show", unit, "--property=" + UNIT_PROPERTIES]
    _, output, _ = module.run_command(show, check_rc=True)
    properties = dict(line.split("=", 1) for line in output.splitlines() if "=" in line)
    name = properties.get("Id", unit)
    _, enablement, _ = module.run_command([systemctl, "is-enabled", name])
    paths = shlex.split(properties.get("DropInPaths", ""))
    paths.append(properties.get("FragmentPath", ""))
    return {
        "name": name,
        "type": properties.get("Type", ""),
        "remains": properties.get("RemainAfterExit") == "yes",
        "triggers": properties.get("Triggers", "").split(),
        "restarts": int(properties.get("NRestarts") or 0),
        "load_state": properties.get("LoadState", "not-found"),
        "active_state": properties.get("ActiveState", "inactive"),
        "sub_state": properties.get("SubState", ""),
        "can_reload": properties.get("CanReload") == "yes",
        "is_stale": properties.get("NeedDaemonReload") == "yes",
        "enablement": enablement.strip(),
        "reload_settings": {
            path: read_reload_settings(read_text(path)) for path in paths if os.path.isfile(path)
        },
    }


def find_ssh_units():
    # type: () -> list[str]
    """Returns the units of the ssh servers among the ancestors of this process."""
    units = []
    process = "self"
    while os.path.exists("/proc/" + process + "/cgroup"):
        name, _, fields = read_text("/proc/" + process + "/stat").partition("(")[2].rpartition(")")
        if name.startswith(SSH_SERVERS):
            cgroups = read_text("/proc/" + process + "/cgroup")
            units += re.findall(r"/([^/\s]+\.service)$", cgroups, re.MULTILINE)
        process = fields.split()[1]
    return sorted(set(units))


def read_text(path):
    # type: (str) -> str
    with open(path, "rb") as file:
        return file.read().decode("utf-8", "replace")


def read_record(path):
    # type: (str) -> object
    """Returns an empty map if there is no record, and None if it is damaged."""
    if not os.path.exists(path):
        return {}
    try:
        record = json.loads(read_text(path))
    except ValueError:
        return None
    return record if isinstance(record, dict) else None


def read_claim(root, path):
    # type: (str, str) -> object
    return read_record(os.path.join(root + CLAIM_FOLDER, name_claim(root, path)))


def inspect_host(module):
    # type: (AnsibleModule) -> dict[str, object]
    asked = module.params
    return {
        "files": [inspect_file(module, path) for path in asked["files"]],
        "owned": [find_owners(module, path) for path in asked["owned"]],
        "claims": [read_claim(asked["root"], path) for path in asked["claims"]],
        "users": [find_id(name, is_group=False) for name in asked["users"]],
        "groups": [find_id(name, is_group=True) for name in asked["groups"]],
        "deb": [inspect_deb(module, name) for name in asked["deb"]],
        "rpm": [inspect_rpm(module, name) for name in asked["rpm"]],
        "units": [inspect_unit(module, unit) for unit in asked["units"]],
        "records": [read_record(path) for path in asked["records"]],
        "managers": find_managers(module),
        "ssh_units": find_ssh_units() if asked["units"] else [],
    }


def main():
    # type: () -> None
    names = {"type": "list", "elements": "str", "default": []}
    options = {
        "root": {"type": "str", "default": ""},
        "files": names,
        "owned": names,
        "claims": names,
        "users": names,
        "groups": names,
        "deb": names,
        "rpm": names,
        "units": names,
        "records": dict(names, elements="path"),
        "needs_systemd": {"type": "bool", "default": False},
    }
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    if module.params["needs_systemd"] and not os.path.isdir("/run/systemd/system"):
        module.fail_json(
            msg="the host does not run systemd; set `services_service_manager: none` to skip units"
        )
    try:
        module.exit_json(changed=False, host=inspect_host(module))
    except OSError as error:
        module.fail_json(msg="cannot inspect the host: " + str(error))


if __name__ == "__main__":
    main()
