/**
 * The Python program that answers all requests of an import in one process. It is
 * `ansible-inventory` itself, extended to stay alive between requests, so that loading Ansible,
 * asking for passwords and running inventory scripts happen only once.
 *
 * It first prints its settings, and then answers each line of JSON with one line of JSON;
 * `session.ts` declares the types. After an error, it sends an answer without `result` and exits.
 */

/** The start of every driver. It leaves the pipes in `requests` and `answers`, and Ansible unloaded. */
export const driverStart = String.raw`
import gc, hashlib, hmac, json, os, sys, tempfile
from contextlib import contextmanager, suppress
from functools import partial

# This file is loaded in place of the package "ansible". Make room for the real one.
folder = os.path.dirname(__file__)
sys.path[:] = [path for path in sys.path if path != folder]
paths = [path for path in os.environ.pop('PYTHONPATH', '').split(os.pathsep) if path != folder]
if any(paths):
    os.environ['PYTHONPATH'] = os.pathsep.join(paths)
if __name__ == 'ansible':
    del sys.modules['ansible']

# Plugins and scripts must neither read requests nor print between answers.
requests, answers = os.fdopen(os.dup(0), 'rb'), os.fdopen(os.dup(1), 'wb')
for descriptor in (0, 1):
    os.dup2(os.open(os.devnull, os.O_RDWR), descriptor)

# Nearly all objects live until the end, so frequent collections only cost time.
gc.set_threshold(1000000)
`;

/** `extension` is Python that may replace the class `Driver` before it runs. */
export function createDriver(extension = ''): string {
  return definitions + extension + main;
}

