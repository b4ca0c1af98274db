/**
 * Tells a playbook, even one with a slip, from the other lists that have keys such as `hosts` or `roles`:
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

/** Data hardly has these keys, or a typo of one. */
const onlyOfPlays = ['import_playbook', 'pre_tasks', 'post_tasks', 'gather_facts', 'become'];
const signs = [...onlyOfPlays, 'tasks', 'handlers', 'roles'];

/** Beside `roles` or a typo of it, these keys make a play. `sudo` is a keyword of early versions. */
const supporting = /^(?:vars_files|vars_prompt|remote_user|become_\w+|serial|sudo(?:_user)?)$/;

/** The form of a role from Galaxy or from a collection. */
const qualifiedName = /^\w[\w-]*(?:\.[\w-]+){1,2}$/;

/** Whether a file, or an item of it, has a sign of a play. `hosts` is none, since data has that key too. */
export function isEvidentPlaybook(finder: RoleFinder, root: Node): boolean {
  return mapsOf(root).some((item) => !isRuleset(item) && hasSign(finder, item));
}

/**
 * Whether a file is a playbook whose `hosts` is misspelled, wherever it lies. A table of machines has `host` and `roles`
 * too, so the item needs tasks or a role that exists, and only keys of a play.
 */
export function hasPlayWithMisspelledHosts(finder: RoleFinder, root: Node): boolean {
  const isOfPlay = ({ key }: Entry): boolean =>
    keywordsOf.play.has(key) || findMisspelled(key, keywordsOf.play) !== undefined;
  const hasWork = (entry: Entry): boolean =>
    entry.key === 'roles'
      ? listNames(entry).some(
          (name) => isInstalled(finder, entry, name) || qualifiedName.test(name),
        )
      : entry.key.endsWith('tasks') && mapsOf(entry.value).length > 0;
  return mapsOf(root).some(
    ({ entries }) =>
      entries.some(({ key }) => findMisspelled(key, ['hosts']) !== undefined) &&
      entries.every(isOfPlay) &&
      entries.some(hasWork),
  );
}

/** A rulebook of Event-Driven Ansible has `hosts`, and may have `gather_facts`. */
function isRuleset(item: MapNode): boolean {
  return nodeAt(item, 'sources') !== undefined && nodeAt(item, 'rules') !== undefined;
}

function hasSign(finder: RoleFinder, item: MapNode): boolean {
  const hasOnlyKeywords = once(() =>
    item.entries.every(
      ({ key }) => keywordsOf.play.has(key) || findMisspelled(key, keywordsOf.play) !== undefined,
    ),
  );
  const isSupported = once(() => item.entries.some(({ key }) => supporting.test(key)));
  return item.entries.some((entry) => {
    const { key, value } = entry;
    if (key.endsWith('.import_playbook')) return true;
    const intended = signs.includes(key) ? key : findMisspelled(key, signs);
    if (intended === undefined) return false;
    if (onlyOfPlays.includes(intended)) return true;
    if (intended === 'roles')
      return key === 'roles'
        ? isSupported() || hasRoles(finder, item, entry, hasOnlyKeywords())
        : hasOnlyKeywords() && (isSupported() || hasMisspelledRoles(finder, entry));
    const hasMaps = mapsOf(value).length > 0;
    return key === intended ? hasMaps || hasOnlyKeywords() : hasMaps && hasOnlyKeywords();
  });
}

/** A list of users or of the nodes of a cluster has `roles` too. */
function hasRoles(
  finder: RoleFinder,
  item: MapNode,
  entry: Entry,
  hasOnlyKeywords: boolean,
): boolean {
  const hosts = item.entries.find(({ key }) => key === 'hosts' || findMisspelled(key, ['hosts']));
  const hasPattern = hosts?.key === 'hosts' && textOf(hosts.value) !== undefined;
  return (
    hasPattern ||
    (hosts !== undefined && hasOnlyKeywords) ||
    listNames(entry).some(
      (name) => isInstalled(finder, entry, name) || (hasOnlyKeywords && qualifiedName.test(name)),
    )
  );
}

/** `rules` and `role` are words of their own, so their values decide. */
function hasMisspelledRoles(finder: RoleFinder, entry: Entry): boolean {
  const { key, value } = entry;
  if (key !== 'rules' && (key !== 'role' || value.kind === 'list')) return true;
  const names = listNames(entry);
  const others = names.filter((name) => !isInstalled(finder, entry, name));
  return others.length < names.length && others.every((name) => qualifiedName.test(name));
}

function listNames({ value }: Entry): readonly string[] {
  return itemsOf(value).map((node) => nameOfRoleEntry(node) ?? '');
}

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
