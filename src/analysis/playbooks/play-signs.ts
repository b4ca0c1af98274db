/**
 * Tells a playbook, even one with a typo, from the other lists that have keys such as `hosts` or `roles`:
 *
 *     - {hosts: web, rules: [shop]}          # a playbook, if the role `shop` exists
 *     - {hosts: [a, b], rules: [ssh, http]}  # otherwise a table of firewall zones
 */
import { dirname, join } from 'node:path';
import { once } from '../../base/data/memo.js';
import { findMisspelled } from '../../base/text/suggest.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { itemsOf, mapsOf, textOf } from './fields.js';
import { keywordsOf } from './keywords.js';
import { listRoleFolders } from './locations.js';
import type { Project } from './model.js';
import { nameOfRoleEntry } from './roles.js';

type RoleFinder = Pick<Project, 'files' | 'openFolder'>;

/** Keys that data hardly has, even misspelled. */
const onlyOfPlays = ['import_playbook', 'pre_tasks', 'post_tasks', 'gather_facts', 'become'];
/** The keys that suggest a play. Those that are not in `onlyOfPlays` need more evidence. */
const signs = [...onlyOfPlays, 'tasks', 'handlers', 'roles'];

/** Beside `roles` or a typo of it, these keys make a play. `sudo` is a keyword of early versions. */
const supportingKey = /^(?:vars_files|vars_prompt|remote_user|become_\w+|serial|sudo(?:_user)?)$/;

/** The form of a role from Galaxy or from a collection, such as `acme.nginx` and `acme.web.nginx`. */
const qualifiedName = /^\w[\w-]*(?:\.[\w-]+){1,2}$/;

/** Whether an item of a file is evidently a play. `hosts` alone is no evidence, since data has that key too. */
export function isEvidentPlaybook(finder: RoleFinder, root: Node): boolean {
  return mapsOf(root).some((item) => !isRuleset(item) && hasSign(finder, item));
}

/**
 * Whether a file is a playbook whose `hosts` is misspelled, wherever it lies. A table of machines has `host` and
 * `roles` too, so the item needs tasks or a role that exists, and only keys of a play.
 */
export function hasPlayWithMisspelledHosts(finder: RoleFinder, root: Node): boolean {
  const hasWork = (entry: Entry): boolean =>
    entry.key === 'roles'
      ? listNames(entry).some(
          (name) => isInstalled(finder, entry, name) || qualifiedName.test(name),
        )
      : entry.key.endsWith('tasks') && mapsOf(entry.value).length > 0;
  return mapsOf(root).some(
    ({ entries }) =>
      entries.some(({ key }) => findMisspelled(key, ['hosts']) !== undefined) &&
      entries.every(hasKeyOfPlay) &&
      entries.some(hasWork),
  );
}

/** A rulebook of Event-Driven Ansible has `hosts`, and may have `gather_facts`. */
function isRuleset(item: MapNode): boolean {
  return nodeAt(item, 'sources') !== undefined && nodeAt(item, 'rules') !== undefined;
}

/** Whether the key is a keyword of a play, or a typo of one. */
function hasKeyOfPlay({ key }: Entry): boolean {
  return keywordsOf.play.has(key) || findMisspelled(key, keywordsOf.play) !== undefined;
}

/** Whether an item has one of the `signs`, or a typo of one, and the further evidence that this key needs. */
function hasSign(finder: RoleFinder, item: MapNode): boolean {
  const hasOnlyKeywords = once(() => item.entries.every(hasKeyOfPlay));
  const isSupported = once(() => item.entries.some(({ key }) => supportingKey.test(key)));
  return item.entries.some((entry) => {
    const { key, value } = entry;
    if (key.endsWith('.import_playbook')) return true;
    const intended = signs.includes(key) ? key : findMisspelled(key, signs);
    if (intended === undefined) return false;
    if (onlyOfPlays.includes(intended)) return true;
    if (key === 'roles') return isSupported() || hasRoles(finder, item, entry, hasOnlyKeywords());
    if (intended === 'roles')
      return hasOnlyKeywords() && (isSupported() || hasMisspelledRoles(finder, entry));
    // What is left is `tasks` or `handlers`. Spelled correctly, the key needs either maps in its value, or only
    // keywords of a play beside it. A typo needs both.
    const hasMaps = mapsOf(value).length > 0;
    return key === intended ? hasMaps || hasOnlyKeywords() : hasMaps && hasOnlyKeywords();
  });
}

/** Whether the key `roles` is that of a play. A list of users, or of the nodes of a cluster, has this key too. */
function hasRoles(
  finder: RoleFinder,
  item: MapNode,
  entry: Entry,
  hasOnlyKeywords: boolean,
): boolean {
  const hosts = item.entries.find(({ key }) => key === 'hosts' || findMisspelled(key, ['hosts']));
  // A play mostly has one text in `hosts`, such as `web:db`, while data tends to have a list.
  const hasPattern = hosts?.key === 'hosts' && textOf(hosts.value) !== undefined;
  return (
    hasPattern ||
    (hosts !== undefined && hasOnlyKeywords) ||
    listNames(entry).some(
      (name) => isInstalled(finder, entry, name) || (hasOnlyKeywords && qualifiedName.test(name)),
    )
  );
}

/**
 * Whether a key that is close to `roles` is a typo of it. `rules`, and `role` without a list, are common in data. For
 * these two, at least one name must be an installed role, and the rest must look like roles from Galaxy.
 */
function hasMisspelledRoles(finder: RoleFinder, entry: Entry): boolean {
  const { key, value } = entry;
  const isCommonInData = key === 'rules' || (key === 'role' && value.kind !== 'list');
  if (!isCommonInData) return true;
  const names = listNames(entry);
  const notInstalled = names.filter((name) => !isInstalled(finder, entry, name));
  return (
    notInstalled.length < names.length && notInstalled.every((name) => qualifiedName.test(name))
  );
}

/** The names in the value of `roles`. */
function listNames({ value }: Entry): readonly string[] {
  return itemsOf(value).map((node) => nameOfRoleEntry(node) ?? '');
}

/** Whether a playbook in the file of the entry would find a role of this name. */
function isInstalled(
  { files: { system }, openFolder }: RoleFinder,
  { source }: Entry,
  name: string,
): boolean {
  return (
    /^\w[\w./-]*$/.test(name) &&
    listRoleFolders(system, openFolder(dirname(source.path))).some(
      (folder) => system.kindOf(join(folder, name)) === 'folder',
    )
  );
}
