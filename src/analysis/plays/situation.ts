/**
 * Gives the values of Ansible's own variables, such as `inventory_hostname`, `role_path` and `ansible_play_hosts`, for a
 * host at one task of a play. That pair is a `Viewpoint`. The table in `../templates/magic-variables.ts` computes the
 * values from a `Situation`, which this file fills. In a situation, undefined means that a value is not known.
 */
import { basename } from 'node:path';
import { nowhere } from '../../base/source/source.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import { isReplaceable } from '../../ansible/layers/own-names.js';
import type { Role } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { textAt, listAt } from '../playbooks/nodes.js';
import { knownValue, notSet, unknownValue, type Value } from '../playbooks/value.js';
import {
  magicVariables,
  type PlaySituation,
  type Situation,
} from '../templates/magic-variables.js';
import { noHost, otherHost } from './hosts.js';
import { askView } from './membership.js';
import type { Viewpoint, Step } from './trace.js';
import { mayHaveAddedHosts } from './state.js';

/**
 * The value that Ansible gives a name, even if the project replaces it. Undefined for any other name, and
 * for an unknown value that is not set everywhere, such as `role_name`.
 */
export function readAnsibleValue(viewpoint: Viewpoint, name: string): Value | undefined {
  // The table gives undefined for a value that is not known, and null if Ansible certainly sets none.
  const value = magicVariables.get(name)?.(situationAt(viewpoint));
  if (value === undefined)
    return isReplaceable(name) ? unknownValue('run-time', nowhere, name) : undefined;
  if (value === null) return notSet;
  if (typeof value === 'string') return knownValue(textAt(nowhere, value));
  if (typeof value === 'boolean') return knownValue({ ...nowhere, kind: 'bool', value });
  // What is left is a finished `Value`, which has a `kind`, or a list of texts.
  return 'kind' in value ? value : knownValue(listAt(nowhere, value));
}

function situationAt(viewpoint: Viewpoint): Situation<Value> {
  const { step, host } = viewpoint;
  const { project, hosts, sharing, flags } = step.run.interpreter;
  const role = step.use?.role;
  return {
    host() {
      // `world` is set if made-up hosts stand in for those of an unreadable inventory. They have no real name.
      if (hosts.world && sharing.ask(isStandInName, host)) return undefined;
      // Two placeholders have no name either: `noHost`, used while a play is loaded, and `otherHost`, which is any host
      // outside the inventory.
      // `ask(String, host)` gives the name, and records that the result depends on it, so that no other host shares it.
      return [noHost, otherHost].includes(sharing.ask(String, host)) ? undefined : host;
    },
    groupNames: () =>
      host === noHost ? undefined : askView(viewpoint, (view) => view.readGroupNames()),
    inventoryFiles: hosts.files,
    inventoryFolders: hosts.files.length === 0 ? project.inventoryFolders : undefined,
    playbookDir: step.play.folder.path,
    role: role && {
      path: role.path,
      name: role.collection === undefined ? role.name : basename(role.path),
      collection: role.collection,
    },
    // The variables of the play are not known while Ansible loads it, nor in the made-up play of a service.
    play: step.isLoading || step.play.service ? undefined : describePlay(step),
    flags,
  };
}

function describePlay(step: Step): PlaySituation<Value> {
  const { play, use, parents, run } = step;
  const { keep, sharing } = run.interpreter;
  return {
    name: () => (isTemplated(play.name ?? '') ? undefined : play.name),
    role: () => use && qualifyName(use.role),
    parentRoles() {
      if (use === undefined || parents.length === 0) return undefined;
      // Ansible lists the roles that include or import, and leaves out those that only depend.
      const areCalls = [...parents.slice(1), use].every(({ how }) => how.endsWith('_role'));
      return areCalls
        ? parents.map(({ role }) => ({ name: qualifyName(role), path: role.path })).reverse()
        : undefined;
    },
    // After a `meta` task that may end the play for some hosts, the list is not known. It is the same for all hosts, so
    // it is computed `apart` from the current host, and `keep` caches it for the run.
    hosts: () =>
      step.hasEnded === undefined
        ? keep(run, readPlayHosts, () => sharing.apart(() => readPlayHosts(step)))
        : undefined,
  };
}

/** The hosts of the play in their order, if that is certain. It assumes that no host has failed. */
function readPlayHosts({ run }: Step): Value | undefined {
  const { hosts, takesVisible } = run.interpreter;
  // Both functions give the hosts at the start of the play's list, as far as their order is known. `listFirstHosts` is
  // empty if `serial` or the strategy may let another host go first, which cannot happen with a single host.
  const orderedHosts = run.listHosts().size === 1 ? run.listInOrder() : run.listFirstHosts();
  // With `takesVisible`, a source of the inventory that was not read is assumed to add no hosts.
  const mayHaveMore =
    hosts.world !== undefined || !(hosts.isComplete || takesVisible) || mayHaveAddedHosts(run);
  const areAllOrderedAndCertain =
    orderedHosts.length === run.listHosts().size &&
    orderedHosts.every((host) => run.appliesTo(host) === 'yes');
  return areAllOrderedAndCertain && !mayHaveMore
    ? knownValue(listAt(nowhere, orderedHosts))
    : undefined;
}

function qualifyName({ name, path, collection }: Role): string {
  return collection === undefined ? name : `${collection}.${basename(path)}`;
}
