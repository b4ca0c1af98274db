/**
 * Finds the files that a task names, for one host. A name that cannot be evaluated has candidates, and a
 * gap beside them unless they are all that it can name.
 */
import { dirname, join, sep } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { flagOf, itemsOf, stringsIn, textOf } from '../playbooks/fields.js';
import {
  locateResolved,
  noteUnlocated,
  type Found,
  type Place,
} from '../playbooks/locate-files.js';
import type { Project } from '../playbooks/model.js';
import { templateAt, type NameScope } from '../playbooks/resolve-name.js';
import type { Run, Step } from './run.js';

export function placeOf(project: Project, { play, use, parents, node }: Step): Place {
  return { project, folder: play.folder, role: use?.role, parents, file: node.source.path };
}

/** The folder in which Ansible first looks for what the task of a step names. */
function subfolderOf({ task, node }: Step): string {
  if (task?.action === 'include_vars') return 'vars';
  if (task?.action === 'template') return 'templates';
  return node.source.path.includes(`${sep}handlers${sep}`) ? 'handlers' : 'tasks';
}

const locations = oncePerObject((_step: Step) => new Map<string, Found>());

/** `written` is the file of `include_vars`, `include_tasks` or `template`. */
export function findNamed(run: Run, step: Step, scope: NameScope, written: string): Found {
  const terms = readLookup(run, step, scope, written);
  if (terms !== undefined) return searchAsLookup(run, step, scope, terms);
  const name = run.resolver.resolve(scope, written, step.node);
  const located = memo(locations(step), `${name.reach} ${name.text}`, () =>
    locateResolved(placeOf(run.project, step), subfolderOf(step), name, step.task),
  );
  return { ...located, gap: noteUnlocated(run.project, located, { ...name, written }, step.node) };
}

/** The files of a loop over `first_found`; undefined for any other loop. */
export function findFirst(run: Run, step: Step, scope: NameScope, loop: Entry): Found | undefined {
  if (/^with_(?:ansible\.builtin\.)?first_found$/.test(loop.key)) {
    const terms = itemsOf(follow(scope, loop.value));
    return searchTerms(run, step, scope, { terms, subfolder: subfolderOfSearch(step) });
  }
  const terms = readLookup(run, step, scope, textOf(loop.value) ?? '');
  return terms && searchAsLookup(run, step, scope, terms);
}

function subfolderOfSearch(step: Step): string {
  return /^(?:include_vars|template)$/.test(step.task?.action ?? '') ? subfolderOf(step) : 'files';
}

/** In a template, older versions search `files` whatever the action is. */
function searchAsLookup(run: Run, step: Step, scope: NameScope, terms: readonly Node[]): Found {
  const results = [...new Set([subfolderOfSearch(step), 'files'])].map((subfolder) =>
    searchTerms(run, step, scope, { terms, subfolder }),
  );
  const paths = [...new Set(results.flatMap((result) => result.paths))];
  return {
    paths,
    isKnown: paths.length <= 1 && results.every(({ isKnown }) => isKnown),
    gap: results.find(({ gap }) => gap)?.gap,
  };
}

