/**
 * Searches for the inventories to compare, if neither the command line of `diff` nor Ansible's settings lead to one. In
 * a project without an `ansible.cfg`, it may find `envs/staging/hosts` and `envs/prod/hosts`. The search covers both
 * sides, and may go on to the project above the working directory.
 *
 * The answer is a `Choice`: the inventories, an error (`refusal`), or another project in which the caller starts again.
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
 * Searches for inventories, because neither side has the default one. There are two searches:
 * 1. One on disk, which gives `guessed`: the single inventory that the user must mean.
 * 2. One in both revisions, which gives `listed`. It is skipped if the guess can be trusted.
 *
 * The result is undefined if the user has named the absent inventory, or if the project has nothing to compare.
 */
export async function searchInstead(
  machine: Machine,
  request: SideChoiceRequest,
  { isDefault, located, origins }: UsualSides,
): Promise<Choice | undefined> {
  if (!isDefault) return undefined;
  const { system } = machine;
  // `located` fails if the files on disk have no default inventory. Only then are they searched.
  const guessed = located.ok ? undefined : guessOnDisk(system, request);
  // The guess is trusted unless the change edits an `ansible.cfg`, which may have named another inventory before.
  if (guessed !== undefined && !(await editsAnsibleCfg(system, origins))) return guessed;
  // Both sides are searched as with `--recursive`. The user has named no path, so all operands are revisions.
  const onlyRevisions = {
    paths: [],
    revisions: request.options.operands,
    areSides: false,
    areSeveral: true,
  };
  const listed = await findPairs(machine, request, onlyRevisions, { recursive: true });
  // `findPairs` gives a `Choice` if it has found no inventory: the project above, or else an error. The error is
  // dropped, so that the caller reports the missing default inventory instead.
  if (isChoice(listed)) return guessed ?? (listed.kind === 'project' ? listed : undefined);
  // The guess is given up only if the edited `ansible.cfg` has ceased to name an inventory, which must be reported.
  if (guessed !== undefined && !listed.some(findLostInventory)) return guessed;
  return await chooseAmong(machine, request, listed.map(dropEmptyFolders));
}

/** Starts again with the inventory that the user must mean, unless its project lies above the working directory. */
function guessOnDisk(system: System, request: SideChoiceRequest): ProjectStart | undefined {
  if (forbidsSearch(request)) return undefined;
  const project = findProject(system);
  // `system.project` is set if the project lies above the working directory. `findPairs` may go there later.
  return project.system.project === undefined ? startWithGuess(request, project) : undefined;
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
  // With `--run-sources`, a search must not choose a source to run. Its result is only taken if all inventories are
  // *absent*, which means that neither side has their sources.
  if (forbidsSearch(request) && !pairs.every(isAbsent)) return undefined;
  if (second !== undefined) return { kind: 'inventories', pairs, areRequired: true };

  if (isNamedByUnusedConfig(machine, only) || isUnrecognized(only)) return undefined;
  if (!isAbsent(only)) notify(system, `using \`${only.file}\`, the only inventory here`);
  // The inventory is completed with its sources that are missing, or that are kept out of Git.
  return await chooseSole(
    system,
    withMissingSources(settlePrivateSources(machine, only, request.options)),
  );
}

async function editsAnsibleCfg(system: System, origins: UsualSides['origins']): Promise<boolean> {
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
  // An assumed inventory may have a made-up path, which is not shown.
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
  const guessed = request.options.recursive ? undefined : startWithGuess(request, project);
  if (guessed !== undefined) return guessed;
  notify(system, `using the project in \`${displayName(above, above.project)}\``);
  return { kind: 'project', system: above, request };
}

/**
 * Starts again with the one inventory of the project that the user must mean, as `explain` does. Undefined if there is
 * no such inventory.
 */
function startWithGuess(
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
function isNamedByUnusedConfig({ system, analysis }: Machine, { member }: InventoryPair): boolean {
  const { origin, config } = member.environment;
  if (origin !== 'configured' || config === undefined) return false;
  if (config === analysis.files.config().file?.path) return false;
  return system.env.ANSIBLE_CONFIG !== undefined || skipsConfigIn(system, dirname(config));
}
