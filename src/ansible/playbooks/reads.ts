/**
 * Finds where the tasks, templates and variables of a scope read a variable. A file is parsed only if
 * its text has the name. A read through `hostvars` does not count, since it ignores the play.
 */
import { sep } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import type { Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { scanJinja, type JinjaForm, type JinjaToken } from '../../inventory/expr/scan-jinja.js';
import { itemsOf } from './fields.js';
import type { Project, TaskScope } from './model.js';
import type { TextTest } from './project-files.js';
import { listPart } from './roles.js';
import { keyOfFiles, listPlayFiles } from './scope-files.js';
import { shortPluginName } from '../../base/text/ansible-names.js';

/** The keys whose values are expressions without braces. */
const expressionKeys: ReadonlySet<string> = new Set([
  'when',
  'changed_when',
  'failed_when',
  'until',
  'break_when',
  'that',
  'var',
]);

/** Calls `visit` for each string that Ansible may evaluate. */
export function visitCode(
  root: Node,
  visit: (text: string, form: JinjaForm, node: Node) => void,
): void {
  walkNodes(root, (node, entry) => {
    if (entry?.key.includes('{{') === true)
      visit(entry.key, 'template', { ...node, start: entry.start, end: entry.end });
    if (entry !== undefined && expressionKeys.has(entry.key))
      for (const item of itemsOf(node))
        if (item.kind === 'string' && !item.value.includes('{{'))
          visit(item.value, 'expression', item);
    if (node.kind !== 'string') return;
    const isDebug =
      entry !== undefined &&
      shortPluginName(entry.key) === 'debug' &&
      /^var=[^{]*$/.test(node.value);
    visit(node.value, isDebug ? 'expression' : 'template', node);
  });
}

/** The variables that a text reads by name, also as `vars.name` and `lookup('vars', 'name')`. */
function listReads(text: string, form: JinjaForm): readonly JinjaToken[] {
  const tokens = scanJinja(text, form);
  const wordAt = (index: number): string => tokens[index]?.text ?? '';
  return tokens.flatMap((token, index) => {
    if (token.kind === 'variable') return token;
    if (token.kind === 'property') return wordAt(index - 2) === 'vars' ? token : [];
    const isName =
      token.kind === 'string' &&
      /^[\]),]$/.test(wordAt(index + 1)) &&
      /^(?:vars|["'](?:ansible\.builtin\.)?vars["'])$/.test(wordAt(index - 2));
    return isName
      ? { ...token, text: token.text.slice(1, -1), start: token.start + 1, end: token.end - 1 }
      : [];
  });
}

/** The places where a value, a task or a play reads each variable. */
export const readsIn = oncePerObject((root: Node): ReadonlyMap<string, readonly Span[]> => {
  const reads = new Map<string, Span[]>();
  visitCode(root, (value, form, span) => {
    for (const token of listReads(value, form))
      memo(reads, token.text, () => []).push(wordSpan({ value, span }, token));
  });
  return reads;
});

const readsInTemplate = oncePerObject((source: Source): ReadonlyMap<string, readonly Span[]> => {
  const reads = new Map<string, Span[]>();
  for (const { text, start, end } of listReads(source.text, 'template'))
    memo(reads, text, () => []).push({ source, start, end });
  return reads;
});

/** Whether a text has the name as a whole word, other than as a key. */
export function mayRead(name: string): TextTest {
  return (text) => {
    for (let index = text.indexOf(name); index >= 0; index = text.indexOf(name, index + 1)) {
      const [before, after] = [text[index - 1] ?? '\n', text[index + name.length] ?? ''];
      if (!/\w/.test(before + after) && !(before === '\n' && after === ':')) return true;
    }
    return false;
  };
}

export function isTemplateFile(path: string): boolean {
  return (
    path.includes(`${sep}templates${sep}`) ||
    !/\.(?:ya?ml|json)(?:\.sample)?$|[/\\][^./\\]+$/.test(path)
  );
}

/** A file that is not valid YAML is scanned as a template. */
function readsInFile({ files }: Project, path: string, name: string): readonly Span[] {
  const source = files.readIf(path, mayRead(name));
  if (source === undefined) return [];
  const root = isTemplateFile(path) ? undefined : files.parseIf(path).root;
  return (root === undefined ? readsInTemplate(source) : readsIn(root)).get(name) ?? [];
}

const filesOfScopes = oncePerObject((_project: Project) => new Map<unknown, readonly string[]>());

function listScannedFiles(project: Project, scope: TaskScope): readonly string[] {
  const { use, taskFiles } = scope;
  return memo(filesOfScopes(project), keyOfFiles(scope), () => [
    ...taskFiles,
    ...(use === undefined
      ? listPlayFiles(project, scope)
      : listPart(
          project.files,
          use.role,
          'tasks',
          'templates',
          'handlers',
          'defaults',
          'vars',
          'meta',
        )),
  ]);
}

/** The reads in the order of the files. Files are parsed only as far as the caller iterates. */
export function* iterateReads(project: Project, scope: TaskScope, name: string): Generator<Span> {
  const { play, use } = scope;
  for (const node of use === undefined ? [play.node, ...play.importVars] : [])
    if (node.source.text.includes(name)) yield* readsIn(node).get(name) ?? [];
  const test = mayRead(name);
  for (const path of listScannedFiles(project, scope))
    if (project.files.readIf(path, test)) yield* readsInFile(project, path, name);
}

export function findReads(project: Project, scope: TaskScope, name: string): readonly Span[] {
  return [...iterateReads(project, scope, name)];
}
