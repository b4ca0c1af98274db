/** The variable that is read or set at a place in a file of a project. */
import { findDefinitions, type Definition } from '../../analysis/search/definitions.js';
import { readsIn, readsInTemplate } from '../../analysis/playbooks/file-reads.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { positionAt } from '../../base/source/position.js';
import { textAt, type Source, type Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import type { ProjectView } from './open-environment.js';
import type { WrittenVariable } from '../../analysis/answers/in-file.js';
import { isTemplateFile } from '../../ansible/files/path-kind.js';

export interface VariableAt extends WrittenVariable {
  /** The word at the cursor. */
  readonly span: Span;
}

export interface Cursor {
  readonly path: string;
  readonly offsetIn: (source: Source) => number;
}

/** Undefined for a file that cannot be read, or is encrypted on disk. */
export function readDocument({ project }: ProjectView, path: string): Source | undefined {
  return project.files.readIf(path, (text) => !isVaultText(text));
}

export function listSources({ opened }: ProjectView): readonly Source[] {
  return opened?.inventory.sourceFiles ?? [];
}

/** Undefined for a template, and for text that is not valid YAML. */
export function parseDocument({ project }: ProjectView, source: Source): Node | undefined {
  const parsed = isTemplateFile(project, source.path) ? undefined : project.files.all.parse(source);
  return parsed?.ok === true ? parsed.value : undefined;
}

/** Longer paths of keys are not followed. */
const maxLength = 500;

export function wordAt(source: Source, offset: number, letter = /\w/): Span {
  let [start, end] = [offset, offset];
  while (offset - start < maxLength && letter.test(source.text.charAt(start - 1))) start--;
  while (end - offset < maxLength && letter.test(source.text.charAt(end))) end++;
  return { source, start, end };
}

/** The words of a path such as `db['main'].port` that ends at `end`, each with its start. */
function listChain(text: string, end: number): readonly (readonly [string, number])[] {
  const from = Math.max(0, end - maxLength);
  const chain = /(?<!\w)\w+(?:\.\w+|\[\d+\]|\[\\?["']\w+\\?["']\])*(?:\[\\?["']\w+)?$/.exec(
    text.slice(from, end),
  );
  const start = from + (chain?.index ?? 0);
  return Array.from(chain?.[0].matchAll(/\w+/g) ?? [], (match) => [match[0], start + match.index]);
}

/** As the first view sees it that knows a variable there. */
export function locateVariable(
  views: readonly ProjectView[],
  { path, offsetIn }: Cursor,
): { readonly view: ProjectView; readonly variable: VariableAt } | undefined {
  for (const view of views) {
    const source = readDocument(view, path);
    const span = source && wordAt(source, offsetIn(source));
    if (span === undefined || span.start === span.end) continue;
    const root = parseDocument(view, span.source);
    const variable = findRead(span, root) ?? findSet(view, span, root);
    if (variable !== undefined) return { view, variable };
  }
  return undefined;
}

function findRead(span: Span, root: Node | undefined): VariableAt | undefined {
  const { source } = span;
  // The lines of an INI file may be one long string in YAML.
  const reads =
    root?.kind === 'map' || root?.kind === 'list' ? readsIn(root) : readsInTemplate(source);
  const chain = listChain(source.text, span.end);
  // A method, as in `name.split()`, is not a key.
  if (chain.length > 1 && source.text[span.end] === '(') return undefined;
  for (const [index, [name, start]] of [...chain.entries()].reverse()) {
    const use = reads.find(name).find((own) => own.span.start <= start && start < own.span.end);
    if (use?.how !== 'name' && use?.how !== 'hostvars') continue;
    const keys = [name, ...chain.slice(index + 1).map(([key]) => key)] as const;
    const before = source.text.slice(Math.max(0, start - maxLength), start);
    const host = /\bhostvars\[["']([^"']+)["']\](?:\.|\[["'])$/.exec(before)?.[1];
    return { keys, span, start, hostvars: use.how === 'hostvars' ? (host ?? true) : undefined };
  }
  return undefined;
}

function findSet(view: ProjectView, span: Span, root: Node | undefined): VariableAt | undefined {
  const { source } = span;
  const { system } = view.project.files;
  const target = system.realPath(source.path);
  const lineOf = ({ start }: Span): number => positionAt(source, start).line;
  const word = textAt(span);
  const steps = root ? pathAt(root, span.start) : [];
  const isOnKey = (steps.at(-1)?.entry?.end ?? -1) >= span.end;
  const inMaps = (isOnKey ? steps : []).flatMap(({ entry }, index) => {
    const keys = steps.slice(index + 1).map(({ key }) => key);
    return entry && keys.every((key) => typeof key === 'string')
      ? { name: entry.key, at: entry as Span, keys }
      : [];
  });
  for (const { name, at, keys } of [{ name: word, at: span, keys: [] }, ...inMaps.reverse()]) {
    const definition = findDefinitions(view.project, name, listSources(view)).definitions.find(
      (own) => system.realPath(own.span.source.path) === target && isAt(own, at, lineOf),
    );
    if (definition !== undefined)
      return { keys: [name, ...keys], span, start: at.start, definition };
  }
  return undefined;
}

/** A definition in an inventory has only the place of its value, or of its whole line. */
function isAt({ key, span }: Definition, at: Span, lineOf: (span: Span) => number): boolean {
  if (key !== undefined) return key.start <= at.start && at.start <= key.end;
  const gap = span.source.text.slice(at.end, span.start);
  return (
    (span.start <= at.start && at.start <= span.end && lineOf(span) === lineOf(at)) ||
    /^["']?\s*:\s*$/.test(gap)
  );
}
