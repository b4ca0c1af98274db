/**
 * Adds to the diff of an inventory what `diff` learns from the playbooks. Without a flag, they are read
 * only if the change can matter to them: a file beside the inventory's own, a group, or a lost variable.
 */
import { listServices } from '../../ansible/playbooks/service-plays.js';
import type { PlaybookOptions } from '../../ansible/plays/named-plays.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { listCandidates, listDiffering, type ChangedFile } from './account/changed-files.js';
import { listLonePlaybooks } from './account/lone-playbooks.js';
import { findLostDefinitions, listRemovedNames } from './account/lost-definitions.js';
import { listNotCompared } from './account/not-compared.js';
import { comparePlayHosts } from './account/play-hosts.js';
import { addReorderedFiles } from './account/reordered-files.js';
import type { Both } from './both.js';
import type { Change, Diff } from './model.js';
import { findChangedOwners, type OwnerFiles } from './plays/changed-folders.js';
import { comparePlays } from './plays/compare-plays.js';
import { openPlaySides, type OpenSide, type PlaySide } from './plays/play-side.js';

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
  { start, inGit }: { readonly start: Both<OpenSide>; readonly inGit: readonly string[] },
  listed: Diff,
  options: DiffPlayOptions,
): Promise<Outcome<Diff>> {
  const sides = openPlaySides(system, start, options.playbooks);
  const owners = findChangedOwners(sides);
  const changed = { sides, owners, candidates: listCandidates(sides, owners, inGit) };
  const { value: diff, diagnostics } = await compareWithPlays(changed, listed, options);
  const { reordered = [], notCompared = [] } = diff;
  const files = [
    ...listLonePlaybooks(system, sides),
    ...(reordered.length === 0
      ? notCompared
      : addReorderedFiles(sides.new, reordered, notCompared)),
  ];
  return { value: { ...diff, notCompared: files }, diagnostics };
}

async function compareWithPlays(
  { sides, owners, candidates }: Changed,
  listed: Diff,
  { playbooks, takesAll, openKeyring }: DiffPlayOptions,
): Promise<Outcome<Diff>> {
  const isWhole = takesAll || playbooks.length > 0;
  const hasServices = [sides.old, sides.new].some(
    ({ inventory }) => listServices(inventory).length > 0,
  );
  const comparesValues = isWhole || hasServices || owners.length > 0;
  const movesHosts = listed.changes.some(changesGroups);
  const isNeeded = comparesValues || movesHosts || candidates.length > 0;
  if (!isNeeded && listRemovedNames(sides, listed, []).length === 0)
    return { value: listed, diagnostics: [] };
  const files = listDiffering(sides, candidates);
  const compare = (): Promise<ReturnType<typeof comparePlays>> =>
    sides.new
      .plays()
      .withDecrypted(openKeyring, () => comparePlays(sides, { owners, files }, isWhole));
  const inPlays = comparesValues
    ? await sides.old.plays().withDecrypted(openKeyring, compare)
    : undefined;
  const amended = inPlays?.amend(listed) ?? listed;
  const notCompared = files.length === 0 ? [] : listNotCompared(sides, files, inPlays?.coverage());
  const mayMove =
    isWhole ||
    movesHosts ||
    notCompared.some(({ kind }) => kind === 'playbook') ||
    files.some((file) => createsGroups(sides, file));
  const ofPlays = mayMove ? comparePlayHosts(sides) : [];
  const diff = withPlays({ ...amended, notCompared }, sides.new, ofPlays, isWhole);
  const ofOwners = owners.flatMap(({ paths }) =>
    paths.old.map((old) => ({ old, new: paths.new.includes(old) ? old : '' })),
  );
  const lost = findLost(sides, listRemovedNames(sides, amended, [...files, ...ofOwners]));
  const notices = [...(diff.notices ?? []), ...lost];
  return { value: { ...diff, notices }, diagnostics: inPlays?.warnings ?? [] };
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
function findLost(sides: Both<PlaySide>, names: readonly string[]): readonly Change[] {
  const isNeeded = names.length > 0 && sides.new.plays().project.plays.length > 0;
  return isNeeded ? findLostDefinitions(sides, names) : [];
}
