/**
 * Finds where a variable is read in the whole project, whichever plays and hosts reach the place. For `port_web`:
 *
 *     {{ port_web }}                          a certain use
 *     {{ lookup('vars', 'port_' ~ kind) }}    a possible use, through a computed name
 *     {% set names = ['port_web'] %}          a possible use, since a string has the name
 *
 * It may find too many, but none is missing unless the answer lists a file that could not be read.
 */
import { mayReadOpenly, picksVariables } from '../jinja/open-reads.js';
import { mayHaveName } from '../playbooks/word-search.js';
import type { Source, Span } from '../../base/source/source.js';
import { findKind } from '../../ansible/files/file-kind.js';
import {
  readsIn,
  readsInInventory,
  readsInPython,
  readsInTemplate,
  type Reads,
  type Use,
} from '../playbooks/file-reads.js';
import { lineNumberOf, type Project } from '../playbooks/model.js';
import { fitsPattern } from '../jinja/name-pattern.js';
import {
  distinctGaps,
  type Gap,
  type ProjectFiles,
  isPlainText,
  passes,
} from '../playbooks/project-files.js';
import { hasNameOutsideTopKeys } from '../playbooks/reads.js';
import { indexNames, passesNone } from './name-index.js';
import { listMissing, mayHoldVariables } from './project-gaps.js';
import { isTemplateFile } from '../../ansible/files/path-kind.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { parseInventoryMap } from '../playbooks/read-yaml.js';

export type { Use };

interface Uses {
  /** In the order of the files. */
  readonly uses: readonly Use[];
  /** The files and roles that could not be read, and may use the variable. */
  readonly gaps: readonly Gap[];
}

/** `inventory` has the files of the inventory, which count also if they are outside the project. */
export function findUses(project: Project, name: string, inventory: readonly Source[] = []): Uses {
  const inFiles = [...searchFiles(project, name, inventory, mayReadAnyName)];
  return {
    uses: inFiles.flatMap(({ uses }) => uses),
    gaps: distinctGaps([...listMissing(project), ...inFiles.flatMap(({ gaps }) => gaps)]),
  };
}

/** Like `findUses`, but it parses only the files that contain the name. All certain uses are in these. */
export function findWrittenUses(
  project: Project,
  name: string,
  inventory: readonly Source[] = [],
): readonly Use[] {
  return [...searchFiles(project, name, inventory, passesNone)].flatMap(({ uses }) => uses);
}

/**
 * Whether anything may read the variable, also through a computed name that has a part of it. Files are parsed only up
 * to the first use.
 */
export function isUsed(project: Project, name: string, inventory: readonly Source[] = []): boolean {
  for (const { uses } of searchFiles(project, name, inventory)) if (uses.length > 0) return true;
  return false;
}

export function isCertain({ how }: Use): boolean {
  return how === 'name' || how === 'hostvars';
}

/** The line in which a use starts, without its line break. */
export function lineAround({ source, start }: Span): Span {
  const end = source.text.indexOf('\n', start);
  return {
    source,
    start: source.text.lastIndexOf('\n', start) + 1,
    end: end < 0 ? source.text.length : end - Number(source.text[end - 1] === '\r'),
  };
}

/** Whether a text may pick variables by a computed name, as `vars['port_' ~ kind]` or `hostvars[host][key]` do. */
const mayPickVariables = (text: string): boolean =>
  picksVariables.test(text) || /\b(?:extract|hostvars)\b/.test(text);
/** A wider test, which also passes a text with any lookup. */
const mayReadAnyName = (text: string): boolean => mayReadOpenly.test(text);

/**
 * Yields the uses file by file, first those in the inventory. A file that lacks the name is searched only if its text
 * passes `searchesWithoutName`, which is one of three tests:
 * - `passesNone`: no such file is searched.
 * - `mayPickVariables`: a computed name counts if it has fixed text that fits, such as `'port_' ~ kind`.
 * - `mayReadAnyName`: a computed name without fixed text counts too, such as `vars[key]`.
 */
