/**
 * Adds to the diff of an inventory what `diff` learns from the playbooks. Without a flag, they are read
 * only if the change can matter to them: a file beside the inventory's own, a group, or a lost variable.
 */
import { createAsker, type Asker } from '../../ansible/files/revision-files.js';
import { mayHaveText } from '../../ansible/playbooks/all-files.js';
import { listServices } from '../../ansible/playbooks/service-plays.js';
import type { PlaybookOptions } from '../../ansible/plays/named-plays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { listCandidates, listDiffering, type ChangedFile } from './account/changed-files.js';
import { listLonePlaybooks } from './account/lone-playbooks.js';
import { findLostDefinitions, listRemovedNames } from './account/lost-definitions.js';
import { listNotCompared } from './account/not-compared.js';
import { comparePlayHosts } from './account/play-hosts.js';
import { addReorderedFiles } from './account/reordered-files.js';
import { mapBoth, type Both } from './both.js';
import type { Change, Diff } from './model.js';
import { findChangedOwners, type OwnerFiles } from './plays/changed-folders.js';
import { comparePlays } from './plays/compare-plays.js';
import { openPlaySides, prefetchProject, type OpenSide, type PlaySide } from './plays/play-side.js';

export interface DiffPlayOptions extends PlaybookOptions {
  /** True for `--all-playbooks`. */
  readonly takesAll: boolean;
}

interface Changed {
  readonly sides: Both<PlaySide>;
  readonly owners: readonly OwnerFiles[];
  readonly candidates: readonly ChangedFile[];
}

/** `inGit` has the paths that Git shows as changed. */
export async function addPlays(
  system: System,
  sides: { readonly start: Both<OpenSide>; readonly inGit: readonly string[] },
  listed: Diff,
  options: DiffPlayOptions,
): Promise<Outcome<Diff>> {
  const ask = createChangeAsker(system, sides.start, options.playbooks, sides.inGit);
  const outcome = await compareWithPlays(ask, sides.start, listed, options);
  const diff = await accountForOrder(ask, outcome.value);
  const lone = await ask((changed) => listLonePlaybooks(system, changed.sides));
  return { ...outcome, value: { ...diff, notCompared: [...lone, ...(diff.notCompared ?? [])] } };
}

async function compareWithPlays(
  ask: Asker<Changed>,
  start: Both<OpenSide>,
  listed: Diff,
  { playbooks, takesAll, openKeyring }: DiffPlayOptions,
): Promise<Outcome<Diff>> {
  const isWhole = takesAll || playbooks.length > 0;
  const first = await ask((changed) => changed);
  const hasServices = [start.old, start.new].some(
    ({ inventory }) => listServices(inventory).length > 0,
  );
  const comparesValues = isWhole || hasServices || first.owners.length > 0;
  const movesHosts = listed.changes.some(changesGroups);
  const isNeeded = comparesValues || movesHosts || first.candidates.length > 0;
  if (!isNeeded && listRemovedNames(first.sides, listed, []).length === 0)
    return { value: listed, diagnostics: [] };
  const paths = new Set(first.candidates.flatMap((file) => [file.old, file.new]));
  for (const { tree, root } of [first.sides.old, first.sides.new]) {
    await prefetchProject(tree, root);
    await tree?.prefetch((path) => paths.has(path));
  }
  const { diff, warnings, removed } = await ask(async ({ sides, owners, candidates }) => {
    const files = listDiffering(sides, candidates);
    const compare = (): Promise<ReturnType<typeof comparePlays>> =>
      sides.new
        .plays()
        .withDecrypted(openKeyring, () => comparePlays(sides, { owners, files }, isWhole));
    const inPlays = comparesValues
      ? await sides.old.plays().withDecrypted(openKeyring, compare)
      : undefined;
    const amended = inPlays?.amend(listed) ?? listed;
    const notCompared =
      files.length === 0 ? [] : listNotCompared(sides, files, inPlays?.coverage());
    const mayMove =
      isWhole ||
      movesHosts ||
      notCompared.some(({ kind }) => kind === 'playbook') ||
      files.some((file) => createsGroups(sides, file));
    const ofOwners = owners.flatMap(({ paths: own }) =>
      own.old.map((old) => ({ old, new: own.new.includes(old) ? old : '' })),
    );
    return {
      diff: withPlays(
        { ...amended, notCompared },
        sides.new,
        mayMove ? comparePlayHosts(sides) : [],
        isWhole,
      ),
      warnings: inPlays?.warnings ?? [],
      removed: listRemovedNames(sides, amended, [...files, ...ofOwners]),
    };
  });
  const lost = await findLost(ask, removed);
  return { value: { ...diff, notices: [...(diff.notices ?? []), ...lost] }, diagnostics: warnings };
}

function createChangeAsker(
  system: System,
  start: Both<OpenSide>,
  playbooks: readonly string[],
  inGit: readonly string[],
): Asker<Changed> {
  const ask = createAsker([start.old.tree, start.new.tree], start, (open) => mapBoth(open, retry));
  const findChanged = oncePerObject((open: Both<OpenSide>): Changed => {
    const sides = openPlaySides(system, open, playbooks);
    const owners = findChangedOwners(sides);
    return { sides, owners, candidates: listCandidates(sides, owners, inGit) };
  });
  return (question) => ask((open) => question(findChanged(open)));
}

function retry(side: OpenSide): OpenSide {
  const { inventory, tree } = side;
  return tree ? { ...side, inventory: { ...inventory, files: inventory.files.retry() } } : side;
}

function changesGroups({ subject }: Change): boolean {
  return /^(?:host|tag|group|service|option)$/.test(subject);
}

function createsGroups(sides: Both<PlaySide>, file: ChangedFile): boolean {
  return (['old', 'new'] as const).some((key) => {
    const source = sides[key].inventory.files.read(file[key]);
    return source.ok && /\b(?:group_by|add_host)\b/.test(source.value.text);
  });
}

/** The hosts of a play are a difference only for those who have asked to compare plays. */
function withPlays(
  diff: Diff,
  { inventory }: PlaySide,
  ofPlays: readonly Change[],
  isWhole: boolean,
): Diff {
  const counts = ({ isUncertain }: Change): boolean => isWhole && isUncertain !== true;
  const changes = [...diff.changes, ...ofPlays.filter(counts)];
  const touched = new Set(changes.flatMap(({ hosts }) => hosts ?? []));
  return {
    ...diff,
    changes,
    comparesPlays: isWhole,
    notices: ofPlays.filter((change) => !counts(change)),
    hosts: {
      ...diff.hosts,
      touched: inventory.listHosts().filter((host) => touched.has(host)).length,
    },
  };
}

/** This searches every file of the project. */
async function findLost(ask: Asker<Changed>, names: readonly string[]): Promise<readonly Change[]> {
  if (names.length === 0) return [];
  const { old, new: current } = await ask(({ sides }) => sides);
  if (current.plays().project.plays.length === 0) return [];
  for (const { tree, root } of [old, current]) await prefetchProject(tree, root, mayHaveText);
  return await ask(({ sides }) => findLostDefinitions(sides, names));
}

/** This too searches every file of the project. */
async function accountForOrder(ask: Asker<Changed>, diff: Diff): Promise<Diff> {
  const { reordered = [], notCompared = [] } = diff;
  if (reordered.length === 0) return diff;
  const { tree, root } = await ask(({ sides }) => sides.new);
  await prefetchProject(tree, root, mayHaveText);
  return {
    ...diff,
    notCompared: await ask(({ sides }) => addReorderedFiles(sides.new, reordered, notCompared)),
  };
}
