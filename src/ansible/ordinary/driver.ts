/**
 * Extends the driver of `import`: it records every value that a source sets, including those that
 * are overwritten, and treats a variables file that it cannot decrypt as empty.
 */
import type { OrdinaryGroup } from '../../inventory/resolve/ordinary.js';

/** A call by which a source sets a variable. */
export type Assignment = readonly [
  source: string,
  kind: 'group' | 'host',
  owner: string,
  variable: string,
];

export interface DriverReading {
  readonly groups: readonly OrdinaryGroup[];
  /** Each host with the JSON of its final variables; null if they were not asked for. */
  readonly hosts: readonly (readonly [name: string, json: string | null])[];
  /** The names of all final variables. */
  readonly names: readonly string[];
  readonly assignments: readonly Assignment[];
  /** JSON whose `values` has an item for each assignment. */
  readonly values: string;
  /** The sources whose plugin has read an encrypted file. */
  readonly secretSources: readonly string[];
}

/** Names the playbooks' folder. Unlike `--playbook-dir`, it does not load the plugins there. */
export const playbookVariable = 'INVENTORY_SCRIPT_PLAYBOOK_DIR';

/** Names the only host whose variables are needed. An unknown name stands for all. */
export const hostVariable = 'INVENTORY_SCRIPT_ONLY_HOST';

export const driverExtension = String.raw`
import re

parsing, assignments, values, secret_sources = [], [], [], set()


def tracked_parse(manager, source, cache=False, parse=InventoryManager.parse_source):
    parsing.append(str(source))
    try:
        return parse(manager, source, cache=cache)
    finally:
        parsing.pop()


def track_variables(owner_class, kind, ignored):
    set_variable = owner_class.set_variable

    def tracked_set(owner, key, value):
        if parsing and key not in ('inventory_file', 'inventory_dir', *ignored):
            assignments.append([parsing[-1], kind, str(owner.name), str(key)])
            values.append(value)
        return set_variable(owner, key, value)

    owner_class.set_variable = tracked_set


vault_files = {}


def inspect_vault(loader, path):
    with suppress(OSError), open(path, 'rb') as file:
        head = file.read(15)
        if head == b'$ANSIBLE_VAULT;':
            try:
                loader._vault.decrypt(head + file.read())
            except AnsibleError:
                return 'closed'
            return 'open'
    return 'plain'


def tolerant_load(loader, file_name, *args, load=DataLoader.load_from_file, **options):
    path = os.fsdecode(file_name)
    if path not in vault_files:
        vault_files[path] = inspect_vault(loader, path)
    if vault_files[path] == 'closed' and re.search('/(group|host)_vars/', path):
        return {}
    if vault_files[path] == 'open':
        secret_sources.update(parsing[-1:])
    return load(loader, file_name, *args, **options)


InventoryManager.parse_source = tracked_parse
DataLoader.load_from_file = tolerant_load
track_variables(Group, 'group', ['ansible_group_priority'])
track_variables(Host, 'host', [])


class Driver(Driver):
    def read_sources(self):
        self.loader, self.inventory, self.vm = self._play_prereqs()
        self.loader.set_basedir(os.environ['${playbookVariable}'])
        hosts, names = [], set()
        only = os.environ['${hostVariable}']
        with arguments(export=False):
            for name, host in list(self.inventory.hosts.items()):
                if name != only and only in self.inventory.hosts:
                    hosts.append([str(name), None])
                    continue
                variables = self._get_host_variables(host)
                names.update(variables)
                hosts.append([str(name), self.print_exactly(variables)])
        return dict(
            groups=[
                dict(
                    name=str(name),
                    hosts=[str(host.name) for host in group.hosts],
                    children=[str(child.name) for child in group.child_groups],
                    depth=group.depth,
                    priority=int(group.priority),
                )
                for name, group in self.inventory.groups.items()
            ],
            hosts=hosts,
            names=[str(name) for name in names],
            assignments=assignments,
            values=self.print_exactly(dict(values=values)),
            secretSources=list(secret_sources),
        )
`;
