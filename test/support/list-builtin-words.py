"""Prints the modules, arguments, choices, filters and tests of the installed ansible-core, as JSON.

A module is started until it declares its `argument_spec`. An action has none, so its documentation counts.
"""

import contextlib
import importlib
import json
import pkgutil
import sys
from pathlib import Path

import ansible
import jinja2.defaults
import yaml
from ansible.module_utils import basic
from ansible.plugins.loader import fragment_loader
from ansible.utils.plugin_docs import get_docstring

HOME = Path(ansible.__file__).parent

# These take any key or ignore an unknown one, or `refusals/` checks their options.
UNCHECKED = [
    "add_host",
    "async_status",
    "fetch",
    "gather_facts",
    "import_playbook",
    "import_role",
    "import_tasks",
    "include_role",
    "include_tasks",
    "package",
    "raw",
    "script",
    "set_fact",
    "validate_argument_spec",
]
# These actions hand their arguments on to one of the modules.
BACKENDS = {
    "template": ["copy"],
    "assemble": ["copy"],
    "shell": ["command"],
    "service": ["systemd", "sysvinit"],
    "dnf": ["dnf5"],
    "yum": ["dnf", "dnf5"],
}
# What an action reads itself, although it is not documented.
UNDOCUMENTED = {"dnf": ["use"], "yum": ["use"]}


class Declared(BaseException):
    """Stops a module before it does anything."""


def declare(_module, argument_spec, *_others, add_file_common_args=False, **_options):
    common = basic.FILE_COMMON_ARGUMENTS if add_file_common_args else {}
    raise Declared({**common, **argument_spec})


def read_spec(name):
    """Empty for a pure action."""
    main = getattr(importlib.import_module(f"ansible.modules.{name}"), "main", None)
    try:
        if main:
            main()
    except Declared as declared:
        return declared.args[0]
    return {}


def read_documented(name):
    path = str(HOME / "modules" / f"{name}.py")
    return get_docstring(filename=path, fragment_loader=fragment_loader)[0].get("options") or {}


def spell(options):
    """Maps each name and alias to its choices, which are empty if it takes any value."""
    return {
        spelling: [str(choice) for choice in option.get("choices") or []]
        for name, option in options.items()
        for spelling in [name, *option.get("aliases", [])]
        if not spelling.startswith("_") and spelling not in ("free_form", "free-form")
    }


def list_of_action(name):
    """The arguments that an action takes, if the module has one."""
    if not (HOME / "plugins" / "action" / f"{name}.py").exists():
        return []
    action = importlib.import_module(f"ansible.plugins.action.{name}").ActionModule
    return [*spell(read_documented(name)), *action._VALID_ARGS, *UNDOCUMENTED.get(name, [])]


def list_arguments(name, modules):
    # The strategy runs `meta`, and refuses what the documentation does not list.
    if name == "meta":
        return {"_raw_params": sorted(read_documented(name)["free_form"]["choices"])}
    backends = [module for module in [name, *BACKENDS.get(name, [])] if module in modules]
    arguments = dict.fromkeys(key for module in backends for key in list_of_action(module))
    specs = [spell(read_spec(module)) for module in backends]
    for key in {key for spec in specs for key in spec}:
        choices = [spec[key] for spec in specs if key in spec]
        arguments[key] = sorted(set().union(*choices)) if all(choices) else None
    return arguments


def list_plugins(kind, of_jinja):
    names = set(of_jinja)
    for found in pkgutil.iter_modules([str(HOME / "plugins" / kind)]):
        source = importlib.import_module(f"ansible.plugins.{kind}.{found.name}")
        names.update(getattr(getattr(source, f"{kind.title()}Module")(), f"{kind}s")())
    return sorted(name for name in names if name.isidentifier())


def list_redirects(routes, *kinds):
    return {
        name: route["redirect"]
        for kind in kinds
        for name, route in routes.get(kind, {}).items()
        if "redirect" in route and "tombstone" not in route
    }


def list_words():
    basic.AnsibleModule.__init__ = declare
    modules = sorted(path.stem for path in HOME.glob("modules/[a-z]*.py"))
    modules.remove("async_wrapper")
    runtime = (HOME / "config" / "ansible_builtin_runtime.yml").read_text()
    routes = yaml.load(runtime, getattr(yaml, "CSafeLoader", yaml.SafeLoader))["plugin_routing"]
    redirected = list_redirects(routes, "modules", "action")
    arguments = {name: list_arguments(name, modules) for name in modules if name not in UNCHECKED}
    for name, target in redirected.items():
        if name not in modules and target.startswith("ansible.builtin."):
            arguments[name] = arguments[target.split(".")[-1]]
    return {
        "arguments": arguments,
        "names": {
            "module": sorted({*modules, *arguments}),
            "filter": list_plugins("filter", jinja2.defaults.DEFAULT_FILTERS),
            "test": list_plugins("test", jinja2.defaults.DEFAULT_TESTS),
        },
        "redirects": {
            "module": sorted(redirected),
            "filter": sorted(list_redirects(routes, "filter")),
            "test": sorted(list_redirects(routes, "test")),
        },
    }


with contextlib.redirect_stdout(sys.stderr):
    words = list_words()
print(json.dumps(words, sort_keys=True))
