/** Plans an ordinary inventory with the groups and values of a typed one, and gives the texts of its files. */
import { dirname } from 'node:path';
import { printed, readExactJson } from '../../ansible/ask/exact-json.js';
import type { AnsibleSession } from '../../ansible/ask/session.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { buildGroups, groupOfAll, type Group } from '../../inventory/resolve/groups.js';
import { renameGroups } from '../../ansible/output/rename-groups.js';
import { rankGroups, type GroupLinks } from '../../inventory/vars-files/group-ranks.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { dataToJson } from '../../inventory/model/json.js';
import type { RankedGroup } from '../../inventory/resolve/layer.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { noCopies, readCopiedFiles, type CopiedFiles, type IsOverridden } from './copied-files.js';
import { hiddenSourceLister } from './hidden-sources.js';
import { checkLockedFiles, listKeptFiles, type KeptFile, type KeptFolders } from './kept-files.js';
import { placeValues, type Placement, type PlacementInput } from './place-values.js';
import { addPriorities } from './priorities.js';
import { rivalFinder, type FindRival } from './rival-files.js';
import { readTypedValues, type TypedHost, type TypedValues } from './typed-values.js';
import { hostsFile } from './write/layout.js';
import {
  writeFiles,
  writeSingleFile,
  type EjectedFile,
  type WriteInput,
} from './write/write-files.js';

export interface EjectPlan {
  readonly files: readonly EjectedFile[];
  /** The name of the file that Ansible gets as its inventory. */
  readonly hostsFile: string;
  readonly typed: TypedValues;
  readonly placement: Placement;
  readonly copied: CopiedFiles;
  /** The variables files that stay where they are. Undefined without `--keep-files`. */
  readonly kept: readonly KeptFile[] | undefined;
  readonly findRival: FindRival;
  /** With `all` and `ungrouped`. */
  readonly groups: readonly GroupLinks[];
  readonly definitions: WriteInput['definitions'];
}

interface PlanInput {
  readonly inventory: OpenInventory;
  readonly resolved: ResolvedInventory;
  /** Those of our `inventory_…` variables that the hosts must keep. */
  readonly ownNames: ReadonlySet<string>;
}

/** Plans a folder with variables files. The session must have read its first sources, so that it can decrypt. */
export async function planFolder(
  session: AnsibleSession,
  { inventory, resolved, ownNames }: PlanInput,
): Promise<Outcome<EjectPlan>> {
  const typed = readTypedValues(resolved, ownNames, readDirectArguments(inventory));
  const listed = listGroups(resolved);
  const groups = addPriorities(listed, typed);
  const rules = readRules(session, inventory, typed, groups);
  const { value: copied, diagnostics } = await readCopiedFiles(
    inventory.files,
    session,
    dirname(inventory.path),
    overrideTester(rules),
  );
  // Ansible ranks the files of two vars plugins by their plugins, and not by their groups.
  const rivals = copied.all
    .filter(({ owner, isOfSopsPlugin }) => owner.kind === 'group' && isOfSopsPlugin)
    .map(({ path, owner, variables }) => ({ path, group: owner.name, names: variables.keys() }));
  const findRival = rivalFinder(rivals, rules.groupsOf);
  const placement = placeValues({ ...rules, copied, findRival });
  const definitions = listDefinitions(listed);
  const plan = { typed, placement, copied, findRival, groups, definitions };
  const files = writeFiles({ ...plan, ...listSources(inventory, resolved) });
  return { value: { ...plan, files, hostsFile, kept: undefined }, diagnostics };
}

/**
 * Plans the single file `name`, beside the variables files in `folders`. Every one of those
 * beats the inline values of groups. No priority is derived, because it would rank those files anew.
 */
export async function planSingleFile(
  session: AnsibleSession,
  { inventory, resolved, ownNames }: PlanInput,
  name: string,
  folders: KeptFolders,
): Promise<Outcome<EjectPlan>> {
  const typed = withoutPriorityVariable(
    readTypedValues(resolved, ownNames, readDirectArguments(inventory)),
  );
  const groups = listGroups(resolved);
  const rules = withNamesakes(readRules(session, inventory, typed, groups));
  const kept = await listKeptFiles(session, inventory, folders);
  const rivals = kept.flatMap(({ path, group, names }) =>
    group === undefined ? [] : { path, group, names },
  );
  const findRival = rivalFinder(rivals, rules.groupsOf);
  const placement = placeValues({ ...rules, copied: noCopies, findRival, inline: typed.defaults });
  const definitions = listDefinitions(groups);
  const plan = { typed, placement, copied: noCopies, findRival, groups, definitions };
  const file = writeSingleFile({ ...plan, ...listSources(inventory, resolved) }, name);
  return {
    value: { ...plan, files: [file], hostsFile: name, kept },
    diagnostics: checkLockedFiles(inventory.files, kept, rules, placement),
  };
}

type Rules = Omit<PlacementInput, 'copied' | 'findRival'>;

function readRules(
  session: AnsibleSession,
  inventory: OpenInventory,
  typed: TypedValues,
  groups: readonly GroupLinks[],
): Rules {
  const rankedOf = rankGroups(groups);
  const toNames = oncePerObject((ranked: readonly RankedGroup[]) => [
    'all',
    ...ranked.map(({ name }) => name),
  ]);
  return {
    typed,
    groupsOf: (host) => toNames(rankedOf(host)),
    yieldsToFiles: (host, name) => inventory.findCarried(host).has(name),
    mergesMaps: session.settings.hashBehaviour === 'merge',
  };
}

/** Ansible gives the values of a typed host to the group with the host's name, so `group_vars` beat them today. */
function withNamesakes(rules: Rules): Rules {
  const { typed, yieldsToFiles } = rules;
  return {
    ...rules,
    yieldsToFiles: (host, name) => typed.groups.has(host) || yieldsToFiles(host, name),
  };
}

function listSources(
  { sourceFiles }: OpenInventory,
  { inventory }: ResolvedInventory,
): Pick<WriteInput, 'sources' | 'listHiddenSources'> {
  return { sources: sourceFiles, listHiddenSources: hiddenSourceLister(inventory, sourceFiles) };
}

/** In the `vars` of a tag, `ansible_group_priority` is a variable like any other. Inline on a group, it would rank that group. */
function withoutPriorityVariable(typed: TypedValues): TypedValues {
  const groups = [...typed.groups].map(([name, group]) => {
    const settings = new Map(group.settings);
    settings.delete('ansible_group_priority');
    return [name, { ...group, settings }] as const;
  });
  return { ...typed, groups: new Map(groups) };
}

function listDefinitions(groups: readonly Group[]): WriteInput['definitions'] {
  return new Map(groups.map((group) => [group.name, readDefinitions(group)]));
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

function overrideTester({ typed, groupsOf, yieldsToFiles, mergesMaps }: Rules): IsOverridden {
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
