/** The variables that Ansible sets itself, as far as they are known before a run. */
import { basename } from 'node:path';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { shortName } from '../../inventory/resolve/host-scope.js';
import { mapsOf } from '../playbooks/fields.js';
import type { Role } from '../playbooks/model.js';
import { isTemplated } from '../playbooks/name-pattern.js';
import { textAt, listAt } from '../playbooks/nodes.js';
import { knownValue, notSet, type Value } from '../playbooks/value.js';
import { nameOfFact, isFact } from '../templates/run-time-names.js';
import { findExtraValue, listExtraVars } from '../vars-files/extra-vars.js';
import { noHost, otherHost, type HostView } from './hosts.js';
import { membershipAt } from './membership.js';
import type { Viewpoint, Step } from './trace.js';

const own =
  /^(?:inventory_(?:hostname(?:_short)?|dir)|group_names|playbook_dir|role_(?:path|name)|(?:ansible_)?play_\w+|ansible_(?:\w*role_names?|check_mode))$/;

/** `-e` beats even these. */
export function readMagic(viewpoint: Viewpoint, name: string): Value | undefined {
  const { step, host } = viewpoint;
  const { project, sharing } = step.run.interpreter;
  const { inventoryFolders } = project;
  const role = step.use?.role;
  const given = own.test(name) ? findExtraValue(project.files.all, name) : undefined;
  if (given !== undefined) return knownValue(given);
  switch (name) {
    case 'inventory_hostname':
    case 'inventory_hostname_short':
      // The answer is the host itself, so no other host shares the result.
      if ([noHost, otherHost].includes(sharing.ask(String, host))) return undefined;
      return toValue(name === 'inventory_hostname' ? host : shortName(host));
    case 'group_names':
      return host === noHost ? undefined : askView(viewpoint, (view) => view.readGroupNames());
    case 'playbook_dir':
      return toValue(step.play.folder.path);
    case 'role_path':
      return toValue(role?.path);
    case 'role_name':
      return toValue(role?.collection === undefined ? role?.name : undefined);
    case 'inventory_dir':
      return toValue(inventoryFolders.length === 1 ? inventoryFolders[0] : undefined);
    default:
      return readOfFlags(step, name) ?? readOfPlay(step, name);
  }
}

/** The variables that describe the command line. */
function readOfFlags(
  {
    run: {
      interpreter: { flags },
    },
  }: Step,
  name: string,
): Value | undefined {
  if (flags === undefined) return undefined;
  if (name === 'ansible_run_tags') return knownValue(listAt(nowhere, flags.tags));
  if (name === 'ansible_skip_tags') return knownValue(listAt(nowhere, flags.skipTags));
  if (name === 'ansible_limit') return toValue(flags.limit?.text) ?? notSet;
  return name === 'ansible_check_mode'
    ? knownValue({ ...nowhere, kind: 'bool', value: false })
    : undefined;
}

/** The variables that describe the play and its roles. */
function readOfPlay(step: Step, name: string): Value | undefined {
  const { play, use, parents, run, isLoading } = step;
  if (isLoading || play.service) return undefined;
  if (name === 'ansible_role_name') return toValue(use && qualifyName(use.role));
  if (name === 'ansible_play_name')
    return toValue(isTemplated(play.name ?? '') ? undefined : play.name);
  if (name === 'ansible_parent_role_names' && use !== undefined && parents.length > 0) {
    // Ansible lists the roles that include or import, and leaves out those that only depend.
    const areCalls = [...parents.slice(1), use].every(({ how }) => how.endsWith('_role'));
    return areCalls
      ? knownValue(listAt(nowhere, parents.map(({ role }) => qualifyName(role)).reverse()))
      : undefined;
  }
  if (!namesPlayHosts(name) || step.hasEnded !== undefined) return undefined;
  return run.interpreter.keep(run, readOfPlay, () =>
    run.interpreter.sharing.apart(() => readPlayHosts(step)),
  );
}

export function namesPlayHosts(name: string): boolean {
  return /^(?:ansible_play_(?:hosts(?:_all)?|batch)|play_hosts)$/.test(name);
}

/** It assumes that no host has failed. */
function readPlayHosts({ run }: Step): Value | undefined {
  const { hosts, takesVisible } = run.interpreter;
  const first = run.listHosts().size === 1 ? run.listInOrder() : run.listFirstHosts();
  const mayHaveMore =
    !(hosts.isComplete || takesVisible) ||
    run.state.joins.some(
      ({ step, written }) =>
        step.run.index < run.index && written.some(({ kind }) => kind === 'host'),
    );
  const areAll =
    first.length === run.listHosts().size && first.every((host) => run.appliesTo(host) === 'yes');
  return areAll && !mayHaveMore ? knownValue(listAt(nowhere, first)) : undefined;
}

function qualifyName({ name, path, collection }: Role): string {
  return collection === undefined ? name : `${collection}.${basename(path)}`;
}

/** The facts in `-e`, in either spelling: `ansible_os_family`, or `os_family` in `ansible_facts`. */
export function listGivenFacts({ run }: Step): ReadonlyMap<string, Node> {
  const { project, keep } = run.interpreter;
  return keep(project, listGivenFacts, () => {
    const entries = listExtraVars(project.files.all).flatMap((vars) =>
      typeof vars === 'string' ? [] : vars.entries,
    );
    const named = entries.flatMap(({ key, value }) =>
      key === 'ansible_facts'
        ? mapsOf(value).flatMap((map) =>
            map.entries.map((fact) => [nameOfFact(fact.key), fact.value] as const),
          )
        : [[key, value] as const],
    );
    return new Map(named.filter(([name]) => isFact(name) && name !== 'ansible_facts'));
  });
}

function toValue(text: string | undefined): Value | undefined {
  return text === undefined ? undefined : knownValue(textAt(nowhere, text));
}

/** Asks the inventory about the host, with the groups that it has at the step. */
export function askView<T>(viewpoint: Viewpoint, question: (view: HostView) => T): T {
  const { run, play } = viewpoint.step;
  const { hosts, sharing } = run.interpreter;
  const membership = membershipAt(viewpoint);
  return sharing.ask(
    (host) => question(hosts.see(play.folder, host, membership(host))),
    viewpoint.host,
  );
}
