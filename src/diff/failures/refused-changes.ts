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
import type { Catalog } from '../../analysis/catalog/catalog.js';
import {
  findRefusalsOfInclude,
  findRefusalsOfPlaybook,
  listRefusedCalls,
} from '../../analysis/catalog/refused.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { keyOfValue } from '../../analysis/playbooks/nodes.js';
import { isEvidentPlaybook } from '../../analysis/playbooks/play-signs.js';
import { checkFile } from '../../analysis/playbooks/refusals/check-file.js';
import { judgeRefusals, type JudgedRefusal } from '../../analysis/playbooks/refusals/judge.js';
import type { Findings, Form } from '../../analysis/playbooks/refusals/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import type { Node } from '../../formats/yaml/node.js';
import { concatBoth, mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import {
  inHostOrder,
  type PlaySide,
  existsOn,
  realPathOn,
  nameOn,
  parseOn,
} from '../plays/play-side.js';
import { listReachedHosts } from '../plays/side-users.js';
import type { CatalogDiff } from '../tasks/differences.js';
import type { EditedFile, Edits } from '../tasks/reach/edits.js';
import { namePlaybook } from '../tasks/context/name-playbook.js';
import { listUnmatched, type Located } from './match-refusals.js';
import type { PlaybookPair } from '../tasks/reach/pair-playbooks.js';
import type { OpenCondition } from '../../analysis/host-files/model.js';
import { listInvalidPlaybooks } from './unparsed-files.js';
import { splitBy, unite } from '../model/lists.js';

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

/** A playbook or an include on one side, with all that Ansible refuses in what it loads. */
interface Loading {
  /** Identifies the loading, and is the same on both sides. */
  readonly key: string;
  /** `playbook`, `include_role` or `include_tasks`. */
  readonly module: string;
  /** The display name of the playbook. */
  readonly playbook: string;
  readonly refusals: readonly JudgedRefusal[];
  readonly listHosts: () => readonly {
    readonly host: string;
    readonly conditions: readonly OpenCondition[];
  }[];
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
  const realPathOf = (side: SideKey, { span }: JudgedRefusal | Gap): string =>
    realPathOn(sides[side], span.source.path);
  // `identify` gives a file the same name on both sides, so that its refusals can be matched.
  const locate = (key: SideKey, refusals: readonly JudgedRefusal[]): readonly Located[] =>
    refusals.map((refusal) => ({ refusal, file: sides[key].identify(realPathOf(key, refusal)) }));
  const findings = (['new', 'old'] as const).flatMap((side) => {
    const otherLoadings = groupedBy(loadings[otherOf(side)], ({ key }) => key);
    return loadings[side].flatMap((loading): readonly Finding[] => {
      const counterparts = otherLoadings.get(loading.key) ?? [];
      const otherRefusals = unite(counterparts, ({ refusals }) => refusals);
      // A refusal of the old side is reported as repaired, so the new side must have the same loading, with no refusal.
      if (side === 'old' && (counterparts.length === 0 || otherRefusals.length > 0)) return [];
      const unmatched = listUnmatched(
        locate(side, loading.refusals),
        locate(otherOf(side), otherRefusals),
      );
      // A refusal is not certain if it depends on a version of Ansible that is not known. Certain ones are preferred.
      const isFurther = otherRefusals.some(({ isCertain }) => isCertain);
      return splitBy(unmatched, ({ file }) => file).map((inFile) => {
        const { refusal } = inFile.find((located) => located.refusal.isCertain) ?? inFile[0];
        return { ...loading, side, refusal, isFurther, count: inFile.length };
      });
    });
  });
  // Several playbooks may load the same refused file. Their findings become one entry.
  const findingsByPlace = splitBy(
    findings,
    ({ side, module, refusal }) => `${side} ${module} ${formatLocation(refusal.span)}`,
  );
  const refused = findingsByPlace
    .map((group) => ({
      ...group[0],
      isFurther: group.every(({ isFurther }) => isFurther),
      playbooks: unite(group, ({ playbook }) => playbook).filter(Boolean),
      reached: group.flatMap(({ listHosts }) => listHosts()),
    }))
    // A playbook without hosts counts too, but an include that no host gets to does not.
    .filter(({ module, reached }) => module === 'playbook' || reached.length > 0);
  const unread = listNewlyUnread(sides, edits);
  const reportedPaths = new Set([
    ...refused.map(({ side, refusal }) => realPathOf(side, refusal)),
    ...unread.map(({ gap }) => realPathOf('new', gap)),
  ]);
  const files = edits.files.filter(
    (file) => reportedPaths.has(file.paths.old) || reportedPaths.has(file.paths.new),
  );
  return { loadings: refused, unread, files };
}

/**
 * Maps the path of each playbook without a readable play to a function that lists its hosts. Those are not known here,
 * so each function gives none. The callers add the edited playbooks, whose hosts they know.
 */
function indexInvalidPlaybooks(side: PlaySide): Map<string, () => readonly string[]> {
  return new Map(listInvalidPlaybooks(side).map((path) => [path, () => []]));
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

function readRoot(side: PlaySide, path: string): Node | undefined {
  return existsOn(side, path) ? parseOn(side, path) : undefined;
}

function looksLikePlaybook(side: PlaySide, path: string): boolean {
  const root = readRoot(side, path);
  return root !== undefined && isEvidentPlaybook(side.project(), root);
}

function checkPath(side: PlaySide, path: string, form: Form): readonly Findings[] {
  const root = readRoot(side, path);
  return root ? [checkFile(root, form)] : [];
}

/**
 * The loadings for the playbooks of one side: those that use one of the edited files in `suspects`, and those without a
 * readable play, which are checked as single files.
 */
function listPlaybooks(
  sides: Both<PlaySide>,
  key: SideKey,
  { plays, interpreter }: Catalog,
  suspects: readonly EditedFile[],
): readonly Loading[] {
  const side = sides[key];
  const other = otherOf(key);
  const { project } = plays;
  const toLoading = (
    path: string,
    refusals: readonly JudgedRefusal[],
    listHosts: () => readonly string[],
  ): Loading => ({
    key: side.identify(path),
    module: 'playbook',
    playbook: nameOn(sides.new, resolve(sides.new.root, side.identify(path))),
    refusals,
    listHosts: () => listHosts().map((host) => ({ host, conditions: [] })),
  });
  const usingSuspects = findReachedPlaybooks(sides, suspects);
  const withoutPlays = indexInvalidPlaybooks(side);
  // An edit can break a playbook so much that it no longer looks like one. The other side then shows what it is.
  for (const { kind, paths, listHosts } of suspects)
    if (
      kind === 'playbook' &&
      looksLikePlaybook(sides[other], paths[other]) &&
      usingSuspects.has(side.identify(paths[key]))
    )
      withoutPlays.set(paths[key], listHosts);
  // A playbook whose plays were read after all is not checked as a single file. `isNamed` is true with `--playbook`.
  for (const { path } of withoutPlays.size === 0 ? [] : project.playbooks)
    if (project.isNamed || looksLikePlaybook(side, path))
      withoutPlays.delete(realPathOn(side, path));
  return [
    ...project.playbooks
      .filter(({ path }) => usingSuspects.has(side.identify(path)))
      .map((book) =>
        toLoading(book.path, findRefusalsOfPlaybook(interpreter, book), () =>
          listReachedHosts(side, plays, book.plays),
        ),
      ),
    ...[...withoutPlays].flatMap(([path, listHosts]) =>
      checkPath(side, path, 'playbook').map(({ refusals }) =>
        toLoading(
          path,
          judgeRefusals(project, interpreter.controller?.version, refusals),
          listHosts,
        ),
      ),
    ),
  ];
}

/** The playbooks that use one of the files on either side, by the names that both sides give them. */
function findReachedPlaybooks(
  sides: Both<PlaySide>,
  files: readonly EditedFile[],
): ReadonlySet<string> {
  if (files.length === 0) return new Set();
  const users = new Set(files.flatMap((file) => file.users));
  const paths = new Set(files.flatMap((file) => [file.paths.old, file.paths.new]));
  return new Set(
    sideKeys.flatMap((key) => {
      const side = sides[key];
      const isEdited = (path: string): boolean => paths.has(realPathOn(side, path));
      return side
        .project()
        .playbooks.filter(
          (book) => book.paths.some(isEdited) || book.plays.some((play) => users.has(play)),
        )
        .map(({ path }) => side.identify(path));
    }),
  );
}

/** The roles and files of tasks that the plays of one side enter, each as a loading. */
function listIncludes(
  sides: Both<PlaySide>,
  key: SideKey,
  { stops, hosts }: PlaybookPair,
): readonly Loading[] {
  // `stops` has all places of the playbook. Only the start of a role or of a file of tasks has a `target`.
  return stops[key].flatMap(({ kind, step }): Loading | [] => {
    const target = step.kind === 'role' ? step.use?.role.path : step.path;
    if (kind !== 'step' || target === undefined) return [];
    const playbook = namePlaybook(sides, step.run);
    return {
      key: `${playbook}\n${sides[key].identify(target)}`,
      module: step.kind === 'role' ? 'include_role' : 'include_tasks',
      playbook,
      refusals: findRefusalsOfInclude(step),
      listHosts: () =>
        hosts.flatMap((host) =>
          listRefusedCalls(step, host).map(({ conditions }) => ({ host, conditions })),
        ),
    };
  });
}
