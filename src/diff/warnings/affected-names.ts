/**
 * Lists the names that a change may leave undefined, so that only these are searched in the project. It may
 * find too many. A name gets a new read if an edited file or a newly reached one reads it. It loses a
 * definition if an edited file no longer sets it, or if a playbook no longer reaches the file that does.
 */
import { listReadsOfFile } from '../../analysis/names/reads.js';
import { isEvaluated, isTemplate } from '../../analysis/names/scope.js';
import { isTemplateFile } from '../../ansible/files/path-kind.js';
import { definitionsIn } from '../../analysis/playbooks/file-definitions.js';
import { readsIn, readsInTemplate } from '../../analysis/playbooks/file-reads.js';
import { listNamedFiles } from '../../analysis/playbooks/loaded-files.js';
import type { Play } from '../../analysis/playbooks/model.js';
import { listFilesOfScope } from '../../analysis/playbooks/reads.js';
import { listDistinctScopes } from '../../analysis/playbooks/scope-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { mapBoth, sideKeys, type Both } from '../model/both.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { PlaySide } from '../plays/play-side.js';
import { findUse, toNameScope } from '../plays/side-users.js';

export function listAffectedNames(
  sides: Both<PlaySide>,
  edited: readonly ChangedFile[],
): ReadonlySet<string> {
  const inEdited = edited.flatMap((file) => {
    const read = mapBoth(sides, (side, key) => listReadNames(side, file[key]));
    const set = mapBoth(sides, (side, key) => listSetNames(side, file[key]));
    return [
      ...without(read.new, [...read.old, ...listSeemingReads(sides.old, file.old)]),
      ...without(set.old.keys, set.new.keys),
      ...without(set.old.defined, set.new.defined),
    ];
  });
  const mayChangeReach = edited.some((file) =>
    sideKeys.some((key) => isCode(sides[key], file[key])),
  );
  return new Set([...inEdited, ...(mayChangeReach ? listNamesOfReach(sides) : [])]);
}

function without(names: Iterable<string>, others: Iterable<string>): readonly string[] {
  const excluded = new Set(others);
  return [...names].filter((name) => !excluded.has(name));
}

function isCode(side: PlaySide, path: string): boolean {
  const kind = findUse(side.plays(), path)?.kind;
  return kind === 'playbook' || kind === 'tasks';
}

function listReadNames(side: PlaySide, path: string): readonly string[] {
  const scope = toNameScope(side.plays());
  if (!isEvaluated(scope, path)) return [];
  return listReadsOfFile(scope.project, path).flatMap(({ name, through }) =>
    through === 'name' ? name : [],
  );
}

/** The words that look like reads, also in Jinja that cannot be parsed. A change that repairs such Jinja adds no read. */
function listSeemingReads(side: PlaySide, path: string): readonly string[] {
  const { project } = side.plays();
  const source = project.files.readIf(path, () => true);
  if (source === undefined || !isEvaluated(toNameScope(side.plays()), path)) return [];
  const root = isTemplateFile(project, path) ? undefined : project.files.parseIf(path).root;
  const reads = root === undefined ? readsInTemplate(source) : readsIn(root);
  return reads.listNamed().map(({ name }) => name);
}

/** `defined` has the variables of a file in YAML. `keys` has all that looks assigned, also in an INI inventory. */
function listSetNames(
  side: PlaySide,
  path: string,
): { readonly defined: readonly string[]; readonly keys: readonly string[] } {
  const { project } = side.plays();
  const source = isTemplate(project, path) ? undefined : project.files.readIf(path, () => true);
  if (source === undefined || !isEvaluated(toNameScope(side.plays()), path))
    return { defined: [], keys: [] };
  const root = isTemplateFile(project, path) ? undefined : project.files.parseIf(path).root;
  return {
    defined: root === undefined ? [] : definitionsIn(root)().map(({ name }) => name),
    keys:
      source.text.replaceAll(/^[ \t]*[#;].*/gm, '').match(/\b[A-Za-z_]\w*(?=["']? ?[:=])/g) ?? [],
  };
}

/** The names that newly reached files read, and those of the files that a remaining playbook has lost. */
function listNamesOfReach(sides: Both<PlaySide>): readonly string[] {
  const reach = mapBoth(sides, listFilesOfPlaybooks);
  const before = new Set([...reach.old.values()].flatMap((files) => [...files.keys()]));
  const gained = new Set<string>();
  const lost = new Set<string>();
  for (const [playbook, files] of reach.new) {
    for (const [id, path] of files) if (!before.has(id)) gained.add(path);
    for (const [id, path] of reach.old.get(playbook) ?? []) if (!files.has(id)) lost.add(path);
  }
  return [
    ...[...gained].flatMap((path) => listReadNames(sides.new, path)),
    ...[...lost].flatMap((path) => listSetNames(sides.old, path).defined),
  ];
}

/** Maps each playbook to the paths of its files. All keys are the same on both sides. */
function listFilesOfPlaybooks(side: PlaySide): ReadonlyMap<string, ReadonlyMap<string, string>> {
  const { project } = side.plays();
  const loaded = groupedBy(
    listNamedFiles(project).flatMap(({ plays, paths }) => plays.map((play) => ({ play, paths }))),
    ({ play }) => play,
  );
  const listFiles = oncePerObject((play: Play) =>
    [
      play.node.source.path,
      ...listDistinctScopes(project, [play]).flatMap((scope) => listFilesOfScope(project, scope)),
      ...(loaded.get(play) ?? []).flatMap(({ paths }) => paths),
    ].map((path) => [side.identify(path), path] as const),
  );
  return new Map(
    project.playbooks.map(({ path, plays }) => [
      side.identify(path),
      new Map(plays.flatMap(listFiles)),
    ]),
  );
}