function* searchFiles(
  project: Project,
  name: string,
  inventory: readonly Source[],
  searchesWithoutName = mayPickVariables,
): Generator<Uses> {
  const { files } = project;
  const inventoryPaths = new Set(inventory.map(({ path }) => files.realPath(path)));
  // The widest test also changes what counts as a use: `reads.find` omits the computed names without fixed text.
  const find = (reads: Reads): readonly Use[] =>
    searchesWithoutName === mayReadAnyName ? findWithComputedNames(reads, name) : reads.find(name);
  for (const source of inventory)
    if (mayHaveName(source, name) || passes(source, searchesWithoutName))
      yield { uses: find(readInventory(files, source)), gaps: [] };
  for (const path of indexNames(project).list(name, searchesWithoutName)) {
    if (inventoryPaths.has(files.realPath(path))) continue;
    const source = files.readIf(path, isPlainText);
    // The file is encrypted or cannot be read. Trying to parse it gives the gap that says why.
    if (source === undefined) {
      const { gap } = mayHoldVariables(project, path) ? files.parseIf(path) : {};
      if (gap !== undefined) yield { uses: [], gaps: [gap] };
    } else if (passes(source, searchesWithoutName) || hasNameOutsideTopKeys(source, name)) {
      // A name that is only a top-level key, as in `port: 80`, is set and not read, so its file need not be parsed.
      // Invalid YAML is a gap only in a file that has the name in another place.
      const { reads, gap } = readFile(project, source);
      yield { uses: find(reads), gaps: gap && hasNameOutsideTopKeys(source, name) ? [gap] : [] };
    }
  }
}

/**
 * The uses that `reads.find` gives, and every read of a computed name that fits, even one without fixed text. A
 * computed read is listed only for a line that has no other use.
 */
function findWithComputedNames(reads: Reads, name: string): readonly Use[] {
  const allUses = reads.find(name);
  const spelledOut = allUses.filter(({ how }) => how !== 'computed');
  const computed: readonly Pick<Use, 'span'>[] = [
    ...allUses.filter(({ how }) => how === 'computed'),
    // `file` marks the lookup `template`, whose reads are found in the file that it renders.
    ...reads
      .listOpen()
      .filter(({ pattern, through }) => through !== 'file' && fitsPattern(pattern, name)),
  ];
  if (computed.length === 0) return spelledOut;
  const lineOf = ({ span }: Pick<Use, 'span'>): number => lineNumberOf(span);
  const linesWithUse = new Set(spelledOut.map(lineOf));
  const added = lastOfEach(computed, lineOf).filter((read) => !linesWithUse.has(lineOf(read)));
  return [...spelledOut, ...added.map(({ span }): Use => ({ how: 'computed', span }))];
}

/** Lists the reads of variables in a file. Invalid YAML is scanned as a template, which misses its conditions. */
function readFile(project: Project, source: Source): { reads: Reads; gap?: Gap | undefined } {
  const { files } = project;
  const { path } = source;
  if (path.endsWith('.py')) return { reads: readsInPython(source) };
  if (isTemplateFile(project, path) || !/\.ya?ml/.test(path))
    return { reads: readsInTemplate(source) };
  // These kinds are inventories: in this tool's own format, or a script or the configuration of a plugin.
  if (['typed', 'dynamic'].includes(findKind(source)))
    return { reads: readInventory(files, source) };
  const { root, gap } = files.parseIf(path);
  return root === undefined
    ? { reads: readsInTemplate(source), gap: mayHoldVariables(project, path) ? gap : undefined }
    : { reads: readsIn(root) };
}

function readInventory({ all }: ProjectFiles, source: Source): Reads {
  const root = parseInventoryMap(all, source);
  return root ? readsInInventory(root) : readsInTemplate(source);
}
