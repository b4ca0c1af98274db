/**
 * The playbooks and includes that Ansible refuses on only one side, or for a new fault. Each file gives at most one entry.
 * Imports are only followed if a changed file has a refusal, or imports something else.
 */
import { resolve } from 'node:path';
import type { Catalog } from '../../analysis/catalog/catalog.js';
import {
  findRefusalsOfInclude,
  findRefusalsOfPlaybook,
  listRefusedCalls,
} from '../../analysis/catalog/refused.js';
import type { Play } from '../../analysis/playbooks/model.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { keyOfValue } from '../../analysis/playbooks/nodes.js';
import { isEvidentPlaybook } from '../../analysis/playbooks/play-signs.js';
import { checkFile } from '../../analysis/playbooks/refusals/check-file.js';
import { judgeRefusals, type JudgedRefusal } from '../../analysis/playbooks/refusals/judge.js';
import type { Findings, Form } from '../../analysis/playbooks/refusals/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { displayName } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import { inHostOrder, type PlaySide } from '../plays/play-side.js';
import { listReachedHosts } from '../plays/side-users.js';
import type { CatalogDiff } from '../tasks/differences.js';
import type { EditedFile, Edits } from '../tasks/reach/edits.js';
import { namePlaybook } from '../tasks/context/name-playbook.js';
import { listUnmatched, type Located } from './match-refusals.js';
import type { PlaybookPair } from '../tasks/reach/pair-playbooks.js';
import type { OpenCondition } from '../../analysis/host-files/model.js';

export interface RefusedChanges {
  readonly loadings: readonly RefusedLoading[];
  /** The playbooks that are no valid YAML on the new side alone. */
  readonly unread: readonly { readonly gap: Gap; readonly hosts: readonly string[] }[];
  /** The changed files that these are about. */
  readonly files: readonly EditedFile[];
}

/** One refusal, for all playbooks or includes that load it. */
export interface RefusedLoading extends Omit<Finding, 'loading'>, Pick<Loading, 'module'> {
  /** Display names. */
  readonly playbooks: readonly string[];
  readonly reached: ReturnType<Loading['listHosts']>;
}

/** A playbook or an include on one side, with all that Ansible refuses in what it loads. */
interface Loading {
  /** The same on both sides. */
  readonly key: string;
  readonly module: string;
  /** The display name of the playbook. */
  readonly playbook: string;
  readonly refusals: readonly JudgedRefusal[];
  readonly listHosts: () => readonly {
    readonly host: string;
    readonly conditions: readonly OpenCondition[];
  }[];
}

interface Finding {
  readonly side: SideKey;
  readonly loading: Loading;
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
  const suspects = edits.files.filter((file) => mayChangeRefusals(catalogs, file));
  const loadings = mapBoth(sides, (_side, key) => [
    ...listPlaybooks(sides, key, catalogs, suspects),
    ...(suspects.length === 0 ? [] : playbooks).flatMap((pair) => listIncludes(sides, key, pair)),
  ]);
  const realPathOf = (side: SideKey, { span }: JudgedRefusal): string =>
    sides[side].inventory.files.system.realPath(span.source.path);
  const findings = (['new', 'old'] as const).flatMap((side) => {
    const others = groupedBy(loadings[otherOf(side)], ({ key }) => key);
    const locate = (key: SideKey, refusals: readonly JudgedRefusal[]): readonly Located[] =>
      refusals.map((refusal) => ({ refusal, file: sides[key].identify(realPathOf(key, refusal)) }));
    return loadings[side].flatMap((loading): readonly Finding[] => {
      const counterparts = others.get(loading.key) ?? [];
      const refused = [...new Set(counterparts.flatMap(({ refusals }) => refusals))];
      if (side === 'old' && (counterparts.length === 0 || refused.length > 0)) return [];
      const added = listUnmatched(locate(side, loading.refusals), locate(otherOf(side), refused));
      const isFurther = refused.some(({ isCertain }) => isCertain);
      return Array.from(groupedBy(added, ({ file }) => file).values(), (inFile) => {
        const { refusal } = inFile.find((located) => located.refusal.isCertain) ?? inFile[0];
        return { side, loading, refusal, isFurther, count: inFile.length };
      });
    });
  });
  const alike = groupedBy(
    findings,
    ({ side, loading, refusal }) => `${side} ${loading.module} ${formatLocation(refusal.span)}`,
  );
  // A playbook without hosts counts too, but an include that no host gets to does not.
  const refused = Array.from(alike.values(), joinFindings).filter(
    ({ module, reached }) => module === 'playbook' || reached.length > 0,
  );
  const paths = new Set(refused.map(({ side, refusal }) => realPathOf(side, refusal)));
  const unread = listNewlyUnread(sides, edits);
  for (const { gap } of unread)
    paths.add(sides.new.inventory.files.system.realPath(gap.span.source.path));
  return {
    loadings: refused,
    unread,
    files: edits.files.filter((file) => paths.has(file.paths.old) || paths.has(file.paths.new)),
  };
}

function joinFindings(group: readonly [Finding, ...Finding[]]): RefusedLoading {
  const [{ side, loading, refusal, count }] = group;
  return {
    side,
    module: loading.module,
    refusal,
    count,
    isFurther: group.every(({ isFurther }) => isFurther),
    playbooks: [...new Set(group.map((finding) => finding.loading.playbook))].filter(Boolean),
    reached: group.flatMap((finding) => finding.loading.listHosts()),
  };
}

