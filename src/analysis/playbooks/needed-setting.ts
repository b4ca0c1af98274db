/** The setting with which Ansible would find a role outside its search path, and the words for it. */
import { basename, dirname, join, sep } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import { dismiss, notify } from '../../base/platform/notices.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { relativePath } from '../../base/source/relative-path.js';
import { joinWithAnd } from '../../base/text/some-names.js';
import { escapeControls } from '../../base/text/terminal.js';
import { findHome, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { readCollectionName } from './collections.js';
import type { NeededSetting } from './model.js';

/** A role as a play names it. */
interface RoleName {
  readonly name: string;
  readonly config: AnsibleConfig;
  /** Whether a short name may mean a role of this collection, as with the keyword `collections`. */
  readonly searches: (collection: string) => boolean;
}

/** Undefined if no setting gives the folder `role` this name. */
export function findNeededSetting(
  system: System,
  role: string,
  { name, config, searches }: RoleName,
): NeededSetting | undefined {
  const addTo = (setting: NeededSetting['setting'], folder: string): NeededSetting =>
    describeNeed(system, config, setting, folder);
  const inRoles = role.lastIndexOf(`${sep}roles${sep}`);
  const home = role.slice(0, Math.max(inRoles, 0));
  const isLaidOut = basename(dirname(dirname(home))) === 'ansible_collections';
  const collection = isLaidOut
    ? home.split(sep).slice(-2).join('.')
    : home && readCollectionName(system, home);
  const shortName = role.slice(inRoles).split(sep).slice(2).join('.');
  if (
    collection &&
    (name === `${collection}.${shortName}` || (name === shortName && searches(collection)))
  )
    return isLaidOut
      ? { ...addTo('collections_path', join(home, '..', '..', '..')), collection }
      : { ...addTo('collections_path', home), collection, needsLink: true };
  return !isLaidOut && role.endsWith(sep + name)
    ? addTo('roles_path', role.slice(0, -name.length - 1))
    : undefined;
}

/** What Ansible needs to find the folder `role` under a name that the folder need not have. */
export function linkAsRole(
  system: System,
  role: string,
  name: string,
  config: AnsibleConfig,
): NeededSetting {
  return { ...describeNeed(system, config, 'roles_path', role), linkName: name };
}

function describeNeed(
  system: System,
  config: AnsibleConfig,
  setting: NeededSetting['setting'],
  folder: string,
): NeededSetting {
  const path = (findHome(config) && config.file?.path) ?? join(config.start, 'ansible.cfg');
  const entry = relativePath(system.realPath(dirname(path)), folder) || '.';
  return { setting, folder, entry, file: displayName(system, path) };
}

/** Such as "add `shared` and `lib` to `roles_path` in ansible.cfg, or to ANSIBLE_ROLES_PATH". `quote` marks a name. */
export function adviseOnSettings(
  needs: readonly Omit<NeededSetting, 'folder'>[],
  quote = (name: string): string => `\`${name}\``,
): string {
  const steps = groupedBy(
    needs,
    ({ setting, file, collection, needsLink, linkName }) =>
      linkName ?? (needsLink ? collection : `${setting} ${file}`),
  );
  return Array.from(steps.values(), (alike) => {
    const [{ setting, file, collection = '', needsLink, linkName }] = alike;
    const entries = joinWithAnd([...new Set(alike.map(({ entry }) => quote(entry)))]);
    if (linkName !== undefined)
      return `link the folder ${entries} as ${quote(linkName)} in a folder of ${quote(setting)}`;
    const place = `ansible_collections/${collection.replace('.', '/')}`;
    // Any other name of the file is text from the project.
    const settings = file === 'ansible.cfg' ? file : quote(file);
    return needsLink
      ? `link ${entries} as ${quote(place)} in a folder of ${quote(setting)}`
      : `add ${entries} to ${quote(setting)} in ${settings}, or to ANSIBLE_${setting.toUpperCase()}`;
  }).join('; ');
}

/** Says on standard error that a role was guessed. */
export function notifyOfGuess(system: System, needs: NeededSetting): void {
  notify(system, describeGuess(needs));
}

/** For a command whose result names the guessed roles among these. */
export function dismissGuesses(
  system: System,
  roles: readonly { readonly needs?: NeededSetting | undefined }[],
): void {
  for (const { needs } of roles) if (needs !== undefined) dismiss(system, describeGuess(needs));
}

function describeGuess(needs: NeededSetting): string {
  return escapeControls(`guessed roles that Ansible does not find: ${adviseOnSettings([needs])}`);
}
