/**
 * A quick filter for `never-set.ts`: the words in the Jinja of the plays that may be read by mistake. It looks only at
 * text, and so finds too many. The syntax tree then decides which of them are reads.
 */
import { isGiven, isModuleFact } from '../../analysis/search/given-names.js';
import { indexNames } from '../../analysis/search/name-index.js';
import {
  isMistyped,
  openNearNames,
  type NearName,
} from '../../analysis/names/near-names.js';
import { stringsIn } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listFilesOfPlays } from '../../analysis/playbooks/reads.js';
import { listRegistered } from '../../analysis/playbooks/tasks.js';
import { classifySpelledName } from '../../base/secrecy/secret-names.js';
import { listConditions } from '../conditions/written-conditions.js';
import type { LintedFiles } from '../inputs.js';
import { listWrittenTasks } from './written-tasks.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

export interface Suspect {
  readonly name: string;
  /** The keys and results that are near it. */
  readonly near: readonly NearName[];
}

/** The keys and tests of the result of a task. */
export const resultKeys = String.raw`(?:changed|failed|skipped|rc|stat|std(?:out|err)(?:_lines)?)\b`;
export const resultTest = String.raw`[\s)]+is\s+(?:not\s+)?(?:changed|failed|skipped|succeeded)\b`;

/** A word that is no key, string, filter or test, or that follows `vars`. The second group shows that it may be a result. */
const candidate = new RegExp(
  String.raw`(?:(?<![\w.'"|]|\| |\bis |\bis not )|(?<=\bvars(?:\.|\[["']|["'], ?["'])))([A-Za-z_]\w*)\b(?!\(|=[^=])` +
    String.raw`(["'\])]*(?:\.|\[["'])${resultKeys}|${resultTest})?`,
  'g',
);

export function listSuspects({ use: { project }, sources }: LintedFiles): readonly Suspect[] {
  if (project.plays.length === 0) return [];
  const set = listSetNames(
    project,
    sources.map(({ text }) => text),
  );
  const isResultByName = new Map<string, boolean>();
  for (const [, name = '', asResult] of listCode(project).join('\n').matchAll(candidate))
    if (!set.has(name))
      isResultByName.set(name, isResultByName.get(name) === true || asResult !== undefined);
  const names = [...isResultByName.keys()].filter((name) => !isGiven(name) && !isModuleFact(name));
  const listNear = openNearNames(names, set);
  return names.flatMap((name) => {
    const near = listNear(name);
    const isSuspect =
      isResultByName.get(name) === true || listSimilar(name, near, false).length > 0;
    return isSuspect ? { name, near } : [];
  });
}

/** The near names that differ by one edit or by case, and then the only one that has one more word. */
export function listSimilar(
  name: string,
  near: readonly NearName[],
  isResult: boolean,
): readonly string[] {
  const mayLackWord = isResult || (name.includes('_') && classifySpelledName(name) === undefined);
  const longer = near.filter(
    ({ difference }) => difference === 'last word' || difference === 'added word',
  );
  return [
    ...near.filter((other) => isMistyped(name, other)),
    ...(mayLackWord && longer.length === 1 ? longer : []),
  ].map((other) => other.name);
}

function readTexts({ files }: Project, paths: readonly string[]): readonly string[] {
  return paths.flatMap((path) => files.readIf(path, () => true)?.text ?? []);
}

/** All keys, whether or not they are variables, and all results. */
function listSetNames(project: Project, inventories: readonly string[]): ReadonlySet<string> {
  const paths = indexNames(project).paths.filter(
    (path) => /\.ya?ml$/.test(path) || findVarsParent(project, path) !== undefined,
  );
  const names = new Set<string>();
  for (const text of [...inventories, ...readTexts(project, paths)])
    for (const key of text.match(/\b\w+\b(?=:\s|=(?!=))/g) ?? []) names.add(key);
  for (const { node } of listWrittenTasks(project, (text) => text.includes('register')).flat())
    for (const { name } of listRegistered(node)) names.add(name);
  return names;
}

function listCode(project: Project): readonly string[] {
  return [
    ...readTexts(project, listFilesOfPlays(project)).flatMap(
      (text) => text.match(/\{[{%][^{}]*/g) ?? [],
    ),
    ...stringsIn(listConditions(project).map(({ value }) => value)),
  ];
}
