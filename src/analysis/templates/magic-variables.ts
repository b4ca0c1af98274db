/**
 * Ansible's magic variables, such as `inventory_hostname` and `role_path`, as far as their values are known before a
 * run. This is one table from each name to the function that computes its value. `members.ts` has `groups` and
 * `hostvars`, and `ansible/layers/own-names.ts` says when a variable of the project replaces a magic one.
 */
import { dirname } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { shortName } from '../../inventory/resolve/host-scope.js';
import type { ReadInventory } from '../../ansible/output/read-back.js';
import type { TemplateInventory } from './template-inventory.js';

/**
 * Where a template is read. Each field is undefined if it is not known there. `Names` is the caller's type for a list
 * of hosts or groups, which may be long or only partly known.
 */
export interface Situation<Names> {
  readonly host: () => string | undefined;
  readonly groupNames: () => Names | undefined;
  /** The absolute paths of the files that Ansible reads as inventories. */
  readonly inventoryFiles: readonly string[];
  /** The folders of the inventory, for a caller that has no such files. */
  readonly inventoryFolders?: readonly string[] | undefined;
  readonly playbookDir: string | undefined;
  readonly role?: RoleSituation | undefined;
  readonly play?: PlaySituation<Names> | undefined;
  readonly flags?: CommandLine | undefined;
}

interface RoleSituation {
  readonly path: string;
  /** Without its collection. */
  readonly name: string;
  readonly collection: string | undefined;
}

/** The names of roles include their collections. */
export interface PlaySituation<Names> {
  readonly name: () => string | undefined;
  readonly hosts: () => Names | undefined;
  readonly role: () => string | undefined;
  readonly parentRoles: () => readonly Pick<RoleSituation, 'name' | 'path'>[] | undefined;
}

interface CommandLine {
  readonly tags: readonly string[];
  readonly skipTags: readonly string[];
  readonly limit: { readonly text: string } | undefined;
}

/** Undefined if the value is not known, and null if Ansible certainly sets none. */
type MagicValue<Names> = Names | readonly string[] | string | boolean | null | undefined;

type MagicVariable = <Names>(situation: Situation<Names>) => MagicValue<Names>;

/** The variables that `hostvars` has too. */
const variablesInHostvars: Readonly<Record<string, MagicVariable>> = {
  inventory_hostname: ({ host }) => host(),
  inventory_hostname_short: ({ host }) => {
    const name = host();
    return name && shortName(name);
  },
  inventory_file: ({ inventoryFiles }) => commonValue(inventoryFiles),
  inventory_dir: ({ inventoryFiles, inventoryFolders }) =>
    commonValue(inventoryFolders ?? inventoryFiles.map((file) => dirname(file))),
  group_names: ({ groupNames }) => groupNames(),
  playbook_dir: ({ playbookDir }) => playbookDir,
  ansible_run_tags: ({ flags }) => flags?.tags,
  ansible_skip_tags: ({ flags }) => flags?.skipTags,
  ansible_limit: ({ flags }) => flags && (flags.limit?.text ?? null),
  // `flags` never include `--check`. Without them, the value is not known.
  ansible_check_mode: ({ flags }) => flags && false,
};

const playHosts = [
  'ansible_play_hosts',
  'ansible_play_hosts_all',
  'ansible_play_batch',
  'play_hosts',
];
const readPlayHosts: MagicVariable = ({ play }) => play?.hosts();

const variablesOfTasks: Readonly<Record<string, MagicVariable>> = {
  role_path: ({ role }) => role?.path,
  role_name: ({ role }) => role?.name,
  ansible_collection_name: ({ role }) => role?.collection,
  ansible_role_name: ({ play }) => play?.role(),
  ansible_parent_role_names: ({ play }) => play?.parentRoles()?.map(({ name }) => name),
  ansible_parent_role_paths: ({ play }) => play?.parentRoles()?.map(({ path }) => path),
  ansible_play_name: ({ play }) => play?.name(),
  ...Object.fromEntries(playHosts.map((name) => [name, readPlayHosts])),
};

export const magicVariables: ReadonlyMap<string, MagicVariable> = new Map(
  Object.entries({ ...variablesInHostvars, ...variablesOfTasks }),
);

export function isInHostvars(name: string): boolean {
  return Object.hasOwn(variablesInHostvars, name);
}

export function namesPlayHosts(name: string): boolean {
  return playHosts.includes(name);
}

/** The value of a magic variable for a host, before any play has run. */
export function findMagicValue(
  inventory: TemplateInventory,
  host: string,
  name: string,
): string | readonly string[] | undefined {
  const value = magicVariables.get(name)?.<readonly string[]>({
    host: () => host,
    groupNames: () => groupsByHost(inventory.read()).get(host) ?? [],
    inventoryFiles: inventory.files,
    playbookDir: inventory.playbookDir,
  });
  // Only the flags of a command line give a boolean or null, and there are none here.
  return typeof value === 'boolean' ? undefined : (value ?? undefined);
}

/**
 * The path that all items have, or undefined if they differ. With several inventory files, it is not known which of
 * them first defines a host.
 */
function commonValue([first, ...others]: readonly string[]): string | undefined {
  return others.every((other) => other === first) ? first : undefined;
}

/** The groups of each host except `all`, sorted by code point. */
export const groupsByHost = /* @__PURE__ */ oncePerObject(
  (read: ReadInventory): ReadonlyMap<string, readonly string[]> => {
    const groups = new Map<string, string[]>();
    for (const group of [...read.groups.keys()].filter((name) => name !== 'all').sort(byCodePoint))
      for (const host of read.membersOf(group)) memo(groups, host, () => []).push(group);
    return groups;
  },
);
