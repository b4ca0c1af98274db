/**
 * Lists the names that the plays read, that nothing seems to set, and that look like mistakes. It is a quick first pass
 * for `never-set.ts`, which then checks each name closely. A name that no file has as a key is a suspect in two cases:
 *
 *     when: probe.rc == 0       # it is read like the result of a task, but no task registers `probe`
 *     port: "{{ db_prot }}"     # it resembles a name that is set, here `db_port`
 */
import {
  collectFromExpressions,
  parseCode,
  type JinjaCode,
} from '../../analysis/jinja/parse-code.js';
import { readAccess } from '../../analysis/jinja/read-access.js';
import { listBoundNames } from '../../analysis/jinja/read-statements.js';
import { listCodesOfFile } from '../../analysis/playbooks/jinja-codes.js';
import { isGiven, isModuleFact } from '../../analysis/search/given-names.js';
import { indexNames } from '../../analysis/search/name-index.js';
import { isMistyped, openNearNames, type NearName } from '../../analysis/names/near-names.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listFilesOfPlays } from '../../analysis/playbooks/reads.js';
import { listRegistered } from '../../analysis/playbooks/tasks.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { classifySpelledName } from '../../base/secrecy/secret-names.js';
import type { LintedFiles } from '../inputs.js';
import { listWrittenTasks } from './written-tasks.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';
import type { Source } from '../../base/source/source.js';

export interface Suspect {
  readonly name: string;
  /** The keys and registered names that it may be a slip for, the most likely first. */
  readonly similar: readonly string[];
  /** True if it is read like the result of a task, as in `probe.rc` and `probe is failed`. */
  readonly isResult: boolean;
}

/** The keys and tests of the result of a task. */
const resultKey = /^(?:changed|failed|skipped|rc|stat|std(?:out|err)(?:_lines)?)$/;
const resultTest = /^(?:changed|failed|skipped|succeeded)$/;

export function listSuspects({ project, sources }: LintedFiles): readonly Suspect[] {
  if (project.plays.length === 0) return [];
  const setNames = listSetNames(project, sources);
  const reads = readSources(project, listFilesOfPlays(project))
    .flatMap((source) => listReadNames(listCodesOfFile(project, source)))
    .filter(({ name }) => !setNames.has(name));
  const names = [...new Set(reads.map(({ name }) => name))].filter(
    (name) => !isGiven(name) && !isModuleFact(name),
  );
  const results = new Set(reads.filter(({ isResult }) => isResult).map(({ name }) => name));
  // `listNear` gives the names in `setNames` that resemble a name, each with the kind of the difference.
  const listNear = openNearNames(names, setNames);
  return names.flatMap((name) => {
    const isResult = results.has(name);
    const similar = listSimilar(name, listNear(name), isResult);
    return isResult || similar.length > 0 ? { name, similar, isResult } : [];
  });
}

/**
 * The names that were probably meant. First come those that differ by a typo or by case. A name with one more word,
 * such as `db_host_name` for `db_host`, follows if there is exactly one such name.
 */
function listSimilar(
  name: string,
  near: readonly NearName[],
  isResult: boolean,
): readonly string[] {
  // A forgotten word is likely only in a result, or in a name of several words that is not that of a secret.
  const mayLackWord = isResult || (name.includes('_') && classifySpelledName(name) === undefined);
  const longer = near.filter(
    ({ difference }) => difference === 'last word' || difference === 'added word',
  );
  return [
    ...near.filter((other) => isMistyped(name, other)),
    ...(mayLackWord && longer.length === 1 ? longer : []),
  ].map((other) => other.name);
}

function readSources({ files }: Project, paths: readonly string[]): readonly Source[] {
  return paths.flatMap((path) => files.readIf(path) ?? []);
}

const keysOfFiles = new WeakMap<readonly string[], ReadonlySet<string>>();

/** The words that stand before `: ` or `=`. */
function listKeys(sources: readonly Source[]): ReadonlySet<string> {
  return new Set(sources.flatMap(({ text }) => text.match(/\b\w+\b(?=:\s|=(?!=))/g) ?? []));
}

const hasRegister = (text: string): boolean => text.includes('register');

/** All keys in YAML files and inventories, whether or not they are variables, and all registered names. */
function listSetNames(project: Project, inventories: readonly Source[]): ReadonlySet<string> {
  const { paths } = indexNames(project);
  const mayHaveKeys = (path: string): boolean =>
    /\.ya?ml$/.test(path) || findVarsParent(project, path) !== undefined;
  const ofFiles = memo(keysOfFiles, paths, () =>
    listKeys(readSources(project, paths.filter(mayHaveKeys))),
  );
  const names = new Set([...listKeys(inventories), ...ofFiles]);
  for (const { node } of listWrittenTasks(project, hasRegister).flat())
    for (const { name } of listRegistered(node)) names.add(name);
  return names;
}

type ReadName = Pick<Suspect, 'name' | 'isResult'>;

/** The variables that some texts read, without the names that they bind themselves. */
const listReadNames = oncePerObject((codes: readonly JinjaCode[]) =>
  codes.map(parseCode).flatMap(({ statements }) =>
    collectFromExpressions(statements, (node): ReadName | [] => {
      // In `probe.rc`, the steps are the variable `probe` and the key `rc`. A read through `hostvars` does not count.
      const { through, steps: [first, key] = [] } =
        readAccess(node.type === 'test' ? node.value : node) ?? {};
      if (
        through !== 'name' ||
        first?.word === undefined ||
        listBoundNames(statements).has(first.word)
      )
        return [];
      const isResult = key
        ? resultKey.test(key.word ?? '')
        : node.type === 'test' && resultTest.test(node.name);
      return { name: first.word, isResult };
    }),
  ),
);