const definitions = String.raw`${driverStart}
from ansible.cli.inventory import InventoryCLI
from ansible import constants, context
from ansible.errors import AnsibleError
from ansible.inventory.group import Group
from ansible.inventory.helpers import get_group_vars
from ansible.inventory.host import Host
from ansible.inventory.manager import InventoryManager
from ansible.module_utils.common.collections import ImmutableDict
from ansible.parsing.dataloader import DataLoader
from ansible.parsing.vault import parse_vaulttext_envelope
from ansible.utils.display import Display
from ansible.utils.vars import combine_vars
from ansible.vars import manager as variable_manager

Display().columns = 1000000
stdout, stderr = tempfile.TemporaryFile(buffering=0), tempfile.TemporaryFile(buffering=0)
os.dup2(stdout.fileno(), 1)
os.dup2(stderr.fileno(), 2)
log = []
attempt = {}
loading = {}


def take(stream, file):
    stream.flush()
    file.seek(0)
    text = file.read().decode('utf-8', 'replace')
    file.seek(0)
    file.truncate()
    return text


def record(**facts):
    log.append(dict(facts, stdout=take(sys.stdout, stdout), stderr=take(sys.stderr, stderr)))


def answer(**fields):
    record()
    answers.write(json.dumps(dict(fields, log=log)).encode() + b'\n')
    answers.flush()
    log.clear()


@contextmanager
def replaced(owner, name, value):
    original = getattr(owner, name)
    setattr(owner, name, value)
    try:
        yield
    finally:
        setattr(owner, name, original)


def logged_plugins(manager, fetch=InventoryManager._fetch_inventory_plugins):
    for plugin in fetch(manager):
        attempt['plugin'] = getattr(plugin, 'NAME', '')
        if attempt['plugin'] == 'ini':
            plugin._parse = partial(logged_ini, plugin)
        yield plugin


def logged_ini(plugin, *args):
    # Most errors of the plugin do not have a line number.
    try:
        return type(plugin)._parse(plugin, *args)
    finally:
        attempt['iniLine'] = getattr(getattr(plugin, '_origin', None), 'line_num', getattr(plugin, 'lineno', 1))


def logged_parse(manager, source, cache=False, parse=InventoryManager.parse_source):
    record()
    is_parsed = parse(manager, source, cache=cache)
    if not is_parsed:
        attempt['plugin'] = None
    record(source=source, **attempt)
    attempt.clear()
    loading.clear()
    return is_parsed


def logged_load(loader, file_name, *args, load=DataLoader.load_from_file, **options):
    # Errors in encrypted files do not always name the file.
    loading['failedFile'] = os.fsdecode(file_name)
    data = load(loader, file_name, *args, **options)
    # Anything but a map fails later, when it is merged.
    if not data or isinstance(data, dict):
        loading.clear()
    return data


DataLoader.load_from_file = logged_load
InventoryManager._fetch_inventory_plugins = logged_plugins
InventoryManager.parse_source = logged_parse

# To clean the facts of a host, Ansible searches the disk for connection plugins, even if there are no facts.
clean_facts = getattr(variable_manager, 'clean_facts', None)
variable_manager.clean_facts = lambda facts: clean_facts(facts) if facts else {}


def compact_dumps(value, dumps=json.dumps, **options):
    return dumps(value, **dict(options, indent=None, sort_keys=False))


def arguments(**changes):
    return replaced(context, 'CLIARGS', ImmutableDict(context.CLIARGS, **changes))


def export_arguments():
    # Unlike --list, --export does not read variables files in the working directory by itself.
    return arguments(export=True, basedir=context.CLIARGS['basedir'] or os.getcwd())


def ordered_hosts(group):
    # The order of grandchildren depends on memory addresses.
    is_deep = any(child.child_groups for child in group.child_groups)
    return [host.name for host in (group.hosts if is_deep else group.get_hosts())]


def added_host(group):
    host = Host('(added)')
    host.add_group(group)
    return host


class Driver(InventoryCLI):
    def run(self):
        super(InventoryCLI, self).run()
        answer(result=self.read_sources())
        for line in requests:
            request = json.loads(line)
            answer(result=getattr(self, request.pop('method'))(**request))

    def print_exactly(self, data):
        with replaced(json, 'dumps', compact_dumps):
            return self.dump(data)

    def document(self, mode):
        with mode:
            groups = self.json_inventory(self.inventory.groups['all'])
        return self.print_exactly(groups)

    def read_sources(self):
        self.loader, self.inventory, self.vm = self._play_prereqs()
        return dict(
            listed=self.document(arguments(export=False)),
            exported=self.document(export_arguments()),
            hosts=[str(name) for name in self.inventory.hosts],
            groups=[str(name) for name in self.inventory.groups],
        )

    def add_groups(self, names):
        groups = {}
        for name in names:
            with export_arguments(), suppress(AnsibleError):
                variables = self._get_group_variables(Group(name))
                if variables and self.inventory.add_group(name) == name:
                    self.inventory.groups['all'].add_child_group(self.inventory.groups[name])
                    groups[name] = dict(vars=variables)
        return self.print_exactly(groups)

    def read_plays(self):
        groups = self.inventory.groups
        hosts = {name: added_host(group) for name, group in groups.items() if name != 'all'}
        localhost = self.inventory.get_host('localhost')
        if localhost.implicit:
            localhost.add_group(groups['all'])
            hosts[''] = localhost
        hostvars = {}
        for name, host in hosts.items():
            # A vars plugin may reject a host that it does not know.
            with arguments(export=False), suppress(AnsibleError):
                hostvars[name] = self._get_host_variables(host)
        members = {name: dict(hosts=ordered_hosts(group)) for name, group in groups.items()}
        return self.print_exactly(dict(members, _meta=dict(hostvars=hostvars)))

    def read_result(self, path, env, isReduced):
        os.environ.update(env)
        self.inventory = InventoryManager(loader=self.loader, sources=[path], parse=False)
        self.inventory.parse_source(path)
        self.inventory.reconcile_inventory()
        # Vars plugins do not run, so the result has to provide every value itself.
        self._get_host_variables = self.inventory_variables
        with replaced(self, '_get_host_variables', self.own_variables if isReduced else self.inventory_variables):
            return self.document(arguments(export=False))

    def inventory_variables(self, host):
        return self._remove_internal(combine_vars(get_group_vars(host.get_groups()), host.get_vars()))

    def own_variables(self, host):
        return self._remove_internal(host.get_vars())

    def decrypt(self, texts):
        return [self.plaintext(text) for text in texts]

    def plaintext(self, text):
        try:
            return self.loader._vault.decrypt(text).decode('utf-8', 'surrogateescape')
        except AnsibleError:
            return None

    def encrypt(self, file, values):
        vault = self.loader._vault
        secret = vault.decrypt_and_get_vault_id(file)[2]
        label = parse_vaulttext_envelope(file.encode(), 'default')[3]
        # Salts are derived, so that two imports give the same bytes. Their key is as hard to guess as the file's key.
        key = hashlib.pbkdf2_hmac('sha256', secret.bytes, file.encode(), 10000)
        texts = []
        for path, value in values:
            salt = hmac.digest(key, json.dumps([path, value]).encode(), 'sha256')
            texts.append(vault.encrypt(value, secret, label, salt).decode())
            if self.plaintext(texts[-1]) != value:
                raise AnsibleError('cannot decrypt %s after encrypting it' % path)
        return texts
`;

const main = String.raw`
answer(result=dict(
    hashBehaviour=constants.DEFAULT_HASH_BEHAVIOUR,
    ignoredEnds=list(constants.INVENTORY_IGNORE_EXTS),
    ignoredPatterns=list(constants.INVENTORY_IGNORE_PATTERNS),
    varsExtensions=list(constants.YAML_FILENAME_EXTENSIONS),
    playbookDir=constants.PLAYBOOK_DIR,
))
sys.argv = ['ansible-inventory', '--list'] + json.loads(requests.readline())
try:
    Driver.cli_executor(sys.argv)
finally:
    record(isFatal=True, **loading)
    answer()
    gc.freeze()
`;
