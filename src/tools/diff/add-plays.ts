/**
 * Adds to the diff of an inventory what `diff` learns from the playbooks. Without a flag, they are read
 * only if the change can matter to them: a file beside the inventory's own, a group, or a lost variable.
 */
import { listServices } from '../../ansible/playbooks/service-plays.js';
import type { PlaybookOptions } from '../../ansible/analysis/plays/named-plays.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import {
  differs,
  listCandidates,
  listChanged,
  listReachable,
  type ChangedFile,
} from './plays/changed-files.js';
import { listLonePlaybooks } from './account/lone-playbooks.js';
import { findLostDefinitions, listRemovedNames } from './account/lost-definitions.js';
import { findLostReaders } from './account/lost-readers.js';
import { listNotCompared } from './account/not-compared.js';
import { listOwnLookups } from './account/own-lookups.js';
import { comparePlayHosts } from './account/play-hosts.js';
import { addReorderedFiles } from './account/reordered-files.js';
import { findClaims, type ChangedFiles, type Claims } from './account/unclaimed-files.js';
import { listUnreadable, withoutUnreadable } from './account/unreadable-files.js';
import { addCalls } from './add-calls.js';
import { mapBoth, type Both } from './both.js';
import type { Change, Diff } from './model.js';
import { findChangedOwners } from './plays/changed-folders.js';
import { findDirectUse, listLoadedPaths } from '../../ansible/analysis/loaded-places.js';
import { comparePlays, type PlayChanges } from './plays/compare-plays.js';
import {
  openPlaySides,
  targetsLocalhost,
  type OpenSide,
  type PlaySide,
} from './plays/play-side.js';
import { findLabelledVariables } from './secrets/find-labelled.js';
import { listTemplates } from './secrets/list-templates.js';
import { listMissing } from '../../ansible/analysis/project-gaps.js';
import type { Extent } from './tasks/edits.js';

export interface DiffPlayOptions extends PlaybookOptions {
  /** True for `--all-playbooks`. */
  readonly takesAll: boolean;
  /** True for `--files`. */
  readonly comparesFiles?: boolean;
  /** True for `--tasks`, and for `--verbose`. */
  readonly comparesTasks?: boolean;
  readonly isUnfolded?: boolean;
  /** True for JSON, which has the values of unencrypted secrets. */
  readonly keepsValues?: boolean;
}

export interface DiffWithPlays {
  readonly diff: Diff;
  readonly claims: Claims;
}

/** `inGit` has the paths that Git shows as changed. */
export async function addPlays(
  system: System,
  { start, inGit }: { readonly start: Both<OpenSide>; readonly inGit: readonly string[] },
  listed: Diff,
  options: DiffPlayOptions,
): Promise<Outcome<DiffWithPlays>> {
  const sides = openPlaySides(system, start, options.playbooks);
  const [all, owners] = [listChanged(sides, inGit), findChangedOwners(sides)];
  const files = mapBoth(sides, ({ inventory }) => inventory.files);
  const differing = listCandidates(sides, owners, all).filter((file) => differs(files, file));
  const changed = { all, owners, differing, reachable: listReachable(sides, differing) };
  const { diff, inPlays } = await compareWithPlays(sides, changed, listed, options);
  const readable = withoutUnreadable(diff, sides.new, listUnreadable(sides, differing));
  const { changes, reordered = [], notCompared = [] } = readable;
  const touched = new Set(changes.flatMap(({ hosts }) => hosts ?? []));
  const complete: Diff = {
    ...readable,
    hosts: {
      ...diff.hosts,
      touched: sides.new.inventory.listHosts().filter((host) => touched.has(host)).length,
    },
    notCompared: [
      ...listLonePlaybooks(system, sides),
      ...(reordered.length === 0
        ? notCompared
        : addReorderedFiles(sides.new, reordered, notCompared)),
    ],
    ownLookups: changes.length === 0 ? [] : listOwnLookups(sides.new.plays().project),
    secrets: options.keepsValues
      ? undefined
      : findLabelledVariables(changes, () => listTemplates(sides, all)),
    hasUnread:
      options.comparesFiles === true &&
      changes.length > 0 &&
      listMissing(sides.new.plays().project).length > 0,
  };
  const claims = findClaims(sides, changed, () => inPlays?.coverage());
  if (options.comparesTasks) await decryptVariables(sides, options.openKeyring);
  const extent = findExtent(sides, complete, options);
  const request = {
    all,
    owners,
    files: changed.reachable,
    changes: [...listed.changes, ...(listed.reordered ?? [])],
    skips: system.env.INVENTORY_SCRIPT_COMPARE_ALL !== '1',
  };
  const onHosts = extent ? addCalls(sides, complete, { ...request, extent }) : complete;
  return {
    value: { diff: { ...onHosts, isUnfolded: options.isUnfolded }, claims },
    diagnostics: inPlays?.warnings ?? [],
  };
}

