"""Installs and removes packages with the modules `apt`, `dnf`, `dnf5` and `yum`."""

from __future__ import annotations

from .components import Package, Service
from .definitions import find_declared_packages
from .failure import ServiceError
from .modules import Result, describe_failure
from .run import Run

SSH_PACKAGES = ("openssh-server", "dropbear", "dropbear-bin")


def list_managers(run: Run) -> list[str]:
    chosen = run.settings.package_manager
    return {"auto": run.host.managers, "none": []}.get(chosen, [chosen])


def select_packages(run: Run, service: Service) -> tuple[str | None, list[Package]]:
    """Returns the module and the packages for this host.

    The deb and rpm packages of a service are alternatives: the host's own kind is preferred.
    """
    for manager in list_managers(run):
        packages = [each for each in service.packages if (each.type == "deb") == (manager == "apt")]
        if packages:
            return manager, packages
    return None, []


def find_missing(run: Run, service: Service) -> list[Package]:
    return [each for each in select_packages(run, service)[1] if not run.host.has_package(each)]


def report_skipped_packages(run: Run, service: Service) -> None:
    manager, selected = select_packages(run, service)
    managers = list_managers(run)
    reason = f"this host uses {manager or managers[0]}" if managers else "packages are not managed"
    run.report += [
        f"skipped: {package.type} package {package.spec} ({reason})"
        for package in service.packages
        if package not in selected
    ]


def install_packages(run: Run, service: Service) -> None:
    """Uses one transaction, because exact versions can depend on each other."""
    manager, packages = select_packages(run, service)
    missing = find_missing(run, service)
    specs = [each.spec for each in packages if each.version or each in missing]
    wanted = ", ".join(package.spec for package in missing)
    kind = packages[0].type
    # The transaction itself provides what it is asked for.
    kept = [name for name in list_kept(run, kind) if name not in {each.name for each in missing}]
    result = simulate_installation(run, str(manager), specs, kept)
    displaced = sorted(result.get("packages", []))
    needed = describe_needed(run, kind, result)
    if needed:
        raise ServiceError(
            f"{service.name}: cannot install {wanted}: that would remove {needed}; "
            f"choose one of the packages. These would go: {', '.join(displaced)}"
        )
    if not result.get("failed"):
        allows_downgrade = any(package.version for package in packages)
        arguments = {"name": specs, "state": "present", "allow_downgrade": allows_downgrade}
        result = run.modules.attempt(f"ansible.legacy.{manager}", arguments)
    note = ""
    if result.get("failed") and run.modules.is_check:
        # The real run updates the package lists, and may first add a repository.
        note = f" (not available yet: {' '.join(describe_failure(result).split())})"
    elif result.get("failed"):
        raise ServiceError(f"cannot install {wanted}: {describe_failure(result)}")
    elif not result.get("changed"):
        return
    for package in missing:
        run.changed_keys.add(package.key)
        run.report_change(f"install {package.spec}{note}")
    for name in displaced:
        run.report_change(f"uninstall {name}, to install {wanted}")


def simulate_installation(run: Run, manager: str, specs: list[str], kept: list[str]) -> Result:
    """Updates the package lists first, so that the installation sees the same ones."""
    if not run.modules.is_check:
        result = run.modules.attempt(f"ansible.legacy.{manager}", {"update_cache": True})
        if result.get("failed"):
            return result
    return run.modules.attempt(
        "inventory_script.core.simulate_installation",
        {"manager": manager, "specs": specs, "kept": kept},
    )


def list_kept(run: Run, kind: str) -> list[str]:
    """The names of the packages of this kind that present services declare."""
    keys = find_declared_packages(run.modules.variables, "present")
    return [key.removeprefix(f"{kind}:") for key in keys if key.startswith(f"{kind}:")]


def describe_needed(run: Run, kind: str, simulation: Result) -> str:
    """Names the packages that would go but must stay, and why. Is empty if all may go."""
    kept = find_declared_packages(run.modules.variables, "present")
    provided = {
        make_key(kind, package): name
        for name, packages in simulation.get("providers", {}).items()
        for package in packages
    }
    reasons = []
    for package in sorted(simulation.get("packages", [])):
        key = make_key(kind, package)
        if key in kept:
            reasons.append(f"{package}, which the service {kept[key]} declares")
        elif key in provided:
            service = kept[make_key(kind, provided[key])]
            reasons.append(f"{package}, which provides {provided[key]} to the service {service}")
        elif key.partition(":")[2] in SSH_PACKAGES and run.modules.uses_ssh:
            reasons.append(f"{package}, through which this play is connected")
    return ", and ".join(reasons)


def make_key(kind: str, name: str) -> str:
    """The key of a package without its architecture."""
    return f"{kind}:{name.partition(':')[0]}"


def find_leaving(run: Run, services: list[Service], dependents: list[str]) -> set[str]:
    """Returns the keys of the packages that the absent services uninstall."""
    absent = [service for service in services if not service.is_present]
    packages = [package for service in absent for package in select_packages(run, service)[1]]
    return {
        make_key(package.type, name) for package in packages for name in (package.name, *dependents)
    }


def find_installed(run: Run, service: Service) -> list[Package]:
    return [each for each in select_packages(run, service)[1] if run.host.versions[each.key]]


def find_dependents(run: Run, service: Service) -> list[str]:
    """Returns what would go with the packages of a service. An absent service must declare it."""
    packages = find_installed(run, service)
    if not packages:
        return []
    kind, names = packages[0].type, [package.name for package in packages]
    result = run.modules.attempt(
        "inventory_script.core.simulate_removal",
        {"type": kind, "names": names, "kept": list_kept(run, kind)},
    )
    subject = f"{service.name}: cannot uninstall {', '.join(names)}"
    if result.get("failed"):
        raise ServiceError(f"{subject}: {describe_failure(result)}")
    needed = describe_needed(run, kind, result)
    if needed:
        raise ServiceError(
            f"{subject}: that would remove {needed}; take the package out of "
            f"{service.name} to keep it. These would go: {', '.join(sorted(result['packages']))}"
        )
    own = {*names, *(name.partition(":")[0] for name in names)}
    dependents = sorted(set(result["packages"]) - own)
    unwanted = find_declared_packages(run.modules.variables, "absent")
    undeclared = [name for name in dependents if make_key(kind, name) not in unwanted]
    if undeclared:
        raise ServiceError(
            f"{subject}: that would remove {', '.join(undeclared)}, which no service of this host "
            f"declares; to keep them, take the package out of {service.name}; to uninstall them "
            "too, add them to its `binaries`"
        )
    return dependents


def remove_packages(run: Run, service: Service, dependents: list[str]) -> None:
    packages = find_installed(run, service)
    if not packages:
        return
    names = [package.name for package in packages]
    manager, _ = select_packages(run, service)
    run.modules.run(f"ansible.legacy.{manager}", {"name": names, "state": "absent"})
    for package in packages:
        run.changed_keys.add(package.key)
        run.report_change(f"uninstall {package.name}")
    for name in dependents:
        run.report_change(f"uninstall {name}, which needs {' or '.join(names)}")
