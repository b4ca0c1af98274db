/**
 * The names that the plays seem to read by mistake. This looks mostly at text, so that `never-set.ts` has to ask the
 * analysis about only a few names.
 */
import { isGiven, isModuleFact } from '../../../ansible/analysis/given-names.js';
import { indexNames } from '../../../ansible/analysis/name-index.js';
import { stringsIn } from '../../../ansible/playbooks/fields.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { listFilesOfPlays } from '../../../ansible/playbooks/reads.js';
import { listRegistered } from '../../../ansible/playbooks/tasks.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { classifyName } from '../../../base/secrecy/secret-names.js';
import { differInLetters, findTwins } from '../../../base/text/twins.js';
import { listConditions } from '../conditions/written-conditions.js';
import type { LintedFiles } from '../inputs.js';
import { listWrittenTasks } from './written-tasks.js';
import { findVarsParent } from '../../../ansible/files/path-kind.js';

export interface Suspect {
  readonly name: string;
  /** True if it is read as the result of a task. */
  readonly isResult: boolean;
  /** Keys and results that differ by one edit or by case, and then the only one that has one more word. */
  readonly similar: readonly string[];
}

/** Shorter names are twins by chance, and longer ones are not compared word by word. */
const [minLength, maxWords] = [5, 12];

const read =
  /(?<![\w.'"|-]|\| |\bis |\bis not )([A-Za-z_]\w*)\b(?![(=])(\.(?:changed|failed|skipped|rc|stat|std(?:out|err)(?:_lines)?)\b| is (?:not )?(?:changed|failed|skipped|succeeded)\b)?/g;

export function listSuspects({ use: { project }, sources }: LintedFiles): readonly Suspect[] {
  if (project.plays.length === 0) return [];
  const set = listSetNames(
    project,
    sources.map(({ text }) => text),
  );
  const isResultByName = new Map<string, boolean>();
  for (const [, name = '', asResult] of listCode(project).join('\n').matchAll(read))
    if (!set.has(name))
      isResultByName.set(name, isResultByName.get(name) === true || asResult !== undefined);
  const names = [...isResultByName.keys()].filter((name) => !isGiven(name) && !isModuleFact(name));
  const twins = findTwins(
    names.filter(({ length }) => length >= minLength),
    set,
  );
  const byCase = groupedBy(set, (name) => name.toLowerCase());
  const byRest = groupedBy([...set].flatMap(listRests), ({ rest }) => rest);
  return names.flatMap((name) => {
    const isResult = isResultByName.get(name) === true;
    const mayLackWord = isResult || (name.includes('_') && classifyName(name) === undefined);
    const longer = mayLackWord ? (byRest.get(name) ?? []) : [];
    const similar = [
      ...[...(twins.get(name) ?? [])].filter((twin) => differInLetters(name, twin)),
      ...(name.length < minLength ? [] : (byCase.get(name.toLowerCase()) ?? [])),
      ...(longer.length === 1 ? longer.map(({ whole }) => whole) : []),
    ];
    return isResult || similar.length > 0 ? { name, isResult, similar } : [];
  });
}

function listRests(whole: string): readonly { whole: string; rest: string }[] {
  const words = whole.split('_');
  return words.length > maxWords
    ? []
    : words.map((_word, at) => ({ whole, rest: words.toSpliced(at, 1).join('_') }));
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
