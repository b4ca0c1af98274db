/** The names that the Jinja of the plays reads and that no file has as a key, if they look like a result or a slip. `never-set.ts` checks each. */
import { parseCode } from '../../analysis/jinja/parse-code.js';
import { readAccess } from '../../analysis/jinja/read-access.js';
import { listCodesOfFile } from '../../analysis/playbooks/jinja-codes.js';
import { isGiven, isModuleFact } from '../../analysis/search/given-names.js';
import { indexNames } from '../../analysis/search/name-index.js';
import { isMistyped, openNearNames, type NearName } from '../../analysis/names/near-names.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listFilesOfPlays } from '../../analysis/playbooks/reads.js';
import { listRegistered } from '../../analysis/playbooks/tasks.js';
import { memo } from '../../base/data/memo.js';
import { classifySpelledName } from '../../base/secrecy/secret-names.js';
import { walkExpressions, type JinjaStatement } from '../../formats/jinja/template-files.js';
import type { LintedFiles } from '../inputs.js';
import { listWrittenTasks } from './written-tasks.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

export interface Suspect {
  readonly name: string;
  /** The keys and results that are near it. */
  readonly near: readonly NearName[];
  /** True if it is read like the result of a task, as in `probe.rc` and `probe is failed`. */
  readonly isResult: boolean;
}

/** The keys and tests of the result of a task. */
const resultKey = /^(?:changed|failed|skipped|rc|stat|std(?:out|err)(?:_lines)?)$/;
const resultTest = /^(?:changed|failed|skipped|succeeded)$/;

export function listSuspects({ use: { project }, sources }: LintedFiles): readonly Suspect[] {
  if (project.plays.length === 0) return [];
  const set = listSetNames(
    project,
    sources.map(({ text }) => text),
  );
  const isResultByName = new Map<string, boolean>();
  for (const statements of listStatements(project))
    walkExpressions(statements, (node) => {
      const { through, steps: [first, key] = [] } =
        readAccess(node.type === 'test' ? node.value : node) ?? {};
      if (through !== 'name' || first?.word === undefined || set.has(first.word)) return;
      const isResult = key
        ? resultKey.test(key.word ?? '')
        : node.type === 'test' && resultTest.test(node.name);
      isResultByName.set(first.word, isResult || isResultByName.get(first.word) === true);
    });
  const names = [...isResultByName.keys()].filter((name) => !isGiven(name) && !isModuleFact(name));
  const listNear = openNearNames(names, set);
  return names.flatMap((name) => {
    const near = listNear(name);
    const isResult = isResultByName.get(name) === true;
    const isSuspect = isResult || listSimilar(name, near, false).length > 0;
    return isSuspect ? { name, near, isResult } : [];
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

const keysOfFiles = new WeakMap<readonly string[], ReadonlySet<string>>();

function listKeys(texts: readonly string[]): ReadonlySet<string> {
  return new Set(texts.flatMap((text) => text.match(/\b\w+\b(?=:\s|=(?!=))/g) ?? []));
}

/** All keys, whether or not they are variables, and all results. */
function listSetNames(project: Project, inventories: readonly string[]): ReadonlySet<string> {
  const { paths } = indexNames(project);
  const mayHaveKeys = (path: string): boolean =>
    /\.ya?ml$/.test(path) || findVarsParent(project, path) !== undefined;
  const ofFiles = memo(keysOfFiles, paths, () =>
    listKeys(readTexts(project, paths.filter(mayHaveKeys))),
  );
  const names = new Set([...listKeys(inventories), ...ofFiles]);
  for (const { node } of listWrittenTasks(project, (text) => text.includes('register')).flat())
    for (const { name } of listRegistered(node)) names.add(name);
  return names;
}

function listStatements(project: Project): ReadonlySet<readonly JinjaStatement[]> {
  const sources = listFilesOfPlays(project).flatMap(
    (path) => project.files.readIf(path, () => true) ?? [],
  );
  return new Set(
    sources
      .flatMap((source) => listCodesOfFile(project, source))
      .map((code) => parseCode(code).statements),
  );
}
