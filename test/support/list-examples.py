"""Prints the tasks in the examples of each builtin module, as a JSON map of YAML texts."""

import importlib
import json
import pkgutil

import ansible.modules
import yaml

SECTIONS = ("pre_tasks", "tasks", "post_tasks", "handlers")


def list_tasks(item):
    """Some examples are plays."""
    if "hosts" in item:
        return [task for section in SECTIONS for task in item.get(section, [])]
    return [] if any(key.endswith("import_playbook") for key in item) else [item]


examples = {}
for found in pkgutil.iter_modules(ansible.modules.__path__):
    text = getattr(importlib.import_module(f"ansible.modules.{found.name}"), "EXAMPLES", "")
    items = [item for document in yaml.safe_load_all(text) for item in document or []]
    if all("hosts" not in item for item in items) and "\n---" not in text.strip():
        examples[found.name] = text
    else:
        examples[found.name] = yaml.safe_dump([task for item in items for task in list_tasks(item)])
print(json.dumps(examples))
