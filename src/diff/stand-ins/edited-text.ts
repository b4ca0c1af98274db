/**
 * Reads from the text of the changed files which roles and variables a change edits, and which names the edited parts
 * read. If a task in `roles/app` gains `when: use_tls`, the role `app` is edited, and `use_tls` is a name in a changed
 * condition.
 *
 * Nothing is evaluated, because this runs before there are hosts: it helps to choose the made-up hosts for an inventory
 * that cannot be read.
 */
import { basename } from 'node:path';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { codeRanges } from '../../formats/jinja/scan-jinja.js';
import { concatBoth, mapBoth, otherOf, sideKeys, type Both } from '../model/both.js';
import { isOnBothSides } from '../inventory/pair-lists.js';
import { listUnits, matchUnits, type PlacedUnit } from '../ledger/find-edits.js';
import { spell, textOf } from '../ledger/spelling.js';
import {
  differs,
  joinRenamed,
  listChanged,
  listReachable,
  type ChangedFile,
} from '../plays/changed-files.js';
import { type PlaySide, filesOfSides } from '../plays/play-side.js';
import type { Owner } from './owners.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { readSource } from '../../analysis/playbooks/project-files.js';

export interface EditedText {
  /** The changed files outside `group_vars` and `host_vars` that a play may reach. */
  readonly files: readonly ChangedFile[];
  /** The names of the roles that contain one of these files. */
  readonly roles: ReadonlySet<string>;
  /**
   * For each side, the names of the variables whose definition in these files the other side lacks or writes
   * differently.
   */
  readonly variables: Both<ReadonlySet<string>>;
  /** The words in the Jinja code of the edited tasks, values and lines. */
  readonly readWords: ReadonlySet<string>;
  /** The words in the conditions that change around tasks or lines which both sides have. */
  readonly conditionWords: ReadonlySet<string>;
}

/**
 * `inGit` are the paths that Git shows as changed. `owners` are the groups and hosts that have variables, with their
 * files in `group_vars` and `host_vars`.
 */
export function readEditedText(
  sides: Both<PlaySide>,
  inGit: readonly string[],
  owners: readonly Owner[],
): EditedText {
  const filesOf = filesOfSides(sides);
  const variablesFiles = new Set(owners.flatMap(({ paths }) => concatBoth(paths)));
  const files = listReachable(
    sides,
    listChanged(sides, inGit).filter(
      (file) =>
        !variablesFiles.has(file.old) && !variablesFiles.has(file.new) && differs(filesOf, file),
    ),
  );
  const variables = { old: new Set<string>(), new: new Set<string>() };
  const code: string[] = [];
  const conditions: string[] = [];
  for (const file of joinRenamed(files, sides.new.renamedPlaybooks)) {
    // A YAML file is split into units, such as tasks and variables. Any other file is compared line by line.
    const units = mapBoth(file, (path, key) =>
      /\.ya?ml$/.test(path) ? listUnits(filesOf[key], key, path) : undefined,
    );
    if (!isOnBothSides(units)) {
      for (const { line, isNextEdited } of listEditedLines(sides, file)) {
        pushAll(code, listCode(line));
        // If the line after an `if` is edited too, the whole block has probably been added or removed. Only an `if`
        // above an unchanged line counts as a changed condition.
        if (!isNextEdited) pushAll(conditions, listCode(line, /^(?:if|elif)$/));
      }
      continue;
    }
    // A unit is edited if the other side has no equal one. Its *leaves* are its single values.
    const { edited } = matchUnits(units);
    pushAll(conditions, listEditedConditions(edited));
    for (const { kind, name, side, leaves } of concatBoth(edited)) {
      if (kind === 'variable') variables[side].add(name);
      for (const { role, value } of leaves)
        // A condition such as `when` is code as a whole. Any other value has code only between braces.
        pushAll(code, role === 'condition' ? [textOf(value)] : listCode(textOf(value)));
    }
  }
  const roles = files.flatMap((file) => classifyPath({ files: filesOf.new }, file.new).role ?? []);
  return {
    files,
    roles: new Set(roles.map((path) => basename(path))),
    variables,
    readWords: new Set(code.flatMap(listIdentifiers)),
    conditionWords: new Set(conditions.flatMap(listIdentifiers)),
  };
}

/**
 * The `when` conditions that are added to, or removed from, a task that both sides have. Edited tasks with the same
 * module count as the same task.
 */
function listEditedConditions(edited: Both<readonly PlacedUnit[]>): readonly string[] {
  // The leaf in the scope `module` has the name of the task's module as its key. A block or play has none.
  const moduleOf = ({ kind, leaves }: PlacedUnit): string =>
    leaves.find(({ scope }) => scope === 'module')?.keys[0] ?? kind;
  // `spell` gives the text of a condition in a normal form.
  const listWhen = ({ leaves }: PlacedUnit): readonly string[] =>
    leaves.filter(({ role, keys }) => role === 'condition' && keys[0] === 'when').map(spell);
  const byModule = mapBoth(edited, (units) => groupedBy(units, moduleOf));
  return sideKeys.flatMap((key) =>
    [...byModule[key]].flatMap(([module, units]) => {
      const counterparts = byModule[otherOf(key)].get(module);
      const whenOfCounterparts = new Set(counterparts?.flatMap(listWhen));
      return counterparts
        ? units.flatMap(listWhen).filter((when) => !whenOfCounterparts.has(when))
        : [];
    }),
  );
}

/** The lines of a file that only one side has. For the last line of the file, `isNextEdited` is true. */
function listEditedLines(
  sides: Both<PlaySide>,
  file: ChangedFile,
): readonly { readonly line: string; readonly isNextEdited: boolean }[] {
  const lines = mapBoth(
    file,
    (path, key) => readSource(sides[key].files, path)?.text.split('\n') ?? [],
  );
  return sideKeys.flatMap((key) => {
    const otherLines = new Set(lines[otherOf(key)]);
    return lines[key].flatMap((line, index) =>
      otherLines.has(line)
        ? []
        : { line, isNextEdited: !otherLines.has(lines[key][index + 1] ?? line) },
    );
  });
}

/**
 * The Jinja code in a text, without its braces. With `keyword`, such as `/^if$/`, only the code of these statements.
 */
export function listCode(text: string, keyword = /^/): readonly string[] {
  return (text.includes('{') ? codeRanges(text, 'template') : []).flatMap(
    ({ start, end, statement = '' }) => (keyword.test(statement) ? text.slice(start, end) : []),
  );
}

export function listIdentifiers(code: string): readonly string[] {
  return code.match(/[A-Za-z_]\w*/g) ?? [];
}
