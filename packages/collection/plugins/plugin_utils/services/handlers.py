"""Refuses handlers that Ansible would mix up.

All hosts share the handlers of a play, and of those with one name, the last loaded counts. Under
the strategy `linear`, the services of a batch are loaded one at a time, so a service reaches its
own handlers first. A notification that goes further may reach a role that only other hosts have.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass

from .failure import ServiceError
from .modules import Modules
from .names import may_stand_for
from .role_contents import Contents, Handler, RoleUse
from .tasks import is_template


@dataclass(frozen=True)
class LoadedService:
    name: str
    hosts: list[str]
    contents: Contents


@dataclass(frozen=True)
class Candidate:
    """A loaded handler, as one host sees it."""

    handler: Handler
    is_own: bool
    """Whether a service of this host loaded it."""
    may_run: bool


def is_linear(modules: Modules) -> bool:
    return str(modules.play.strategy).endswith(("linear", "debug"))


def check_handlers(modules: Modules, services: list[LoadedService], *, has_batches: bool) -> None:
    """The services are in their order."""
    if is_linear(modules):
        errors = [
            error
            for host in choose_hosts(services)
            for error in find_lost_notifications(host, services, has_batches=has_batches)
        ]
    else:
        errors = [
            f"{duplicate}, and the strategy `{modules.play.strategy}` mixes them; "
            "rename one of the handlers, or use `linear`"
            for duplicate in find_duplicates(services)
        ]
    if errors:
        raise ServiceError("\n".join(dict.fromkeys(errors)))


def choose_hosts(services: list[LoadedService]) -> list[str]:
    """Returns one host for each combination of services."""
    indices: dict[str, list[int]] = {}
    for index, service in enumerate(services):
        for host in service.hosts:
            indices.setdefault(host, []).append(index)
    return list({tuple(own): host for host, own in reversed(indices.items())}.values())[::-1]


def find_duplicates(services: list[LoadedService]) -> Iterator[str]:
    first: dict[str, Handler] = {}
    for handler in (each for service in services for each in service.contents.handlers):
        other = first.setdefault(handler.name, handler)
        if handler.name and other.use != handler.use:
            yield describe_duplicate(other, handler)


def find_lost_notifications(
    host: str, services: list[LoadedService], *, has_batches: bool
) -> Iterator[str]:
    loaded: list[Candidate] = []
    reached: set[RoleUse] = set()
    for service in services:
        is_own = host in service.hosts
        if is_own:
            reached.update(service.contents.roles, service.contents.forecast_roles)
        loaded += [
            Candidate(each, is_own, each.use in reached) for each in service.contents.handlers
        ]
        notified = follow_notifications(service.contents, loaded) if is_own else []
        for written, name in notified:
            for rivals in list_rivals(name, loaded):
                winners = list_winners(rivals, has_batches=has_batches)
                lacked = next((each.handler for each in winners if not each.may_run), None)
                others = [each for each in rivals if lacked and each.handler.use != lacked.use]
                if lacked and others:
                    verb = "would" if written == name else "may"
                    yield (
                        f"{service.name}: {describe_duplicate(others[0].handler, lacked)}, and on "
                        f"{host}, `notify: {written}` {verb} reach the one that this host lacks; "
                        "rename one of the handlers, or add the role to this service"
                    )


def follow_notifications(contents: Contents, loaded: list[Candidate]) -> list[tuple[str, str]]:
    """Returns each notification with each name that it may be, also those of notified handlers."""
    pairs = []
    notifications = sorted(contents.notifications)
    for written in notifications:
        for name in list_meanings(written, loaded):
            pairs.append((written, name))
            for each in loaded:
                if each.may_run and name in each.handler.names + each.handler.topics:
                    notifications.extend(
                        added for added in each.handler.notifies if added not in notifications
                    )
    return pairs


def list_meanings(written: str, loaded: list[Candidate]) -> list[str]:
    """A template is left only if it could not be evaluated."""
    if not is_template(written):
        return [written]
    handlers = [each.handler for each in loaded if each.may_run]
    names = (name for handler in handlers for name in handler.names + handler.topics)
    return [name for name in dict.fromkeys(names) if may_stand_for(written, name)]


def list_rivals(name: str, loaded: list[Candidate]) -> Iterator[list[Candidate]]:
    """Yields groups of which only the last runs. Newer cores group listeners by name, too."""
    yield [each for each in loaded if name in each.handler.names]
    listeners = [each for each in loaded if each.handler.name and name in each.handler.topics]
    for own in dict.fromkeys(each.handler.name for each in listeners if each.is_own):
        yield [each for each in listeners if each.handler.name == own]


def list_winners(rivals: list[Candidate], *, has_batches: bool) -> list[Candidate]:
    """A batch may lack the services of any other hosts, so several handlers could be the last."""
    winners = []
    for each in reversed(rivals):
        winners.append(each)
        if each.is_own or not has_batches:
            break
    return winners


def describe_duplicate(first: Handler, second: Handler) -> str:
    if first.use.path == second.use.path:
        return f"the role `{first.role}` has the handler `{first.name}` with different `vars`"
    return f"the roles `{first.role}` and `{second.role}` both have a handler named `{first.name}`"
