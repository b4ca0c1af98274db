/** Picks from their text the tasks that may read something, also through other variables. Nothing is evaluated. */
import { oncePerObject } from '../../../base/data/memo.js';
import { pathAndParents } from '../../../base/source/path-and-parents.js';
import { textAt } from '../../../base/source/source.js';
import type { Node } from '../../../formats/yaml/node.js';
import { listParts } from '../../../formats/yaml/walk.js';
import { stringsIn, textOf } from '../../playbooks/fields.js';
import type { Play, Project, TaskScope } from '../../playbooks/model.js';
import { replaceTemplates, wildcard } from '../../playbooks/name-pattern.js';
import { listFilesOfPlays } from '../../playbooks/reads.js';
import { listDistinctScopes, listPlayFiles, listTaskFiles } from '../../playbooks/scope-files.js';
import { wordSearcher } from '../../playbooks/word-search.js';
import type { FileTest } from '../../plays/list-steps.js';
import type { Step } from '../../plays/trace.js';
import type { Plays } from '../plays/open-plays.js';

export interface TaskChoice {
  readonly hasPlay: (play: Play) => boolean;
  readonly hasFile: FileTest;
  readonly hasStep: (step: Step) => boolean;
}

export interface Sought {
  /** Variables, and other words. */
  readonly names: readonly string[];
  /** Finds what no single word does. */
  readonly isIn?: (text: string) => boolean;
  /** The files of which every task counts. */
  readonly paths?: readonly string[];
}

/** The paths of files that may hold variables or tasks. */
export const yamlPath = /(?:\.(?:ya?ml|json)|[/\\](?:main|(?:group|host)_vars[/\\].*))$/;

/** Undefined if no file of the plays has any of it. */
export function chooseTasks({ project, inventory }: Plays, sought: Sought): TaskChoice | undefined {
  const { isIn = () => false, paths = [] } = sought;
  const own = listFilesOfPlays(project);
  const all = [...own, ...inventory.varsFiles.keys()];
  const texts = all.map((path) => project.files.readIf(path, () => true)?.text ?? '');
  const { search } = wordSearcher(texts);
  const [names, hits] = [new Set(sought.names), new Set<number>()];
  const mentions = (text: string): boolean =>
    isIn(text) || (text.match(/\w+/g) ?? []).some((word) => names.has(word));
  const follow = (index: number, name?: string): void => {
    hits.add(index);
    const path = all[index] ?? '';
    const root = yamlPath.test(path) ? project.files.parseIf(path).root : undefined;
    const byWord = root && indexDefinitions(root);
    const readers =
      name === undefined ? byWord?.all.filter(({ text }) => isIn(text)) : byWord?.find(name);
    for (const { key } of readers ?? []) names.add(key);
  };
  for (const [index, text] of texts.entries()) if (isIn(text)) follow(index);
  // Iterating over a set includes the items that are added meanwhile.
  for (const name of names) for (const index of search(name)) follow(index, name);
  const chosen = new Set([...paths, ...[...hits].flatMap((index) => own[index] ?? [])]);
  if (chosen.size === 0) return undefined;
  const hasTemplate = createTemplateTest(project, chosen);
  const whole = new Set(paths);
  const reads = oncePerObject((node: Node) => mentions(textAt(node)));
  const isBelowReader = ({ kind, node, scope, parent }: Step): boolean =>
    kind !== 'play' &&
    (reads(node) ||
      scope.conditions.some(({ when = [] }) => when.some(reads)) ||
      (parent !== undefined && isBelowReader(parent)));
  return {
    hasPlay: (play) =>
      chosen.has(play.node.source.path) ||
      listDistinctScopes(project, [play]).some(
        (scope) =>
          hasTemplate(scope) || listTaskFiles(project, scope).some((path) => chosen.has(path)),
      ),
    hasFile: ({ path }, step) => chosen.has(path) || hasTemplate(step) || isBelowReader(step),
    hasStep: (step) =>
      whole.has(step.node.source.path) ||
      (step.task?.action === 'template' && hasTemplate(step)) ||
      isBelowReader(step),
  };
}

/** The tasks whose destination or source may be one of these paths, or end with it. */
export function chooseByPath(paths: readonly string[]): TaskChoice {
  const fits = ([, key, quoted, single, plain = '']: RegExpMatchArray): boolean => {
    const value = quoted ?? single ?? plain;
    const fixed = value.slice(value.lastIndexOf(wildcard) + 1);
    // A source may be found in several folders, and may go into a folder on the host.
    const end = key === 'src' || /\/[./]/.test(fixed) ? fixed.replace(/^.*\//, '') : fixed;
    if (/^[|>*&!]/.test(value) || (key === 'src' && !end.includes('.'))) return true;
    return paths.some((path) => path.endsWith(end) || end.endsWith(path));
  };
  const mayName = (text: string): boolean =>
    !text.includes('dest') ||
    text.includes('<<') ||
    [...replaceTemplates(text, () => wildcard).matchAll(argument)].some(fits);
  return {
    hasPlay: () => true,
    hasFile: ({ text }) => mayName(text),
    hasStep: ({ node }) => mayName(textAt(node)),
  };
}

/** A plain value with spaces counts as empty, unless more arguments follow it. */
const argument =
  /\b(dest|src)["']?[ \t]*[:=][ \t]*(?:"([^"\n]*)"|'([^'\n]*)'|([^\s,}"']*)(?=[,}"']|[ \t]*(?:$|#|\w+=))|)/gm;

/** Returns a function that says whether one of the files is a template of a role, or of a play. */
function createTemplateTest(
  project: Project,
  paths: ReadonlySet<string>,
): (scope: TaskScope) => boolean {
  const templates = new Set(
    [...paths].filter((path) => /[/\\]templates[/\\]/.test(path) || !yamlPath.test(path)),
  );
  const folders = new Set([...templates].flatMap((path) => pathAndParents(path)));
  return (scope) =>
    templates.size > 0 &&
    (scope.use
      ? folders.has(scope.use.role.path)
      : listPlayFiles(project, scope).some((path) => templates.has(path)));
}

export interface Definition {
  readonly key: string;
  /** Its value, or the whole task that sets it. */
  readonly value: Node;
}

/** The variables that a file of variables, tasks or plays sets. */
export function listDefinitions(root: Node): readonly Definition[] {
  const seen = new Set<Node>();
  const visit = (node: Node): readonly Definition[] => {
    if (seen.size === seen.add(node).size) return [];
    if (node.kind !== 'map') return listParts(node).flatMap(visit);
    return node.entries.flatMap(({ key, value }) => {
      if (key === 'vars' && value.kind === 'map') return value.entries;
      if (!/(?:^register|set_fact)$/.test(key)) return visit(value);
      const names =
        value.kind === 'map'
          ? value.entries.map((one) => one.key)
          : textOf(value)?.match(/\b\w+(?==)|^\w+$/g);
      return (names ?? []).map((name) => ({ key: name, value: node }));
    });
  };
  return root.kind === 'map' ? root.entries : visit(root);
}

const indexDefinitions = oncePerObject((root: Node) => {
  const all = listDefinitions(root).map(({ key, value }) => ({
    key,
    text: stringsIn([value]).join('\n'),
  }));
  const { search } = wordSearcher(all.map(({ text }) => text));
  return { all, find: (name: string) => search(name).flatMap((index) => all[index] ?? []) };
});
