/**
 * Says which file of the ordinary inventory gets what. A group has `group_vars/NAME.yml`, or the folder
 * `group_vars/NAME/` if it also has copied files. The `vars` of a single host go to `host_vars` in the same way.
 * All else that a host needs stands beside its name in `hosts.yml`, where hosts can share it.
 */
import type { Owner } from '../../../ansible/ask/outline/outline.js';
import { byCodePoint } from '../../../base/data/order.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { CopiedFile, CopiedFiles } from '../copied-files.js';
import type { Placement } from '../place-values.js';
import type { HostValue } from '../typed-values.js';

export const hostsFile = 'hosts.yml';

/** All paths are relative to the folder of the result. */
export interface Layout {
  /** The file for the values that a group or host has from the typed inventory. */
  fileOf(owner: Owner): string;
  pathOfCopy(file: CopiedFile): string;
  /** Whether a value of a host stands in `hosts.yml`. */
  isInline(host: string, variable: string): boolean;
  /** Whether a value was written once for several hosts, so that it should stay in one place. */
  isShared(value: HostValue): boolean;
}

interface LayoutInput {
  readonly placement: Placement;
  readonly copied: CopiedFiles;
  /** Maps every group to the variables of its own file. */
  readonly groupVariables: ReadonlyMap<string, readonly string[]>;
}

/** A file for the address alone would only hide it. */
const alwaysInline: ReadonlySet<string> = new Set(['ansible_host', 'ansible_port']);

export function planLayout({ placement, copied, groupVariables }: LayoutInput): Layout {
  const isShared = sharingTester(placement);
  const isInline: Layout['isInline'] = (host, variable) => {
    // Ansible would give the inline values of a host to the group of the same name.
    if (groupVariables.has(host)) return false;
    // An inline value loses to a copied file of the host, as it did in the typed inventory.
    if (alwaysInline.has(variable) || copied.find('host', host, variable)) return true;
    const value = placement.hosts.get(host)?.get(variable);
    return value?.origin !== 'vars' || isShared(value);
  };
  const variablesOf = ({ kind, name }: Owner): readonly string[] =>
    kind === 'group'
      ? (groupVariables.get(name) ?? [])
      : [...(placement.hosts.get(name)?.keys() ?? [])].filter((key) => !isInline(name, key));
  return {
    isShared,
    isInline,
    fileOf(owner) {
      const copies = copied.of(owner.kind, owner.name).filter((file) => !keepsItsPath(file));
      if (copies.length === 0) return `${folderOf(owner)}.yml`;
      const rivals = copies.filter(({ variables }) =>
        variablesOf(owner).some((name) => variables.has(name)),
      );
      return `${folderOf(owner)}/${chooseName(copies.map(nameInFolder), rivals.map(nameInFolder))}`;
    },
    pathOfCopy: (file) =>
      !keepsItsPath(file) && (file.isEncrypted || variablesOf(file.owner).length > 0)
        ? `${folderOf(file.owner)}/${nameInFolder(file)}`
        : `${file.owner.kind}_vars/${file.name}`,
  };
}

/** The plugin of SOPS reads `web.sops.yml` in addition to `web.yml` or the folder `web`. */
function keepsItsPath({ isOfSopsPlugin, name }: CopiedFile): boolean {
  return isOfSopsPlugin && !name.includes('/');
}

function folderOf({ kind, name }: Owner): string {
  return `${kind}_vars/${name}`;
}

/** A file that was in a folder keeps its name. One that was not, such as `web.yml`, gets a usual one. */
function nameInFolder({ name, isEncrypted }: CopiedFile): string {
  if (name.includes('/')) return name.slice(name.indexOf('/') + 1);
  return `${isEncrypted ? 'vault' : 'vars'}.${name.endsWith('.json') ? 'json' : 'yml'}`;
}

/** Ansible reads a folder in the order of its names, so our file must sort after the `rivals` that it overrides. */
function chooseName(taken: readonly string[], rivals: readonly string[]): string {
  const fits = (name: string): boolean =>
    !taken.includes(name) && rivals.every((rival) => byCodePoint(name, rival) > 0);
  const last = taken.toSorted(byCodePoint).at(-1) ?? '';
  return (
    ['vars.yml', 'inventory.yml', 'zz-inventory.yml'].find(fits) ??
    `${last.replace(/\/.*/s, '')}_inventory.yml`
  );
}

export function sharingTester(placement: Placement): Layout['isShared'] {
  const repeated = findRepeatedValues(placement);
  return ({ value, origin, isNoJump }) =>
    origin === 'inherited' ? isNoJump !== true : repeated.has(value);
}

/** The values that several hosts have from one place, such as a range, an alias or an entry with `each`. */
function findRepeatedValues({ hosts }: Placement): ReadonlySet<Node> {
  const seen = new Set<Node>();
  const repeated = new Set<Node>();
  for (const values of hosts.values())
    for (const value of new Set([...values.values()].map(({ value }) => value)))
      (seen.has(value) ? repeated : seen).add(value);
  return repeated;
}
