/**
 * Works out the setting with which Ansible would find a role that lies outside its search path, and words the advice:
 *
 *     add `shared` to `roles_path` in ansible.cfg, or to ANSIBLE_ROLES_PATH
 */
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

/** The setting with which `name` would lead to the folder `role`. Undefined if there is none. */
export function findNeededSetting(
  system: System,
  role: string,
  { name, config, searches }: RoleName,
): NeededSetting | undefined {
  const addTo = (setting: NeededSetting['setting'], folder: string): NeededSetting =>
    describeNeed(system, config, setting, folder);
  // For `…/ansible_collections/acme/web/roles/proxy`, `aboveRoles` ends in `acme/web`, `collection` is `acme.web`, and
  // `shortName` is `proxy`. A collection that is not installed has its name in `galaxy.yml`.
  const inRoles = role.lastIndexOf(`${sep}roles${sep}`);
  const aboveRoles = role.slice(0, Math.max(inRoles, 0));
  const isInstalledCollection = basename(dirname(dirname(aboveRoles))) === 'ansible_collections';
  const collection = isInstalledCollection
    ? aboveRoles.split(sep).slice(-2).join('.')
    : aboveRoles && readCollectionName(system, aboveRoles);
  const shortName = role.slice(inRoles).split(sep).slice(2).join('.');
  const namesRoleIn = (owner: string): boolean =>
    name === `${owner}.${shortName}` || (name === shortName && searches(owner));
  // An installed collection needs the folder above `ansible_collections` on the search path. Any other needs a link.
  if (collection && namesRoleIn(collection))
    return isInstalledCollection
      ? { ...addTo('collections_path', join(aboveRoles, '..', '..', '..')), collection }
      : { ...addTo('collections_path', aboveRoles), collection, needsLink: true };
  // A plain role needs the folder that remains if `name` is cut from the end of its path.
  return !isInstalledCollection && role.endsWith(sep + name)
    ? addTo('roles_path', role.slice(0, -name.length - 1))
    : undefined;
}

/** The link with which Ansible would find the folder `role` under another name. */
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
  // The advice is for the `ansible.cfg` of the project, or else for a new one in the folder where Ansible starts.
  // `findHome` is undefined if there is no such file, or only that of the user or the machine.
  const path = (findHome(config) && config.file?.path) ?? join(config.start, 'ansible.cfg');
  const entry = relativePath(system.realPath(dirname(path)), folder) || '.';
  return { setting, folder, entry, file: displayName(system, path) };
}

/** Such as "add `shared` and `lib` to `roles_path` in ansible.cfg, or to ANSIBLE_ROLES_PATH". `quote` marks a name. */
export function adviseOnSettings(
  needs: readonly Omit<NeededSetting, 'folder'>[],
  quote = (name: string): string => `\`${name}\``,
): string {
  // Each link is a step of its own, while the folders for one setting in one file share a step.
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
    // Any other path comes from the project, so it is quoted.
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

/** Withdraws the notices of `notifyOfGuess` for these roles, for a command whose own output names the guesses. */
export function dismissGuesses(
  system: System,
  roles: readonly { readonly needs?: NeededSetting | undefined }[],
): void {
  for (const { needs } of roles) if (needs !== undefined) dismiss(system, describeGuess(needs));
}

function describeGuess(needs: NeededSetting): string {
  return escapeControls(`guessed roles that Ansible does not find: ${adviseOnSettings([needs])}`);
}
