/**
 * Finds the playbooks and includes that Ansible refuses to load on only one side, or for a new reason. A *refusal* is
 * one such reason, as the unknown keyword here:
 *
 *     - command: reboot
 *       becom: true
 *
 * Ansible loads or refuses a playbook or an include as a whole, with all that it imports. This file calls that whole a
 * *loading*, and compares the refusals of each loading between the sides. Each refused file gives at most one entry.
 */
import { resolve } from 'node:path';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { keyOfValue } from '../../analysis/playbooks/nodes.js';
import type { JudgedRefusal } from '../../analysis/playbooks/refusals/judge.js';
import type { Form } from '../../analysis/playbooks/refusals/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import { concatBoth, mapBoth, otherOf, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import { inHostOrder, type PlaySide, existsOn, realPathOn } from '../plays/play-side.js';
import type { CatalogDiff } from '../tasks/differences.js';
import type { EditedFile, Edits } from '../tasks/reach/edits.js';
import { listUnmatched, type Located } from './match-refusals.js';
import { splitBy, unite } from '../model/lists.js';
import {
  checkPath,
  indexInvalidPlaybooks,
  listIncludes,
  listPlaybooks,
  type Loading,
} from './list-loadings.js';

export interface RefusedChanges {
  readonly loadings: readonly RefusedLoading[];
  /** The playbooks that are no valid YAML on the new side alone. */
  readonly unread: readonly { readonly gap: Gap; readonly hosts: readonly string[] }[];
  /** The changed files in which these refusals and syntax errors stand. */
  readonly files: readonly EditedFile[];
}

/** One refusal, for all playbooks or includes that load it. */
export interface RefusedLoading extends Pick<
  Finding,
  'side' | 'module' | 'refusal' | 'isFurther' | 'count'
> {
  /** Display names. */
  readonly playbooks: readonly string[];
  /** The hosts that get to the refused file, each with the conditions on that way which only a run decides. */
  readonly reached: ReturnType<Loading['listHosts']>;
}

/** A loading with one of its refusals that the other side lacks. That refusal stands for all of its file. */
interface Finding extends Loading {
  readonly side: SideKey;
  readonly refusal: JudgedRefusal;
  /** True if Ansible refuses the other side too, at another place. */
  readonly isFurther: boolean;
  /** How many refusals of this file only this side has. */
  readonly count: number;
}

export function listRefusedChanges(
  sides: Both<PlaySide>,
  edits: Edits,
  { catalogs, playbooks }: CatalogDiff,
): RefusedChanges {
  // To save time, loadings are only checked if some edited file may change what Ansible refuses.
  const suspects = edits.files.filter((file) => mayChangeRefusals(sides, file));
  const loadings = mapBoth(catalogs, (catalog, key) => [
    ...listPlaybooks(sides, key, catalog, suspects),
    ...(suspects.length === 0 ? [] : playbooks).flatMap((pair) => listIncludes(sides, key, pair)),
  ]);
  const refused = mergeFindings([
    ...listFindings(sides, loadings, 'new'),
    ...listFindings(sides, loadings, 'old'),
  ]);
  const unread = listNewlyUnread(sides, edits);
  const reportedPaths = new Set([
    ...refused.map(({ side, refusal }) => realPathOf(sides[side], refusal)),
    ...unread.map(({ gap }) => realPathOf(sides.new, gap)),
  ]);
  const files = edits.files.filter(
    ({ paths }) => reportedPaths.has(paths.old) || reportedPaths.has(paths.new),
  );
  return { loadings: refused, unread, files };
}

/** The refusals that only `side` has. Those of the new side break a loading, and those of the old were repaired. */
function listFindings(
  sides: Both<PlaySide>,
  loadings: Both<readonly Loading[]>,
  side: SideKey,
): readonly Finding[] {
  const otherLoadings = groupedBy(loadings[otherOf(side)], ({ key }) => key);
  return loadings[side].flatMap((loading) => {
    const counterparts = otherLoadings.get(loading.key) ?? [];
    const otherRefusals = unite(counterparts, ({ refusals }) => refusals);
    // A loading counts as repaired only if the new side still has it, with no refusal.
    if (side === 'old' && (counterparts.length === 0 || otherRefusals.length > 0)) return [];
    const unmatched = listUnmatched(
      withFiles(sides[side], loading.refusals),
      withFiles(sides[otherOf(side)], otherRefusals),
    );
    // A refusal is not certain if it depends on a version of Ansible that is not known. Certain ones are preferred.
    const isFurther = otherRefusals.some(({ isCertain }) => isCertain);
    return splitBy(unmatched, ({ file }) => file).map((inFile) => {
      const { refusal } = inFile.find((located) => located.refusal.isCertain) ?? inFile[0];
      return { ...loading, side, refusal, isFurther, count: inFile.length };
    });
  });
}

