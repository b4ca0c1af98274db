/**
 * What `diff` learns about variables, plays and changed files from the playbooks. Without a flag, they are read
 * only if the change can matter to them: a file beside the inventory's own, a group, or a lost variable.
 */
import { listServices } from '../analysis/playbooks/service-plays.js';
import type { PlaybookOptions } from '../analysis/questions/plays/named-plays.js';
import type { Outcome } from '../base/diagnostics/diagnostic.js';
import type { System } from '../base/platform/system.js';
import { isVaultText } from '../base/secrecy/vault-text.js';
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
import { comparePlayHosts } from './account/play-hosts.js';
import { addReorderedFiles } from './account/reordered-files.js';
import { findClaims, type ChangedFiles, type Claims } from './account/unclaimed-files.js';
import {
  listUnreadable,
  withoutUnreadable,
  type PlaybookFindings,
} from './account/unreadable-files.js';
import { mapBoth, type Both } from './both.js';
import type { Audience, Depth } from './comparison.js';
import type { Change, Diff } from './model.js';
import { findChangedOwners } from './plays/changed-folders.js';
import { findDirectUse, listLoadedPaths } from '../analysis/questions/loaded-places.js';
import { listEditedTags } from './plays/inline-variables.js';
import { comparePlays, type PlayChanges } from './plays/compare-plays.js';
import { targetsLocalhost, type PlaySide } from './plays/play-side.js';
import type { Extent } from './tasks/edits.js';
import type { GateLevel } from './verdict.js';
import { listSourcesOfFilledGroups } from './account/filled-groups.js';

export interface DiffPlayOptions extends PlaybookOptions {
  /** True for `--all-playbooks`. */
  readonly takesAll: boolean;
  readonly depth: Depth;
  readonly audience: Audience;
  /** Set if the comparison is a gate. */
  readonly failOn?: GateLevel | undefined;
}

export interface ComparedPlaybooks extends PlaybookFindings {
  /** `sources` are the changed files that the comparison of the inventories has covered, apart from the `owners`. */
  readonly changed: ChangedFiles & { readonly sources: readonly ChangedFile[] };
  readonly claims: Claims;
}

/** `listed` is the diff of the inventories, and `inGit` has the paths that Git shows as changed. */
export async function comparePlaybooks(
  system: System,
  sides: Both<PlaySide>,
  { listed, inGit }: { readonly listed: Diff; readonly inGit: readonly string[] },
  options: DiffPlayOptions,
): Promise<Outcome<ComparedPlaybooks>> {
  const [all, owners] = [listChanged(sides, inGit), findChangedOwners(sides)];
  const files = mapBoth(sides, ({ inventory }) => inventory.files);
  const differing = listCandidates(sides, owners, all).filter((file) => differs(files, file));
  const candidates = new Set(listCandidates(sides, [], all));
  const sources = all.filter((file) => !candidates.has(file));
  const changed = { all, owners, differing, reachable: listReachable(sides, differing), sources };
  const { inPlays, ...findings } = await compareWithPlays(sides, changed, listed, options);
  const { diff, notices, uncompared } = withoutUnreadable(
    findings,
    sides.new,
    listUnreadable(sides, differing),
  );
  const touched = new Set(diff.changes.flatMap(({ hosts }) => hosts ?? []));
  const hosts = {
    ...diff.hosts,
    touched: sides.new.inventory.listHosts().filter((host) => touched.has(host)).length,
  };
  return {
    value: {
      diff: { ...diff, hosts },
      notices,
      uncompared: [
        ...listLonePlaybooks(system, sides),
        ...listSourcesOfFilledGroups(sides, options.depth),
        ...(diff.reordered.length === 0
          ? uncompared
          : addReorderedFiles(sides.new, diff.reordered, uncompared)),
      ],
      changed,
      claims: findClaims(sides, changed, () => inPlays?.coverage()),
    },
    diagnostics: inPlays?.warnings ?? [],
  };
}

/** Opens the encrypted files of variables that the plays may load, if there is a password. */
export async function decryptVariables(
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
export function findExtent(
  sides: Both<PlaySide>,
  { hosts, changes }: Diff,
  depth: Depth,
): Extent | undefined {
  if (depth !== 'values') return depth;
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
): Promise<PlaybookFindings & { readonly inPlays?: PlayChanges | undefined }> {
  const isWhole = takesAll || playbooks.length > 0;
  const hasServices = [sides.old, sides.new].some(
    ({ inventory }) => listServices(inventory).length > 0,
  );
  const comparesValues =
    isWhole || hasServices || owners.length > 0 || listEditedTags(sides).length > 0;
  const movesHosts = listed.changes.some(changesGroups);
  const isNeeded = comparesValues || movesHosts || files.length > 0;
  if (!isNeeded && listRemovedNames(sides, listed, []).length === 0)
    return { diff: listed, notices: [], uncompared: [] };
  const compare = (): Promise<PlayChanges> =>
    sides.new
      .plays()
      .withDecrypted(openKeyring, () => comparePlays(sides, { owners, files }, isWhole));
  const inPlays = comparesValues
    ? await sides.old.plays().withDecrypted(openKeyring, compare)
    : undefined;
  const amended = inPlays?.amend(listed) ?? listed;
  const uncompared = files.length === 0 ? [] : listNotCompared(sides, files, inPlays?.coverage());
  const mayMove =
    isWhole ||
    movesHosts ||
    uncompared.some(({ kind }) => kind === 'playbook') ||
    files.some((file) => createsGroups(sides, file));
  const ofPlays = mayMove ? comparePlayHosts(sides) : [];
  // The hosts of a play are a difference only for those who have asked to compare plays.
  const counts = ({ isUncertain }: Change): boolean => isWhole && isUncertain !== true;
  const ofOwners = owners.flatMap(({ paths }) =>
    paths.old.map((old) => ({ old, new: paths.new.includes(old) ? old : '' })),
  );
  const lost = findLost(sides, listRemovedNames(sides, amended, [...files, ...ofOwners]));
  const unread = findLostReaders(sides, files);
  return {
    diff: { ...amended, changes: [...amended.changes, ...ofPlays.filter(counts)] },
    notices: [...ofPlays.filter((change) => !counts(change)), ...lost, ...unread],
    uncompared,
    inPlays,
  };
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

/** This searches every file of the project. */
function findLost(sides: Both<PlaySide>, names: readonly string[]): readonly Change[] {
  const isNeeded = names.length > 0 && sides.new.plays().project.plays.length > 0;
  return isNeeded ? findLostDefinitions(sides, names) : [];
}
