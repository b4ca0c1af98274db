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
export interface RoleName {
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
  const path = (findHome(config) && config.file?.path) ?? join(config.start, 'ansible.cfg');
  const addTo = (setting: 'roles_path' | 'collections_path', folder: string): NeededSetting => ({
    setting,
    folder,
    entry: relativePath(system.realPath(dirname(path)), folder) || '.',
    file: displayName(system, path),
  });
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

/** Such as "add `shared` and `lib` to `roles_path` in ansible.cfg, or to ANSIBLE_ROLES_PATH". `quote` marks a name. */
export function adviseOnSettings(
  needs: readonly Omit<NeededSetting, 'folder'>[],
  quote = (name: string): string => `\`${name}\``,
): string {
  const steps = groupedBy(needs, ({ setting, file, collection, needsLink }) =>
    needsLink ? collection : `${setting} ${file}`,
  );
  return Array.from(steps.values(), (alike) => {
    const [{ setting, file, collection = '', needsLink }] = alike;
    const entries = joinWithAnd([...new Set(alike.map(({ entry }) => quote(entry)))]);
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
