/**
 * Lists the *loadings* of one side. Ansible loads or refuses a playbook or an include as a whole, with all that it
 * imports, and such a whole is a loading. This `site.yml` has two:
 *
 *     - hosts: web                      # the playbook, together with `a.yml`
 *       tasks:
 *         - import_tasks: a.yml
 *         - include_tasks: b.yml        # the include, which Ansible loads only when a host gets here
 *
 * A *refusal* is a reason why Ansible does not load it, such as an unknown keyword. `side.identify` gives a file the
 * same name on both sides.
 */
import { resolve } from 'node:path';
import type { Catalog } from '../../analysis/catalog/catalog.js';
import {
  findRefusalsOfInclude,
  findRefusalsOfPlaybook,
  listRefusedCalls,
} from '../../analysis/catalog/refused.js';
import { isEvidentPlaybook } from '../../analysis/playbooks/play-signs.js';
import { checkFile } from '../../analysis/playbooks/refusals/check-file.js';
import { judgeRefusals, type JudgedRefusal } from '../../analysis/playbooks/refusals/judge.js';
import type { Findings, Form } from '../../analysis/playbooks/refusals/model.js';
import type { Node } from '../../formats/yaml/node.js';
import { listPresent, otherOf, sideKeys, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import { type PlaySide, existsOn, realPathOn, nameOn, parseOn } from '../plays/play-side.js';
import { listReachedHosts } from '../plays/side-users.js';
import type { EditedFile } from '../tasks/reach/edits.js';
import { namePlaybook } from '../tasks/context/name-playbook.js';
import type { PlaybookPair } from '../tasks/reach/pair-playbooks.js';
import type { OpenCondition } from '../../analysis/host-files/model.js';
import { listInvalidPlaybooks } from './unparsed-files.js';

/** A playbook or an include on one side, with all that Ansible refuses in what it loads. */
export interface Loading {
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

/**
 * The loadings for the playbooks of one side: those that use one of the edited files in `suspects`, and those without a
 * readable play, which are checked as single files.
 */
export function listPlaybooks(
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
  const suspectPlaybooks = findReachedPlaybooks(sides, suspects);
  // The playbooks that are checked as single files start out as those that could not be read. Two loops correct that.
  const checkedAlone = indexInvalidPlaybooks(side);
  // The first loop adds each edited file that looks like a playbook on the other side, since the edit may have broken
  // it so much that it no longer looks like one on this side.
  for (const { kind, paths, listHosts } of suspects)
    if (
      kind === 'playbook' &&
      looksLikePlaybook(sides[other], paths[other]) &&
      suspectPlaybooks.has(side.identify(paths[key]))
    )
      checkedAlone.set(paths[key], listHosts);
  // The second loop removes the playbooks whose plays were read after all, provided that they evidently are playbooks
  // or that `--playbook` names them (`isNamed`).
  for (const { path } of checkedAlone.size === 0 ? [] : project.playbooks)
    if (project.isNamed || looksLikePlaybook(side, path))
      checkedAlone.delete(realPathOn(side, path));
  return [
    ...project.playbooks
      .filter(({ path }) => suspectPlaybooks.has(side.identify(path)))
      .map((book) =>
        toLoading(book.path, findRefusalsOfPlaybook(interpreter, book), () =>
          listReachedHosts(side, plays, book.plays),
        ),
      ),
    ...[...checkedAlone].flatMap(([path, listHosts]) =>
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
  const paths = new Set(files.flatMap((file) => listPresent(file.paths)));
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
export function listIncludes(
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

/**
 * Maps the path of each playbook without a readable play to a function that lists its hosts. Those are not known here,
 * so each function gives none. The callers add the edited playbooks, whose hosts they know.
 */
export function indexInvalidPlaybooks(side: PlaySide): Map<string, () => readonly string[]> {
  return new Map(listInvalidPlaybooks(side).map((path) => [path, () => []]));
}

function readRoot(side: PlaySide, path: string): Node | undefined {
  return existsOn(side, path) ? parseOn(side, path) : undefined;
}

function looksLikePlaybook(side: PlaySide, path: string): boolean {
  const root = readRoot(side, path);
  return root !== undefined && isEvidentPlaybook(side.project(), root);
}

export function checkPath(side: PlaySide, path: string, form: Form): readonly Findings[] {
  const root = readRoot(side, path);
  return root ? [checkFile(root, form)] : [];
}
