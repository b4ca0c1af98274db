/** Plans an ordinary inventory with the groups and values of a typed one, and gives the texts of its files. */
import { dirname } from 'node:path';
import { printed, readExactJson } from '../../ansible/ask/exact-json.js';
import type { AnsibleSession } from '../../ansible/ask/session.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { buildGroups, groupOfAll, type Group } from '../../ansible/output/groups.js';
import { renameGroups } from '../../ansible/output/rename-groups.js';
import { rankGroups, type GroupLinks } from '../../ansible/vars-files/precedence.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { dataToJson } from '../../inventory/model/json.js';
import type { RankedGroup } from '../../inventory/resolve/layer.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { readCopiedFiles, type CopiedFiles, type IsOverridden } from './copied-files.js';
import { hiddenSourceLister } from './hidden-sources.js';
import { placeValues, type Placement, type PlacementInput } from './place-values.js';
import { addPriorities } from './priorities.js';
import { readTypedValues, type TypedHost, type TypedValues } from './typed-values.js';
import { writeFiles, type EjectedFile, type WriteInput } from './write/write-files.js';

export interface EjectPlan {
  readonly files: readonly EjectedFile[];
  readonly typed: TypedValues;
  readonly placement: Placement;
  readonly copied: CopiedFiles;
  /** With `all` and `ungrouped`. */
  readonly groups: readonly GroupLinks[];
  readonly definitions: WriteInput['definitions'];
}

export interface PlanInput {
  readonly inventory: OpenInventory;
  readonly resolved: ResolvedInventory;
  /** Those of our `inventory_…` variables that the hosts must keep. */
  readonly ownNames: ReadonlySet<string>;
}

/** The session must have read its first sources, so that it can decrypt. */
export async function planEject(
  session: AnsibleSession,
  { inventory, resolved, ownNames }: PlanInput,
): Promise<Outcome<EjectPlan>> {
  const typed = readTypedValues(resolved, ownNames, readDirectArguments(inventory));
  const listed = listGroups(resolved);
  const groups = addPriorities(listed, typed);
  const rankedOf = rankGroups(groups);
  const toNames = oncePerObject((ranked: readonly RankedGroup[]) => [
    'all',
    ...ranked.map(({ name }) => name),
  ]);
  const rules = {
    typed,
    groupsOf: (host: string): readonly string[] => toNames(rankedOf(host)),
    yieldsToFiles: (host: string, name: string): boolean => inventory.findCarried(host).has(name),
    mergesMaps: session.settings.hashBehaviour === 'merge',
  };
  const { value: copied, diagnostics } = await readCopiedFiles(
    inventory.files,
    session,
    dirname(inventory.path),
    overrideTester(rules),
  );
  const placement = placeValues({ ...rules, copied });
  const definitions = new Map(listed.map((group) => [group.name, readDefinitions(group)]));
  const plan = { typed, placement, copied, groups, definitions };
  const files = writeFiles({
    ...plan,
    sources: inventory.sourceFiles,
    listHiddenSources: hiddenSourceLister(resolved.inventory, inventory.sourceFiles),
  });
  return { value: { ...plan, files }, diagnostics };
}

function readDirectArguments({ files }: OpenInventory): string {
  const setting = files.config().get({
    type: 'string',
    env: ['ANSIBLE_SSH_COMMON_ARGS'],
    ini: ['ssh_connection.ssh_common_args'],
  });
  return setting?.value ?? '';
}

/** The groups that a play sees, without those that only carry shared values. */
function listGroups(resolved: ResolvedInventory): readonly Group[] {
  const groups = buildGroups(resolved);
  const withAll = [groupOfAll(resolved, groups), ...groups];
  return resolved.hasRenamedGroups === true ? renameGroups(withAll) : withAll;
}

/** The variables in which the group of a service has its definition. */
function readDefinitions({ vars }: Group): ReadonlyMap<string, Node> {
  if (vars === undefined) return new Map();
  const json = dataToJson(vars, { unit: '', redact: false, markTemplates: true }, '');
  const root = readExactJson(printed(json));
  if (!root.ok) throw new Error('the definition of a service is not valid JSON');
  return new Map(entriesOf(root.value).map(({ key, value }) => [key, value]));
}

function overrideTester({
  typed,
  groupsOf,
  yieldsToFiles,
  mergesMaps,
}: Omit<PlacementInput, 'copied'>): IsOverridden {
  const members = new Map<string, TypedHost[]>();
  for (const member of typed.hosts)
    for (const group of groupsOf(member.host.name)) memo(members, group, () => []).push(member);
  return (group, { key, value }) => {
    if (mergesMaps && value.kind === 'map') return false;
    // A value of `all` can only beat another of `all`, and `localhost` still reads it.
    if (group === 'all' && typed.groups.get('all')?.settings.has(key) !== true) return false;
    const isOverriddenOn = ({ host, values }: TypedHost): boolean =>
      values.has(key) && !yieldsToFiles(host.name, key);
    return members.get(group)?.every(isOverriddenOn) === true;
  };
}
