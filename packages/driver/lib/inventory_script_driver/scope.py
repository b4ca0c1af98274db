"""What Ansible leaves out when it reads the sources of a conversion.

Takes effect when it is imported.
"""

import os
from typing import Any

from ansible import constants
from ansible.cli import CLI
from ansible.cli import inventory as inventory_command
from ansible.errors import AnsibleError
from ansible.inventory.manager import InventoryManager
from ansible.vars import manager as variable_manager
from ansible.vars import plugins as vars_plugins

from .patch import replaced, wraps

# The real paths of the files that are not read as sources, also in a folder of sources.
skipped: set[str] = set()
# While this is true, no vars plugin runs, so hosts have only what the sources set inline.
is_inline_only = False
# If this is true, it is no error that the settings name a password which this machine lacks.
is_password_optional = False


@wraps(InventoryManager, "parse_source")
def parse_source(parse: Any, manager: Any, source: str, **options: Any) -> Any:
    return os.path.realpath(source) in skipped or parse(manager, source, **options)


def get_vars_from_path(get_vars: Any, *args: Any, **options: Any) -> Any:
    return {} if is_inline_only else get_vars(*args, **options)


# Each of these modules has its own reference to the function.
for module in (inventory_command, variable_manager, vars_plugins):
    wraps(module, "get_vars_from_path")(get_vars_from_path)


@wraps(CLI, "setup_vault_secrets")
def set_up_secrets(set_up: Any, loader: Any, **options: Any) -> Any:
    try:
        return set_up(loader, **options)
    except AnsibleError:
        if not is_password_optional:
            raise
    with replaced(constants, "DEFAULT_VAULT_PASSWORD_FILE", None):
        return set_up(loader, vault_ids=[], auto_prompt=False)
