/**
 * Searches for the inventories to compare, where the command line of `diff` and Ansible's settings do not lead to one.
 * The search covers both sides, and may go on to the project above the working directory. Each function returns what it
 * has found, or a `Choice` that settles the matter, such as a refusal or another project in which to start again.
 */
import { basename, dirname } from 'node:path';
import { findFormat } from '../../ansible/environments/source-format.js';
import { skipsConfigIn } from '../../formats/ansible-config/read-config.js';
import type { System } from '../../base/platform/system.js';
import { notify } from '../../base/platform/notices.js';
import { displayName } from '../../base/source/display-name.js';
import {
  pairInventories,
  type InventoryPair,
  type PairOptions,
  type SortedOperands,
} from './pair-inventories.js';
import { isAbsent, askGitForChanges } from './side-environments.js';
import type { Machine } from './snapshots.js';
import { noInventory } from '../../base/text/stand-in-names.js';
import { findProject, type FoundProject } from '../../ansible/environments/find-project.js';
import { useMeant } from '../../analysis/discover/use-environment.js';
import { assumeInventory } from './no-inventory.js';
import {
  chooseSole,
  type Choice,
  type SideChoiceRequest,
  type ProjectStart,
  refusal,
  isChoice,
} from './choice.js';
import { dropEmptyFolders, withMissingSources, settlePrivateSources } from './complete-pair.js';
import { findLostInventory } from './lost-inventory.js';
import type { UsualSides } from './usual-sides.js';

/**
 * Searches for inventories, because neither side has the default one. Undefined if the user has named the absent
 * inventory, or if the project has nothing to compare.
 */
export async function searchInstead(
  machine: Machine,
  request: SideChoiceRequest,
  { isDefault, located, origins }: UsualSides,
): Promise<Choice | undefined> {
  if (!isDefault) return undefined;
  const { system } = machine;
  // `located` fails if this machine has no default inventory. Only then are its files searched.
  const project = located.ok || forbidsSearch(request) ? undefined : findProject(system);
  // The search sets `system.project` if the project lies above the working directory. `findPairs` may go there later.
  const isHere = project !== undefined && project.system.project === undefined;
  const guessed = isHere ? startWithMeant(request, project) : undefined;
  // The inventory that this machine suggests is taken, unless the change edits an `ansible.cfg`.
  if (guessed !== undefined && !(await editsSettings(system, origins))) return guessed;
  // Both sides are searched as with `--recursive`. The user has named no path, so all operands are revisions.
  const sorted = {
    paths: [],
    revisions: request.options.operands,
    areSides: false,
    areSeveral: true,
  };
  const listed = await findPairs(machine, request, sorted, { recursive: true });
  // The search has found no list. Its refusal is dropped, so that the caller reports the missing default inventory.
  if (isChoice(listed)) return guessed ?? (listed.kind === 'project' ? listed : undefined);
  // The guess is given up only if the edited `ansible.cfg` has ceased to name an inventory, which must be reported.
  if (guessed !== undefined && !listed.some(findLostInventory)) return guessed;
  return await chooseAmong(machine, request, listed.map(dropEmptyFolders));
}

/** Chooses the inventories that a search has found. Undefined if none of them is worth comparing. */
async function chooseAmong(
  machine: Machine,
  request: SideChoiceRequest,
  pairs: readonly InventoryPair[],
): Promise<Choice | undefined> {
  const { system } = machine;
  const [only, second] = pairs;
  if (only === undefined) return undefined;
  // With `--run-sources`, the result is only taken if neither side has any of the inventories, since nothing can run
  // then.
  if (forbidsSearch(request) && !pairs.every(isAbsent)) return undefined;
  if (second !== undefined) return { kind: 'inventories', pairs, areRequired: true };

  if (hasOtherSettings(machine, only) || isUnrecognized(only)) return undefined;
  if (!isAbsent(only)) notify(system, `using \`${only.file}\`, the only inventory here`);
  return await chooseSole(
    system,
    withMissingSources(settlePrivateSources(machine, only, request.options)),
  );
}

async function editsSettings(system: System, origins: UsualSides['origins']): Promise<boolean> {
  const changed = await askGitForChanges(system, origins);
  return changed.ok && changed.value.some((path) => basename(path) === 'ansible.cfg');
}

/**
 * Finds the inventories below the operands, with `overrides` of the options. If a recursive search finds none, it tries
 * the project above the working directory, and then assumes an inventory for the playbooks.
 */
export async function findPairs(
  machine: Machine,
  request: SideChoiceRequest,
  sorted: SortedOperands,
  overrides: Partial<PairOptions> = {},
): Promise<readonly InventoryPair[] | Choice> {
  const options = { ...request.options, ...overrides };
  const pairs = await pairInventories(machine, sorted, options);
  if (pairs.ok) return pairs.value;
  if (pairs.error.isEmpty !== true || !options.recursive) return refusal(pairs.error);
  const namesNoPath = options.files.length + sorted.paths.length === 0;
  const above = namesNoPath ? lookUpward(machine.system, request) : undefined;
  if (above !== undefined) return above;
  const assumed = await pairInventories(machine, sorted, { ...options, assume: assumeInventory });
  if (!assumed.ok) return refusal(pairs.error);
  return assumed.value.map((pair) =>
    pair.file.endsWith(noInventory) ? { ...pair, file: 'no inventory' } : pair,
  );
}

/** Starts again in the project above the working directory, if there is one. */
function lookUpward(system: System, request: SideChoiceRequest): Choice | undefined {
  // `system.project` is set once a project other than the working directory has been chosen.
  if (system.project !== undefined || forbidsSearch(request)) return undefined;
  const project = findProject(system);
  const above = project.system;
  if (above.project === undefined) return undefined;
  const guessed = request.options.recursive ? undefined : startWithMeant(request, project);
  if (guessed !== undefined) return guessed;
  notify(system, `using the project in \`${displayName(above, above.project)}\``);
  return { kind: 'project', system: above, request };
}

/**
 * Starts again with the one inventory of the project that the user must mean, as `explain` does. Undefined if there is
 * no such inventory.
 */
function startWithMeant(
  request: SideChoiceRequest,
  project: FoundProject,
): ProjectStart | undefined {
  const { options } = request;
  const guessed = useMeant(
    { system: project.system, files: options.files, file: request.file },
    project,
  );
  if (guessed === undefined) return undefined;
  const { system, files, file } = guessed;
  return {
    kind: 'project',
    system,
    request: { ...request, file, options: { ...options, files }, isGuessed: files.length > 0 },
  };
}

/** `--run-sources` is meant for the sources that the user knows of, so a search must not choose any to run. */
export function forbidsSearch({ options }: SideChoiceRequest): boolean {
  return options.open.runsSources;
}

/** Whether the sides have the inventory, but in no known format, as with an empty file. */
function isUnrecognized(pair: InventoryPair): boolean {
  const formats = [pair.old, pair.new].map(({ analysis, environment }) =>
    findFormat(analysis.files.system, environment?.sources ?? []),
  );
  return !isAbsent(pair) && formats.every((format) => format === 'unknown');
}

/** Whether the inventory is named only by an `ansible.cfg` that Ansible would not use. */
function hasOtherSettings({ system, analysis }: Machine, { member }: InventoryPair): boolean {
  const { origin, config } = member.environment;
  if (origin !== 'configured' || config === undefined) return false;
  if (config === analysis.files.config().file?.path) return false;
  return system.env.ANSIBLE_CONFIG !== undefined || skipsConfigIn(system, dirname(config));
}
