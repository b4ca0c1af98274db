/** What a task must have in its text, or in that of a variable, for a change to reach it. */
import { basename } from 'node:path';
import {
  chooseTasks,
  listDefinitions,
  yamlPath,
  type Sought,
  type TaskChoice,
} from '../../../ansible/analysis/host-files/choose-tasks.js';
import type { Edits } from '../../../ansible/analysis/host-files/reach.js';
import { keyOfValue } from '../../../ansible/playbooks/nodes.js';
import { hasWord } from '../../../ansible/playbooks/word-search.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import type { ChangedFile } from '../account/changed-files.js';
import { mapBoth, type Both } from '../both.js';
import type { Diff, SideKey } from '../model.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';

/** For `--files`: any read of a changed variable, group or file, and any task in a changed file. */
export function chooseAllReaders(
  sides: Both<PlaySide>,
  diff: Diff,
  files: readonly ChangedFile[],
): Both<TaskChoice | undefined> {
  const groups = listChangedGroups(sides, diff);
  const names = [
    ...listChangedVariables(sides, diff),
    ...files.flatMap((file) => listEdited(sides, file)),
    ...(groups.length === 0 ? [] : ['group_names']),
  ];
  const words = [...new Set(files.map((file) => basename(file.new)))].filter(
    (name) => !/^main\b/.test(name),
  );
  const isIn = (text: string): boolean =>
    readsGroup(text, groups) || words.some((word) => text.includes(word));
  return mapBoth(sides, (side, key) =>
    chooseTasks(side.plays(), { names, isIn, paths: files.map((file) => file[key]) }),
  );
}

/** Without `--files`: the reads of other hosts. Undefined if there can be none. */
export function chooseReadersOfHosts(
  sides: Both<PlaySide>,
  diff: Diff,
): Both<TaskChoice> | undefined {
  const [groups, names] = [listChangedGroups(sides, diff), listChangedVariables(sides, diff)];
  if (groups.length + names.length === 0 || sides.new.plays().project.plays.length === 0)
    return undefined;
  const sought: Sought = {
    names: [],
    isIn: (text) =>
      readsGroup(text, groups) ||
      (text.includes('hostvars') && names.some((name) => hasWord(text, name))),
  };
  const current = chooseTasks(sides.new.plays(), sought);
  const old = current && chooseTasks(sides.old.plays(), sought);
  return old && { old, new: current };
}

/** Undefined unless the change only edits files of variables, templates and files to copy. */
export function findEdits(
  sides: Both<PlaySide>,
  diff: Diff,
  files: readonly ChangedFile[],
): Edits | undefined {
  const isEdit = (file: ChangedFile, key: SideKey): boolean => {
    const { inventory, side, plays } = sides[key];
    const path = file[key];
    const sources = [...inventory.sourceFiles, ...side.documents.map(({ source }) => source)];
    const read = inventory.files.read(path);
    if (!read.ok || isVaultText(read.value.text) || sources.some((source) => source.path === path))
      return false;
    const name = sides[key].identify(path);
    if (/(?:^|[/\\])(?:templates|files)[/\\]|\.(?:j2|md)$/.test(name) && !yamlPath.test(name))
      return true;
    return (
      yamlPath.test(path) &&
      !/\bmeta[/\\]/.test(name) &&
      plays().project.files.parseIf(path).root?.kind === 'map'
    );
  };
  if (!files.every((file) => file.old === file.new && isEdit(file, 'old') && isEdit(file, 'new')))
    return undefined;
  const names = new Set(files.flatMap((file) => listEdited(sides, file)));
  const isExplained = diff.changes.every(
    ({ subject, keys }) => subject === 'variable' && names.has(keys[0] ?? ''),
  );
  const isSame = sides.old.inventory.path === sides.new.inventory.path;
  const { system } = sides.new.inventory.files;
  return isExplained && isSame
    ? { names, paths: files.map((file) => system.realPath(file.new)) }
    : undefined;
}

function listChangedVariables(sides: Both<PlaySide>, { changes }: Diff): readonly string[] {
  const paths = changes.flatMap(({ subject, keys, derived = [] }) => [
    ...(subject === 'variable' ? [keys] : []),
    ...derived.map((value) => value.keys),
  ]);
  return [...new Set(paths.flatMap(([name]) => name ?? []))].map((name) =>
    sides.new.plays().nameInAnsible(name),
  );
}

function listChangedGroups(sides: Both<PlaySide>, { changes }: Diff): readonly string[] {
  if (changes.every(({ subject }) => subject === 'variable')) return [];
  const { old, new: current } = mapBoth(sides, readInventory);
  const membersIn = (side: typeof old, group: string): string | undefined =>
    side.groups.has(group) ? side.membersOf(group).join('\n') : undefined;
  return [...new Set([...old.groups.keys(), ...current.groups.keys()])].filter(
    (group) => membersIn(old, group) !== membersIn(current, group),
  );
}

/** A group whose name is computed may be any. */
function readsGroup(text: string, groups: readonly string[]): boolean {
  if (groups.length === 0) return false;
  if (
    groups.includes('all') &&
    /\bin hostvars\b|\bhostvars *(?:\||\.(?:keys|values|items)\()/.test(text)
  )
    return true;
  const reads = text.matchAll(
    /\bgroups(?:(?:\.get\( *|\[ *)(?:["']([^"'\n]{1,200})["'] *[\]),])?|\.(\w+))/g,
  );
  return [...reads].some(
    ([, quoted, name = quoted]) => name === undefined || groups.includes(name),
  );
}

/** The variables that a changed file sets differently. */
function listEdited(sides: Both<PlaySide>, file: ChangedFile): readonly string[] {
  if (!yamlPath.test(file.new)) return [];
  const { old, new: current } = mapBoth(sides, (side, key) => {
    const { files } = side.plays().project;
    const root =
      files.system.kindOf(file[key]) === 'file' ? files.parseIf(file[key]).root : undefined;
    return new Map(
      (root ? listDefinitions(root) : []).map((one) => [
        `${one.key}\n${keyOfValue(one.value)}`,
        one.key,
      ]),
    );
  });
  return [...old, ...current].flatMap(([print, name]) =>
    old.has(print) && current.has(print) ? [] : name,
  );
}
