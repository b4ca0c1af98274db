/**
 * Says which names that start with `ansible_` are Ansible's own, so that a slip such as `ansible_hostnme` can be told
 * from a fact. Plugins and modules add their own names, so no list of them is complete.
 */
import { once } from '../../base/data/memo.js';
import { listOwnNames } from '../../ansible/layers/own-names.js';
import { isKnownInjectedFact, listFactNames } from '../templates/fact-keys.js';
import { magicVariables } from '../templates/magic-variables.js';
import { settingNames } from '../templates/setting-names.js';
import { indexNames } from '../search/name-index.js';
import type { NameScope } from './scope.js';
import { listSetters } from './setters.js';

/** The variables that only some tasks have, and the old names of settings. */
const otherNames = `managed loop loop_var index_var failed_task failed_result delegated_vars
  ssh_user ssh_host ssh_port ssh_pass su_pass sudo_user`
  .split(/\s+/)
  .map((name) => `ansible_${name}`);

/** The well-known facts, magic variables and settings. */
export const listAnsibleNames = once(
  (): ReadonlySet<string> =>
    new Set([
      ...magicVariables.keys(),
      ...[...listOwnNames(), ...listFactNames(), ...settingNames, ...otherNames].filter(hasPrefix),
    ]),
);

function hasPrefix(name: string): boolean {
  return name.startsWith('ansible_');
}

/**
 * The longest name that is taken for a network interface. Interfaces are facts too, and often have short names, as in
 * `ansible_lan`.
 */
const maxInterfaceLength = 'ansible_lan'.length;

/** Whether a name looks like one of Ansible's, and is none of the well-known ones. */
export function isDoubtfulAnsibleName(name: string): boolean {
  return (
    hasPrefix(name) &&
    name.length > maxInterfaceLength &&
    !listAnsibleNames().has(name) &&
    !isKnownInjectedFact(name)
  );
}

/** The family of a name is its first two words, such as `ansible_nas_` for `ansible_nas_domain`. */
function familyOf(name: string): string {
  return `${name.split('_', 2).join('_')}_`;
}

/** The families of facts and settings that belong to plugins and modules, beside those of the well-known names. */
const familiesOfPlugins =
  `aws azure buildah doas docker ec2 host kubectl libssh lxc lxd net netconf oc paramiko persistent
  podman runas terminal`
    .split(/\s+/)
    .map((word) => `ansible_${word}_`);

const listAnsibleFamilies = once(
  () => new Set([...[...listAnsibleNames()].map(familyOf), ...familiesOfPlugins]),
);

/** The fewest names of a family that a project must set. A single one may be the setting of an unknown plugin. */
const minFamilySize = 2;

/** Whether the project itself sets other names with the same first two words, such as `ansible_nas_*`. */
export function isOfProjectFamily(scope: NameScope, name: string): boolean {
  const family = familyOf(name);
  if (!name.startsWith(family) || listAnsibleFamilies().has(family)) return false;
  let size = 0;
  for (const word of indexNames(scope.project).listWords()) {
    if (word.startsWith(family) && listSetters(scope, word).length > 0) size++;
    if (size === minFamilySize) return true;
  }
  return false;
}