/** Opens the encrypted files of variables that the plays may load, if there is a password. */
async function decryptVariables(
  sides: Both<PlaySide>,
  openKeyring: PlaybookOptions['openKeyring'],
): Promise<void> {
  for (const side of openKeyring().isConfigured ? [sides.old, sides.new] : []) {
    const { project } = side.plays();
    const paths = listLoadedPaths(project).filter(
      (path) => findDirectUse(project, path)?.kind === 'variables',
    );
    await side
      .plays()
      .withDecrypted(openKeyring, () =>
        paths.map((path) => project.files.parseIf(path, isVaultText)),
      );
  }
}

/** Without a flag, calls are compared only if hosts or groups have changed, and other hosts may read them. */
function findExtent(
  sides: Both<PlaySide>,
  { hosts, changes }: Diff,
  options: DiffPlayOptions,
): Extent | undefined {
  if (options.comparesTasks) return 'tasks';
  if (options.comparesFiles) return 'files';
  const movesHosts = changes.some(changesGroups);
  const hasOthers = hosts.touched < hosts.new && changes.some((change) => change.hosts?.length);
  if (!hasOthers && !movesHosts) return undefined;
  const { plays } = sides.new.plays().project;
  const hasReaders = hosts.touched < hosts.new ? plays.length > 0 : plays.some(targetsLocalhost);
  return hasReaders ? 'readers' : undefined;
}

async function compareWithPlays(
  sides: Both<PlaySide>,
  { owners, reachable: files }: ChangedFiles,
  listed: Diff,
  { playbooks, takesAll, openKeyring }: DiffPlayOptions,
): Promise<{ readonly diff: Diff; readonly inPlays?: PlayChanges | undefined }> {
  const isWhole = takesAll || playbooks.length > 0;
  const hasServices = [sides.old, sides.new].some(
    ({ inventory }) => listServices(inventory).length > 0,
  );
  const comparesValues = isWhole || hasServices || owners.length > 0;
  const movesHosts = listed.changes.some(changesGroups);
  const isNeeded = comparesValues || movesHosts || files.length > 0;
  if (!isNeeded && listRemovedNames(sides, listed, []).length === 0) return { diff: listed };
  const compare = (): Promise<PlayChanges> =>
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
  const diff = withPlays({ ...amended, notCompared }, ofPlays, isWhole);
  const ofOwners = owners.flatMap(({ paths }) =>
    paths.old.map((old) => ({ old, new: paths.new.includes(old) ? old : '' })),
  );
  const lost = findLost(sides, listRemovedNames(sides, amended, [...files, ...ofOwners]));
  const unread = findLostReaders(sides, files);
  return { diff: { ...diff, notices: [...(diff.notices ?? []), ...lost, ...unread] }, inPlays };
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
function withPlays(diff: Diff, ofPlays: readonly Change[], isWhole: boolean): Diff {
  const counts = ({ isUncertain }: Change): boolean => isWhole && isUncertain !== true;
  return {
    ...diff,
    changes: [...diff.changes, ...ofPlays.filter(counts)],
    comparesPlays: isWhole,
    notices: ofPlays.filter((change) => !counts(change)),
  };
}

/** This searches every file of the project. */
function findLost(sides: Both<PlaySide>, names: readonly string[]): readonly Change[] {
  const isNeeded = names.length > 0 && sides.new.plays().project.plays.length > 0;
  return isNeeded ? findLostDefinitions(sides, names) : [];
}
