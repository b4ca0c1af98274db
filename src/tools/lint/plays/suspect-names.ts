/**
 * The names that the plays seem to read by mistake. This looks mostly at text, so that `never-set.ts` has to ask the
 * analysis about only a few names.
 */
import { isGiven, isModuleFact } from '../../../ansible/analysis/given-names.js';
import { indexNames } from '../../../ansible/analysis/name-index.js';
import { isMistyped, openNearNames } from '../../../ansible/analysis/names/near-names.js';
import { stringsIn } from '../../../ansible/playbooks/fields.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { listFilesOfPlays } from '../../../ansible/playbooks/reads.js';
import { listRegistered } from '../../../ansible/playbooks/tasks.js';
import { classifyName } from '../../../base/secrecy/secret-names.js';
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
  const listNear = openNearNames(names, set);
  return names.flatMap((name) => {
    const isResult = isResultByName.get(name) === true;
    const mayLackWord = isResult || (name.includes('_') && classifyName(name) === undefined);
    const longer = listNear(name).filter(
      ({ difference }) => difference === 'last word' || difference === 'added word',
    );
    const similar = [
      ...listNear(name).filter((near) => isMistyped(name, near)),
      ...(mayLackWord && longer.length === 1 ? longer : []),
    ].map((near) => near.name);
    return isResult || similar.length > 0 ? { name, isResult, similar } : [];
  });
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