/** Pairs each refusal with a name for its file that is the same on both sides, so that refusals can be matched. */
function withFiles(side: PlaySide, refusals: readonly JudgedRefusal[]): readonly Located[] {
  return refusals.map((refusal) => ({ refusal, file: side.identify(realPathOf(side, refusal)) }));
}

function realPathOf(side: PlaySide, { span }: JudgedRefusal | Gap): string {
  return realPathOn(side, span.source.path);
}

/**
 * Makes one entry of the findings of all playbooks that load the same refused file. A playbook without hosts counts
 * too, but an include that no host gets to does not.
 */
function mergeFindings(findings: readonly Finding[]): readonly RefusedLoading[] {
  return splitBy(
    findings,
    ({ side, module, refusal }) => `${side} ${module} ${formatLocation(refusal.span)}`,
  )
    .map((group) => ({
      ...group[0],
      isFurther: group.every(({ isFurther }) => isFurther),
      playbooks: unite(group, ({ playbook }) => playbook).filter(Boolean),
      reached: group.flatMap(({ listHosts }) => listHosts()),
    }))
    .filter(({ module, reached }) => module === 'playbook' || reached.length > 0);
}

/**
 * The playbooks that are no valid YAML on the new side alone. The candidates are the edited playbooks and those without
 * a readable play. A playbook that is both is left out, because the review lists it among the files that were not
 * compared.
 */
function listNewlyUnread(sides: Both<PlaySide>, { files }: Edits): RefusedChanges['unread'] {
  const { old, new: current } = mapBoth(sides, (side) => side.project());
  const hostsByPath = indexInvalidPlaybooks(sides.new);
  // With `--playbook` (`isNamed`), only the named playbooks count, and the edited files add none.
  for (const { kind, paths, listHosts } of current.isNamed ? [] : files) {
    if (kind !== 'playbook') continue;
    // A playbook that is both edited and without a readable play is taken out. Any other edited one is put in.
    const isKnownInvalid = hostsByPath.delete(paths.new);
    if (!isKnownInvalid && existsOn(sides.new, paths.new)) hostsByPath.set(paths.new, listHosts);
  }
  return [...hostsByPath].flatMap(([path, listHosts]) => {
    // A `gap` says why a file could not be parsed.
    const { gap } = current.files.parseIf(path);
    if (gap?.kind !== 'invalid') return [];
    const oldPath = resolve(sides.old.root, sides.new.identify(path));
    if (existsOn(sides.old, oldPath) && old.files.parseIf(oldPath).gap) return [];
    return { gap, hosts: inHostOrder(sides.new, listHosts()) };
  });
}

/** Whether an edited file has a refusal on either side, or imports something else. */
function mayChangeRefusals(sides: Both<PlaySide>, file: EditedFile): boolean {
  const forms = listForms(file);
  const findings = mapBoth(sides, (side, key) =>
    forms.flatMap((form) => checkPath(side, file.paths[key], form)),
  );
  const imported = mapBoth(findings, (list) =>
    list.flatMap(({ imports }) => imports.map(({ node }) => keyOfValue(node))).join(),
  );
  return (
    imported.old !== imported.new ||
    concatBoth(findings).some(({ refusals }) => refusals.length > 0)
  );
}

/**
 * What a file may be loaded as. A file of tasks is checked as handlers too, since only its importer decides which it
 * holds.
 */
function listForms({ kind, name, role }: EditedFile): readonly Form[] {
  if (/(?:^|[/\\])meta[/\\]main\.\w+$/.test(name)) return ['metadata'];
  if (kind === 'playbook') return ['playbook'];
  if (kind === 'variables' && role !== undefined) return ['variables'];
  return kind === 'tasks' ? ['tasks', 'handlers'] : [];
}
