/**
 * The step of `diff` after the comparison of the inventories, and before that of the tasks. It does four things:
 *
 * 1. It finds the changed files that plays may use.
 * 2. It compares the variables as each play sees them, since a playbook may have `group_vars` of its own.
 * 3. It finds the plays that gain or lose hosts.
 * 4. It decides whether the tasks are compared too: always after an edit of a file that plays read, such as a template,
 * and after an edit of only variables if that is not too much work.
 */
import { findVarsParent } from '../../ansible/files/path-kind.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { listFilesOfCreatedHosts } from '../account/created-hosts.js';
import {
  differs,
  listCandidates,
  listChanged,
  listReachable,
  type ChangedFile,
} from '../plays/changed-files.js';
import { listLonePlaybooks } from '../account/lone-playbooks.js';
import { listNotCompared } from '../account/not-compared.js';
import { comparePlayHosts } from '../account/play-hosts.js';
import { findClaims, type ChangedFiles, type Claims } from '../account/unclaimed-files.js';
import {
  listUnreadable,
  withoutUnreadable,
  type PlaybookFindings,
} from '../account/unreadable-files.js';
import { sideKeys, type Both } from '../model/both.js';
import type { Audience } from '../model/comparison.js';
import { type Diff, collectHosts } from '../model/model.js';
import { findChangedOwners } from '../plays/changed-folders.js';
import { findDirectUse, listLoadedPaths } from '../../analysis/file-users/loaded-places.js';
import { listEditedGroups } from '../plays/inline-variables.js';
import { fitsLimit } from '../plays/task-estimate.js';
import { comparePlays, type PlayChanges } from '../plays/compare-plays.js';
import { type PlaySide, filesOfSides } from '../plays/play-side.js';
import type { GateLevel } from '../model/verdict.js';
import { isStructural } from '../derived/change-index.js';
import { readText } from '../../ansible/files/read-text.js';

export interface DiffPlayOptions extends PlaybookOptions {
  /** True for `--tasks`, `--files` and a gate (`--fail-on`). Otherwise, the change decides whether tasks are compared. */
  readonly asksForTasks: boolean;
  readonly audience: Audience;
  /** True for Markdown, which tends to be posted. */
  readonly isPublished: boolean;
  /** Set if the comparison is a gate. */
  readonly failOn?: GateLevel | undefined;
}

export interface ComparedPlaybooks extends PlaybookFindings {
  /** `sources` are the changed files that the comparison of the inventories has covered, except variables files. */
  readonly changed: ChangedFiles & { readonly sources: readonly ChangedFile[] };
  /** Says which changed files the inventory or a play is known to use. */
  readonly claims: Claims;
  readonly comparesTasks: boolean;
  /** True if the tasks that the changed variables reach are left out, because they are too many. */
  readonly omitsTasks: boolean;
}

interface InventoryChange {
  /** The diff of the inventories. */
  readonly listed: Diff;
  /** The paths that Git shows as changed. */
  readonly inGit: readonly string[];
  /** False for two inventories of one project, such as staging and production. */
  readonly isOneInventory: boolean;
}

export async function comparePlaybooks(
  system: System,
  sides: Both<PlaySide>,
  { listed: inventoryDiff, inGit, isOneInventory }: InventoryChange,
  options: DiffPlayOptions,
): Promise<Outcome<ComparedPlaybooks>> {
  const changed = sortChangedFiles(sides, inGit);
  const findings = await compareWithPlays(sides, changed, inventoryDiff, options);
  const { diff, notices, uncompared } = withoutUnreadable(
    findings,
    sides.new,
    listUnreadable(sides, changed.differing),
  );
  const claims = findClaims(sides, changed);
  const uncomparedFiles = [...listLonePlaybooks(system, sides), ...uncompared];
  // Tasks are compared in any case if the user asks for them, or if a file that plays may read has changed.
  const needsTasks =
    options.asksForTasks || uncomparedFiles.length > 0 || mayBeReadByPlays(sides, changed, claims);
  const tasks = decideOnTasks(sides, diff, changed, { needsTasks, isOneInventory });
  const comparesTasks = tasks === 'compare';
  // The count in the review leaves out the hosts with only a new order of keys.
  const changedHosts = collectHosts(diff.changes);
  const hosts = {
    ...diff.hosts,
    touched: sides.new.inventory.listHosts().filter((host) => changedHosts.has(host)).length,
  };
  return {
    value: {
      diff: { ...diff, hosts },
      notices,
      uncompared: [
        ...uncomparedFiles,
        ...(comparesTasks ? listFilesOfCreatedHosts(sides, changed.owners) : []),
      ],
      changed,
      claims,
      comparesTasks,
      omitsTasks: tasks === 'too many',
    },
    diagnostics: findings.warnings,
  };
}