/** The playbooks that are no valid YAML on the new side alone. One that a play is known to need is listed as not compared. */
function listNewlyUnread(sides: Both<PlaySide>, { files }: Edits): RefusedChanges['unread'] {
  const { old, new: current } = mapBoth(sides, (side) => side.plays().project);
  const { system } = current.files;
  const hostsByPath = new Map<string, () => readonly string[]>();
  for (const { kind, span } of current.gaps)
    if (kind === 'invalid') hostsByPath.set(system.realPath(span.source.path), () => []);
  for (const { kind, paths, listHosts } of current.isNamed ? [] : files)
    if (kind === 'playbook' && !hostsByPath.delete(paths.new) && system.kindOf(paths.new))
      hostsByPath.set(paths.new, listHosts);
  return [...hostsByPath].flatMap(([path, listHosts]) => {
    const { gap } = current.files.parseIf(path);
    if (gap?.kind !== 'invalid') return [];
    const oldPath = resolve(sides.old.root, sides.new.identify(path));
    if (old.files.system.kindOf(oldPath) && old.files.parseIf(oldPath).gap) return [];
    return { gap, hosts: inHostOrder(sides.new, listHosts()) };
  });
}

function mayChangeRefusals(catalogs: Both<Catalog>, file: EditedFile): boolean {
  const forms = listForms(file);
  const findings = mapBoth(catalogs, (catalog, key) =>
    forms.flatMap((form) => checkPath(catalog, file.paths[key], form)),
  );
  const imported = mapBoth(findings, (list) =>
    list.flatMap(({ imports }) => imports.map(({ node }) => keyOfValue(node))).join(),
  );
  return (
    imported.old !== imported.new ||
    [...findings.old, ...findings.new].some(({ refusals }) => refusals.length > 0)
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

function readRoot({ plays }: Catalog, path: string): Node | undefined {
  const { files } = plays.project;
  return path !== '' && files.system.kindOf(path) ? files.parseIf(path).root : undefined;
}

function isEvident(catalog: Catalog, path: string): boolean {
  const root = readRoot(catalog, path);
  return root !== undefined && isEvidentPlaybook(catalog.plays.project, root);
}

function checkPath(catalog: Catalog, path: string, form: Form): readonly Findings[] {
  const root = readRoot(catalog, path);
  return root === undefined ? [] : [checkFile(root, form)];
}

/** The playbooks that use one of the files, and those without a readable play. A playbook of the other side is one here too. */
function listPlaybooks(
  sides: Both<PlaySide>,
  key: SideKey,
  catalogs: Both<Catalog>,
  suspects: readonly EditedFile[],
): readonly Loading[] {
  const side = sides[key];
  const { plays, interpreter } = catalogs[key];
  const { project } = plays;
  const { system } = project.files;
  const toLoading = (
    path: string,
    refusals: readonly JudgedRefusal[],
    listHosts: () => readonly string[],
  ): Loading => ({
    key: side.identify(path),
    module: 'playbook',
    playbook: displayName(
      sides.new.inventory.files.system,
      resolve(sides.new.root, side.identify(path)),
    ),
    refusals,
    listHosts: () => listHosts().map((host) => ({ host, conditions: [] })),
  });
  const reached = findReachedPlaybooks(sides, catalogs, suspects);
  const withoutPlays = new Map<string, () => readonly string[]>();
  for (const { kind, span } of project.gaps)
    if (kind === 'invalid') withoutPlays.set(system.realPath(span.source.path), () => []);
  const other = otherOf(key);
  for (const { kind, paths, listHosts } of suspects)
    if (
      kind === 'playbook' &&
      isEvident(catalogs[other], paths[other]) &&
      reached.has(side.identify(paths[key]))
    )
      withoutPlays.set(paths[key], listHosts);
  for (const { path } of withoutPlays.size === 0 ? [] : project.playbooks)
    if (project.isNamed || isEvident(catalogs[key], path))
      withoutPlays.delete(system.realPath(path));
  const hostsOf = (play: Play): readonly string[] => listReachedHosts(side, plays, play);
  return [
    ...project.playbooks
      .filter(({ path }) => reached.has(side.identify(path)))
      .map((book) =>
        toLoading(book.path, findRefusalsOfPlaybook(interpreter, book), () =>
          book.plays.flatMap(hostsOf),
        ),
      ),
    ...[...withoutPlays].flatMap(([path, listHosts]) =>
      checkPath(catalogs[key], path, 'playbook').map(({ refusals }) =>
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
  catalogs: Both<Catalog>,
  files: readonly EditedFile[],
): ReadonlySet<string> {
  if (files.length === 0) return new Set();
  const users = new Set(files.flatMap((file) => file.users));
  const paths = new Set(files.flatMap((file) => [file.paths.old, file.paths.new]));
  return new Set(
    sideKeys.flatMap((key) => {
      const { project } = catalogs[key].plays;
      const isEdited = (path: string): boolean => paths.has(project.files.system.realPath(path));
      return project.playbooks
        .filter((book) => book.paths.some(isEdited) || book.plays.some((play) => users.has(play)))
        .map(({ path }) => sides[key].identify(path));
    }),
  );
}

function listIncludes(
  sides: Both<PlaySide>,
  key: SideKey,
  { stops, hosts }: PlaybookPair,
): readonly Loading[] {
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
          listRefusedCalls(step, host).map(({ conditions }) => ({
            host,
            conditions,
          })),
        ),
    };
  });
}
