/**
 * Finds where the tasks, templates and variables of a *scope* read a variable, as `{{ port }}` and
 * `lookup('vars', 'port')` read `port`. A scope is one use of a role, or a play without its roles. Reads through
 * `hostvars` are left out, since they do not see the variables of the play.
 *
 * A file is parsed only if its text has the name, or has something like `vars[…]` that may compute a name. Parsing it
 * is called a *scan*, and gives its `Reads`, which hold the reads of all variables.
 */
import { basename } from 'node:path';
import { picksVariables } from '../jinja/open-reads.js';
import { findWord, scanForWord } from './word-search.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { readsIn, readsInTemplate, type Reads } from './file-reads.js';
import type { Play, Project, TaskScope } from './model.js';
import { fitsPattern, hasFixedText } from '../jinja/name-pattern.js';
import { type TextTest, isPlainText } from './project-files.js';
import { listPart } from './roles.js';
import { listDistinctScopes, listPlayFiles, listTaskFiles, oncePerFiles } from './scope-files.js';
import { liesIn, isTemplateFile } from '../../ansible/files/path-kind.js';

/**
 * The places that read a variable by its name. A computed name such as `'port_' ~ stage` counts if its fixed text fits.
 * One without fixed text does not, since it would make every play a reader of every variable.
 */
export function readsByName(reads: Reads, name: string): readonly Span[] {
  return [
    ...reads.find(name).filter(({ how }) => how === 'name'),
    ...reads
      .listOpen()
      .filter(({ pattern }) => hasFixedText(pattern) && fitsPattern(pattern, name)),
  ].map(({ span }) => span);
}

/** Whether a file may compute the name of a variable, as with `vars[…]` or `lookup('vars', …)`. */
export const hasComputedName = oncePerObject(({ text }: Source) => picksVariables.test(text));

/** A quick test of a text, without parsing it, for whether `readsByName` may find anything there. */
export function mayReadByName(name: string): TextTest {
  return (text) =>
    scanForWord(text, name).some((start) => !isTopKey(text, start, name)) ||
    picksVariables.test(text);
}

/** Whether a file has the name as a whole word, other than as a key at the top level. */
export function hasNameOutsideTopKeys(source: Source, name: string): boolean {
  return findWord(source, name).some((start) => !isTopKey(source.text, start, name));
}

/**
 * Whether the name at `start` begins a line and has a colon after it, as in `port: 80`. That sets it, and is no read.
 */
function isTopKey(text: string, start: number, name: string): boolean {
  return (text[start - 1] ?? '\n') === '\n' && text[start + name.length] === ':';
}

/** Whether a path is that of a template or a file of tasks that is encrypted, or cannot be opened. */
export function isUnreadCode(project: Project, path: string): boolean {
  return (
    (path.endsWith('.j2') || liesIn(project, path, 'templates', 'tasks', 'handlers')) &&
    !project.files.readIf(path, isPlainText)
  );
}

/** `readsByName` for the file at a path. */
export function readsInFile(project: Project, path: string, name: string): readonly Span[] {
  const reads = scanFile(project, path, mayReadByName(name));
  return reads === undefined ? [] : readsByName(reads, name);
}

/** The reads of a file whose text passes the test. A file that is not valid YAML is scanned as a template. */
function scanFile(project: Project, path: string, test?: TextTest): Reads | undefined {
  const { files } = project;
  const source = files.readIf(path, test);
  if (source === undefined) return undefined;
  const root = isTemplateFile(project, path) ? undefined : files.parseIf(path).root;
  return root === undefined ? readsInTemplate(source) : readsIn(root);
}

/** The playbooks, and the tasks, templates and variables of their plays and roles. */
export function listFilesOf(project: Project, plays: readonly Play[]): readonly string[] {
  const paths = listDistinctScopes(project, plays).flatMap((scope) => [
    scope.play.node.source.path,
    ...listFilesOfScope(project, scope),
  ]);
  return [...new Set(paths)];
}

/** `listFilesOf` for all plays of the project. */
export const listFilesOfPlays = oncePerObject((project: Project) =>
  listFilesOf(project, project.plays),
);

/** The tasks, templates and variables files of a scope. The playbook itself is not listed. */
export function listFilesOfScope(project: Project, scope: TaskScope): readonly string[] {
  return [...listTaskFiles(project, scope), ...listTemplatesAndVars(project, scope)];
}

/**
 * `readsByName` for the templates and variables files of a scope. `only` saves work for a caller that wants one file.
 * The scope may reach that file through a linked folder, so base names are compared, and the caller must drop the reads
 * in other files of that name.
 */
export function readsInTemplatesAndVars(
  project: Project,
  scope: TaskScope,
  name: string,
  only?: Source,
): readonly Span[] {
  return listTemplatesAndVars(project, scope)
    .filter((path) => only === undefined || basename(path) === basename(only.path))
    .flatMap((path) => readsInFile(project, path, name));
}

/** The files of a scope that hold no tasks. */
const listTemplatesAndVars = oncePerFiles((project, scope) =>
  scope.use === undefined
    ? listPlayFiles(project, scope)
    : listPart(project.files, scope.use.role, 'templates', 'defaults', 'vars', 'meta'),
);

/** The first read in any file of a scope. Files are parsed only up to that one. */
export function findFirstRead(project: Project, scope: TaskScope, name: string): Span | undefined {
  const { play, use } = scope;
  // Outside roles, the play itself and the `vars` of the imports that lead to it come first.
  for (const node of use === undefined ? [play.node, ...play.importVars] : []) {
    const [span] = mayReadByName(name)(node.source.text) ? readsByName(readsIn(node), name) : [];
    if (span !== undefined) return span;
  }
  for (const path of listFilesOfScope(project, scope)) {
    const [span] = readsInFile(project, path, name);
    if (span !== undefined) return span;
  }
  return undefined;
}

/** What the play or role of a scope reads, file by file. This parses all of them. */
export function scanScope(project: Project, scope: TaskScope): readonly Reads[] {
  const inFiles = listFilesOfScope(project, scope).flatMap((path) => scanFile(project, path) ?? []);
  return scope.use === undefined ? [readsIn(scope.play.node), ...inFiles] : inFiles;
}