/** Unless the tasks are needed in any case, they are compared only for changed variables, and only up to a limit. */
function decideOnTasks(
  sides: Both<PlaySide>,
  { changes, reordered }: Diff,
  { owners }: ChangedFiles,
  { needsTasks, isOneInventory }: Record<'needsTasks' | 'isOneInventory', boolean>,
): 'compare' | 'skip' | 'too many' {
  // The hosts with any change, even if that is only a new order of keys.
  const touchedHosts = collectHosts([...changes, ...reordered]);
  // A variable that no host of the inventory gets may reach a play through `localhost`, `group_by` or `vars_files`.
  const editsVariables =
    touchedHosts.size + owners.length > 0 || listEditedGroups(sides).length > 0;
  if (needsTasks) return 'compare';
  if (!editsVariables) return 'skip';
  // Two different inventories, such as staging and production, would differ in nearly all tasks.
  if (!isOneInventory && changes.length > 0) return 'skip';
  // There are no playbooks. A play with a `service` is generated from a typed inventory (this tool's own format).
  if (sides.new.project().plays.every(({ service }) => service !== undefined)) return 'skip';
  return fitsLimit(sides.new, [...touchedHosts]) ? 'compare' : 'too many';
}

/**
 * Sorts `all` files that may have changed by what compares them:
 *
 *     hosts.ini             `sources`: a part of the inventory, which is compared already
 *     group_vars/web.yml    `owners`: the groups and hosts with changed variables files, here `web`
 *     README.md             `differing`: any other file whose bytes differ
 *     site.yml              `differing`, and also `reachable`, since a play or the inventory may use it
 */
function sortChangedFiles(
  sides: Both<PlaySide>,
  inGit: readonly string[],
): ComparedPlaybooks['changed'] {
  const all = listChanged(sides, inGit);
  const owners = findChangedOwners(sides);
  const files = filesOfSides(sides);
  // `listCandidates` leaves out the files that are compared as parts of the inventory, or as variables of these owners.
  const differing = listCandidates(sides, owners, all).filter((file) => differs(files, file));
  // Without any owners, it leaves out only the parts of the inventory.
  const outsideInventory = new Set(listCandidates(sides, [], all));
  const sources = all.filter((file) => !outsideInventory.has(file));
  return { all, owners, differing, reachable: listReachable(sides, differing), sources };
}

/** Opens the encrypted files of variables that the plays may load, if there is a password. */
export async function decryptVariables(
  sides: Both<PlaySide>,
  openKeyring: PlaybookOptions['openKeyring'],
): Promise<void> {
  if (!openKeyring().isConfigured) return;
  for (const side of [sides.old, sides.new]) {
    const plays = side.plays();
    const { project } = plays;
    const paths = listLoadedPaths(project).filter(
      (path) => findDirectUse(project, path)?.kind === 'variables',
    );
    await plays.withDecrypted(openKeyring, () =>
      paths.map((path) => project.files.parseIf(path, isVaultText)),
    );
  }
}

/**
 * Whether the change edits a file that plays may read. A file in `group_vars` or `host_vars` counts only if it is known
 * to be used.
 */
function mayBeReadByPlays(
  { new: side }: Both<PlaySide>,
  { reachable }: ChangedFiles,
  { claimed }: Claims,
): boolean {
  return reachable.some(({ new: path }) => {
    if (claimed.has(path)) return true;
    const isVariablesFile = findVarsParent(side.inventory, path) !== undefined;
    return !isVariablesFile && side.project().plays.length > 0;
  });
}

/**
 * Adds the changes that only plays see to the diff of the inventories. The `notices` name the plays that gain or lose
 * hosts.
 */
async function compareWithPlays(
  sides: Both<PlaySide>,
  { owners, reachable: files }: ChangedFiles,
  inventoryDiff: Diff,
  { openKeyring }: DiffPlayOptions,
): Promise<PlaybookFindings & Pick<PlayChanges, 'warnings'>> {
  // Both sides need their encrypted files open during the comparison, so one `withDecrypted` runs inside the other.
  const compare = (): Promise<PlayChanges> =>
    sides.new.plays().withDecrypted(openKeyring, () => comparePlays(sides, owners));
  const inPlays =
    owners.length > 0 ? await sides.old.plays().withDecrypted(openKeyring, compare) : undefined;
  const diff = inPlays?.amend(inventoryDiff) ?? inventoryDiff;
  const uncompared = files.length === 0 ? [] : listNotCompared(sides, files);
  const mayChangeHosts =
    inventoryDiff.changes.some(isStructural) ||
    uncompared.some(({ kind }) => kind === 'playbook') ||
    files.some((file) => createsGroups(sides, file));
  return {
    diff,
    notices: mayChangeHosts ? comparePlayHosts(sides) : [],
    uncompared,
    warnings: inPlays?.warnings ?? [],
  };
}

function createsGroups(sides: Both<PlaySide>, file: ChangedFile): boolean {
  return sideKeys.some((key) =>
    /\b(?:group_by|add_host)\b/.test(readText(sides[key].files, file[key])),
  );
}
