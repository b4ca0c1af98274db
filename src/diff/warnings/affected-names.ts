/**
 * Lists the variables that a change may leave undefined, so that only these are searched in the project. It may find
 * too many. A variable is listed if it gains a read or loses a definition:
 *
 * - An edited file, or one that the playbooks newly reach, starts to read `{{ port }}`.
 * - An edited file no longer sets `port`, or a playbook no longer reaches the file that sets it.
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
import { mapBoth, sideKeys, type Both, keepUnshared } from '../model/both.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { parseOn, type PlaySide } from '../plays/play-side.js';
import { findUse, toNameScope } from '../plays/side-users.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Source } from '../../base/source/source.js';
import { namesOf } from '../model/lists.js';

export function listAffectedNames(
  sides: Both<PlaySide>,
  edited: readonly ChangedFile[],
): ReadonlySet<string> {
  const inEdited = edited.flatMap((file) => {
    const readNames = mapBoth(sides, (side, key) => listReadNames(side, file[key]));
    const setNames = mapBoth(sides, (side, key) => listSetNames(side, file[key]));
    const readBefore = [...readNames.old, ...listSeemingReads(sides.old, file.old)];
    // The names that the file reads only on the new side, and those that it sets only on the old side.
    return [
      ...keepUnshared({ old: readBefore, new: readNames.new }).new,
      ...keepUnshared(mapBoth(setNames, ({ keys }) => keys)).old,
      ...keepUnshared(mapBoth(setNames, ({ defined }) => defined)).old,
    ];
  });
  // An edited playbook or file of tasks may start or stop to use files that are not edited themselves.
  const mayUseOtherFiles = edited.some((file) =>
    sideKeys.some((key) => {
      const kind = findUse(sides[key].plays(), file[key])?.kind;
      return kind === 'playbook' || kind === 'tasks';
    }),
  );
  return new Set([...inEdited, ...(mayUseOtherFiles ? listNamesOfOtherFiles(sides) : [])]);
}

function listReadNames(side: PlaySide, path: string): readonly string[] {
  const scope = toNameScope(side);
  if (!isEvaluated(scope, path)) return [];
  // A read `through` the name is a plain one, as in `{{ port }}`. Reads through `hostvars` are left out.
  return listReadsOfFile(scope.project, path).flatMap(({ name, through }) =>
    through === 'name' ? name : [],
  );
}

/**
 * The words that look like reads, also in Jinja that cannot be parsed. A change that repairs such Jinja adds no read.
 */
function listSeemingReads(side: PlaySide, path: string): readonly string[] {
  const file = readEvaluatedFile(side, path);
  if (file === undefined) return [];
  const reads = file.root ? readsIn(file.root) : readsInTemplate(file.source);
  return namesOf(reads.listNamed());
}

/**
 * Reads a file if Ansible evaluates the templates in it. `root` is its parsed YAML, and is undefined for invalid YAML
 * and for a template file such as `motd.j2`.
 */
function readEvaluatedFile(
  side: PlaySide,
  path: string,
): { readonly source: Source; readonly root: Node | undefined } | undefined {
  const project = side.project();
  const source = project.files.readIf(path);
  if (source === undefined || !isEvaluated(toNameScope(side), path)) return undefined;
  return {
    source,
    root: isTemplateFile(project, path) ? undefined : parseOn(side, path),
  };
}

/** `defined` has the variables of a file in YAML. `keys` has all that looks assigned, also in an INI inventory. */
function listSetNames(
  side: PlaySide,
  path: string,
): { readonly defined: readonly string[]; readonly keys: readonly string[] } {
  // A file that ends in `.j2` or lies in `templates/` sets nothing. An INI inventory is read, but has no `root`.
  const file = isTemplate(side.project(), path) ? undefined : readEvaluatedFile(side, path);
  const withoutComments = file?.source.text.replaceAll(/^[ \t]*[#;].*/gm, '');
  return {
    defined: file?.root ? namesOf(definitionsIn(file.root)()) : [],
    // Such as `port` in `port: 80`, `"port": 80` or `web1 port=80`.
    keys: withoutComments?.match(/\b[A-Za-z_]\w*(?=["']? ?[:=])/g) ?? [],
  };
}

/**
 * The names that are read in the files which only the new playbooks use, and those that are set in the files which a
 * remaining playbook no longer uses.
 */
function listNamesOfOtherFiles(sides: Both<PlaySide>): readonly string[] {
  const filesByPlaybook = mapBoth(sides, listFilesOfPlaybooks);
  const usedBefore = new Set(
    [...filesByPlaybook.old.values()].flatMap((files) => [...files.keys()]),
  );
  const gained = new Set<string>();
  const lost = new Set<string>();
  for (const [playbook, files] of filesByPlaybook.new) {
    for (const [id, path] of files) if (!usedBefore.has(id)) gained.add(path);
    for (const [id, path] of filesByPlaybook.old.get(playbook) ?? [])
      if (!files.has(id)) lost.add(path);
  }
  return [
    ...[...gained].flatMap((path) => listReadNames(sides.new, path)),
    ...[...lost].flatMap((path) => listSetNames(sides.old, path).defined),
  ];
}

/**
 * Maps each playbook to the files that it uses. Both maps are keyed by `side.identify(path)`, which is the same for a
 * file on both sides. The inner values are the paths on this side.
 */
function listFilesOfPlaybooks(side: PlaySide): ReadonlyMap<string, ReadonlyMap<string, string>> {
  const project = side.project();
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