const lookupCall =
  /^\s*\{\{\s*(?:lookup|query|q)\s*\(\s*["'](?:ansible\.builtin\.)?first_found["']\s*,(.*)\)\s*\}\}\s*$/s;

/** The terms of a text that is one call of `first_found`. Those of a variable stay as they are written. */
function readLookup(
  { resolver }: Run,
  { node }: Step,
  scope: NameScope,
  text: string,
): readonly Node[] | undefined {
  const code = lookupCall.exec(text)?.[1]?.replace(/,\s*(?:errors|skip)\s*=[^,]*/g, '');
  if (code === undefined) return undefined;
  const written = templateAt(node, /^\s*\w+\s*$/.test(code) ? `{{${code}}}` : `{{ [${code}] }}`);
  const terms = follow(scope, written);
  const value = terms === written ? resolver.evaluate(scope, written) : terms;
  return value && itemsOf(value).flatMap(itemsOf);
}

/** The list or map that `{{ name }}` stands for, or else the node itself. */
function follow(scope: NameScope, node: Node): Node {
  const name = /^\{\{\s*(\w+)\s*\}\}$/.exec(textOf(node) ?? '')?.[1];
  const value = name === undefined ? undefined : scope.get(name);
  return (value?.kind === 'list' || value?.kind === 'map') && !isSensitive(value) ? value : node;
}

function searchTerms(
  run: Run,
  step: Step,
  scope: NameScope,
  { terms, subfolder }: { terms: readonly Node[]; subfolder: string },
): Found {
  const listTexts = (node: Node | undefined): readonly string[] =>
    stringsIn(itemsOf(node && follow(scope, node)));
  const names = terms.flatMap((given) => {
    const term = follow(scope, given);
    if (term.kind !== 'map') return listTexts(term);
    const [files, folders] = [listTexts(nodeAt(term, 'files')), listTexts(nodeAt(term, 'paths'))];
    return folders.length === 0
      ? files
      : folders.flatMap((folder) => files.map((file) => `${folder.replace(/\/$/, '')}/${file}`));
  });
  const place = placeOf(run.project, step);
  const paths = new Set<string>();
  let [isKnown, gap]: [boolean, Found['gap']] = [true, undefined];
  for (const text of names) {
    const name = run.resolver.resolve(scope, text, step.node);
    const located = locateResolved(place, subfolder, name);
    const files = located.paths.filter((path) => isFile(run, path));
    for (const path of files) paths.add(path);
    isKnown &&= files.length === 0 ? name.reach !== 'open' : name.reach === 'known';
    isKnown &&= paths.size <= 1;
    if (name.reach === 'open' || located.isOutside === true)
      gap ??= noteUnlocated(
        run.project,
        { ...located, paths: [] },
        { ...name, written: text },
        step.node,
      );
    if (name.reach === 'known' && files.length > 0) break;
  }
  const skips = terms.some((term) => flagOf(nodeAt(follow(scope, term), 'skip')) === true);
  if (paths.size === 0 && !skips && names.length === 0)
    gap = noteUnlocated(
      run.project,
      { paths: [] },
      { text: '', written: 'first_found', reach: 'open' },
      step.node,
    );
  return { paths: [...paths], isKnown, gap };
}

function isFile({ project }: Run, path: string): boolean {
  return project.files.system.kindOf(path) === 'file';
}

/** The files of `include_vars` with `dir`, in the order in which Ansible loads them. */
export function findInFolder(run: Run, step: Step, scope: NameScope, written: string): Found {
  const { files } = run.project;
  const name = run.resolver.resolve(scope, written, step.node);
  const role = step.use?.role.path;
  const base =
    role === undefined
      ? dirname(step.node.source.path)
      : join(role, name.text.split('/')[0] === 'vars' ? '' : 'vars');
  const text =
    name.reach === 'known' && !name.text.startsWith('/') ? join(base, name.text) : name.text;
  const located = locateResolved(placeOf(run.project, step), 'vars', { ...name, text });
  const sortKey = (path: string): string => `${dirname(path)}\0${path}`;
  const paths = located.paths
    .filter((path) => files.system.kindOf(path) === 'folder')
    .flatMap((folder) =>
      files.listFiles(folder).toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1)),
    );
  const filters = ['depth', 'files_matching', 'ignore_files', 'extensions'];
  const isFiltered = filters.some((key) => nodeAt(step.task?.args, key) !== undefined);
  return {
    paths: paths.filter((path) => isFiltered || /\.(?:ya?ml|json)$/.test(path)),
    isKnown: located.isKnown && !isFiltered,
    gap: noteUnlocated(run.project, located, { ...name, written }, step.node),
  };
}
