"""Notices whether a template reads a secret: through our lookup, or from what is encrypted."""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Iterator, Mapping
from contextlib import AbstractContextManager, ExitStack, contextmanager
from importlib import import_module
from typing import Any

from ansible.parsing import vault
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import lookup_loader
from ansible.plugins.lookup import LookupBase
from ansible.template import Templar
from ansible.vars.hostvars import HostVarsVars
from ansible.vars.manager import VariableManager
from jinja2 import Environment
from jinja2.runtime import Context

from ..secret_source import keys_read
from .encrypted_variables import HAS_DATA_TAGS, is_from_encrypted_file
from .git_crypt import is_of_git_crypt

LONE_VARIABLE = re.compile(r"\{\{\s*(\w+)\s*\}\}")
SOPS_LOOKUP = "ansible_collections.community.sops.plugins.lookup.sops"

# Lists the variables that a typed inventory has taken from its own files of git-crypt.
SECRET_NAMES = "inventory_secret_variables"


class Reads:
    """What one template has read. Each `note` method takes the arguments of a method of Ansible."""

    def __init__(self, loader: Any, variables: Mapping[str, Any]) -> None:
        self.loader = loader
        self.earlier_keys = len(keys_read)
        self.has_decrypted = False
        self.variables = variables
        """Those of the host whose variable is being evaluated."""
        self.hosts: dict[int, Mapping[str, Any]] = {}
        """The variables of the hosts that were read through `hostvars`, by their identity."""
        self.values: dict[tuple[str, int], object] = {}
        """By the name of the variable and the identity of the value, which is not evaluated."""

    def has_secret(self) -> bool:
        return (
            self.has_decrypted
            or len(keys_read) > self.earlier_keys
            or any(
                is_from_encrypted_file(self.loader, name, value)
                for (name, _), value in self.values.items()
            )
        )

    def add(self, name: str) -> None:
        """The map `vars` gives access to all variables."""
        secret_names = self.variables.get(SECRET_NAMES, ())
        for each in self.variables if name == "vars" else [name]:
            if each in self.variables and each != "vars":
                self.values[each, id(self.variables[each])] = self.variables[each]
                self.has_decrypted |= each in secret_names

    @contextmanager
    def note_decryption(self, *_arguments: object) -> Iterator[None]:
        self.has_decrypted = True
        yield

    @contextmanager
    def note_file(self, _loader: object, path: object = None, *_rest: object) -> Iterator[None]:
        """Ansible reads a file of git-crypt as plain text, so no decryption shows it."""
        self.has_decrypted |= isinstance(path, (str, bytes)) and is_of_git_crypt(os.fsdecode(path))
        yield

    def note_include(self, jinja: object, *arguments: object) -> AbstractContextManager[None]:
        """Jinja reads included files itself, and compiles each with its text, name and path."""
        return self.note_file(jinja, *arguments[2:])

    @contextmanager
    def note_search(self, lookup: object, *_rest: object) -> Iterator[None]:
        """The lookup of SOPS searches for each file that it decrypts."""
        self.has_decrypted |= type(lookup).__module__ == SOPS_LOOKUP
        yield

    @contextmanager
    def note_loading(self, *_arguments: object) -> Iterator[None]:
        """To decrypt the files of another host is not yet to read one of their variables."""
        has_decrypted = self.has_decrypted
        yield
        self.has_decrypted = has_decrypted

    @contextmanager
    def note_name(self, _context: object, name: str) -> Iterator[None]:
        self.add(name)
        yield

    @contextmanager
    def note_text(self, _templar: object, text: object = None, *_rest: object) -> Iterator[None]:
        """Up to core 2.18, `{{ name }}` gives a number without the help of Jinja."""
        if isinstance(text, str) and (match := LONE_VARIABLE.match(text)):
            self.add(match[1])
        yield

    @contextmanager
    def note_lookup(self, _lookup: object, names: list[object], *_rest: object) -> Iterator[None]:
        for name in names:
            self.add(str(name))
        yield

    @contextmanager
    def note_host_variable(self, host: Any, name: str) -> Iterator[None]:
        self.hosts[id(host._vars)] = host._vars
        with self.evaluating(host._vars):
            self.add(name)
            yield

    @contextmanager
    def note_engine(self, engine: Any, *_rest: object) -> Iterator[None]:
        """From core 2.19, the members of another host's map or list are evaluated when used."""
        with self.evaluating(self.hosts.get(id(engine.available_variables), self.variables)):
            yield

    @contextmanager
    def evaluating(self, variables: Mapping[str, Any]) -> Iterator[None]:
        outer, self.variables = self.variables, variables
        try:
            yield
        finally:
            self.variables = outer


@contextmanager
def watch_secrets(loader: Any, variables: Mapping[str, Any]) -> Iterator[Callable[[], bool]]:
    """Yields a function that returns whether a secret was read since the start."""
    reads = Reads(loader, variables)
    methods: list[tuple[Any, str, Callable[..., Any]]] = [
        (vault.VaultLib, "decrypt_and_get_vault_id", reads.note_decryption),
        (DataLoader, "_get_file_contents", reads.note_file),
        (DataLoader, "get_real_file", reads.note_file),
        (Environment, "compile", reads.note_include),
        (LookupBase, "find_file_in_search_path", reads.note_search),
        (VariableManager, "get_vars", reads.note_loading),
        (Context, "resolve_or_missing", reads.note_name),
        (Templar, "template", reads.note_text),
        (HostVarsVars, "__getitem__", reads.note_host_variable),
    ]
    names = ("vars", "ansible.builtin.vars")
    lookups = {lookup_loader.get(name, class_only=True) for name in names}
    methods += [(lookup, "run", reads.note_lookup) for lookup in lookups]
    if HAS_DATA_TAGS:
        engine = import_module("ansible._internal._templating._engine").TemplateEngine
        methods.append((engine, "template", reads.note_engine))
        # A value keeps its plain text, so only its first use reaches the vault.
        methods.append((vault.EncryptedString, "_decrypt", reads.note_decryption))
    with ExitStack() as stack:
        for owner, name, note in methods:
            method = getattr(owner, name)
            stack.callback(setattr, owner, name, method)
            setattr(owner, name, surround(method, note))
        yield reads.has_secret


def surround(method: Callable[..., Any], note: Callable[..., Any]) -> Callable[..., Any]:
    def call(*arguments: object, **options: object) -> Any:
        with note(*arguments):
            return method(*arguments, **options)

    return call
