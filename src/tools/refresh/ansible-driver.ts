/**
 * The Python program that reads one inventory for a host source. Unlike `ansible-inventory`, it
 * ignores vars plugins and cached results, reports whether the inventory was read, and keeps what
 * a plugin prints apart from the hosts. It answers with one line of JSON.
 */
import { driverStart } from '../../ansible/ask/driver.js';

export function writeSourceDriver(inventory: string): string {
  return String.raw`${driverStart}
printed = tempfile.TemporaryFile(buffering=0)
for descriptor in (1, 2):
    os.dup2(printed.fileno(), descriptor)
os.environ['ANSIBLE_DEPRECATION_WARNINGS'] = 'false'
result = dict(isRead=True, hosts=None)

from ansible import constants
from ansible.cli.inventory import InventoryCLI
from ansible.inventory.helpers import get_group_vars
from ansible.inventory.manager import InventoryManager
from ansible.utils.display import Display
from ansible.utils.vars import combine_vars

Display().columns = 1000000

# The project may enable only the plugin that reads the outer inventory.
for plugin in ('script', 'auto', 'yaml', 'ini', 'toml'):
    if not {plugin, 'ansible.builtin.' + plugin} & set(constants.INVENTORY_ENABLED):
        constants.INVENTORY_ENABLED.append(plugin)


def parse_afresh(manager, source, cache=False, parse=InventoryManager.parse_source):
    is_read = parse(manager, source, cache=False)
    result['isRead'] = result['isRead'] and is_read
    return is_read


def compact_dumps(value, dumps=json.dumps, **options):
    return dumps(value, **dict(options, indent=None, sort_keys=False))


class Driver(InventoryCLI):
    def run(self):
        super(InventoryCLI, self).run()
        self.loader, self.inventory, self.vm = self._play_prereqs()
        hosts = {str(name): self.describe(host) for name, host in self.inventory.hosts.items()}
        json.dumps = compact_dumps
        result['hosts'] = self.dump(hosts)

    def describe(self, host):
        variables = combine_vars(get_group_vars(host.get_groups()), host.get_vars())
        own = {name: variables[name] for name in ('inventory_hostname', 'group_names')}
        return {**self._remove_internal(variables), **own}


InventoryManager.parse_source = parse_afresh
try:
    Driver.cli_executor(['ansible-inventory', '--list', '-i', json.loads(${JSON.stringify(asciiJson(inventory))})])
finally:
    sys.stdout.flush()
    sys.stderr.flush()
    printed.seek(0)
    result['printed'] = printed.read(1000000).decode('utf-8', 'replace')
    answers.write(json.dumps(dict(result=result)).encode() + b'\n')
    answers.flush()
    gc.freeze()
`;
}

function asciiJson(text: string): string {
  return JSON.stringify(text).replace(
    /[^ -~]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
