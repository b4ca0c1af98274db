/**
 * Finds where a variable is read in the whole project, whichever plays and hosts reach the place. Besides the certain
 * reads, it lists possible ones, such as a computed name or a string with the name. It may find too many, but none is
 * missing unless the answer lists a file that could not be read.
 */
import { picksVariables } from '../jinja/open-reads.js';
import { mayReadOpenly } from '../jinja/open-reads.js';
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
import { mayRead } from '../playbooks/reads.js';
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
  const inFiles = [...searchFiles(project, name, inventory, hasOpenReads)];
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

// These tests say which files are searched although they lack the name, because they may compute it. `hasOpenReads` is
// for *open* reads, which do not spell out a name, and lets any lookup pass.
const mayComputeNames = (text: string): boolean =>
  picksVariables.test(text) || /\b(?:extract|hostvars)\b/.test(text);
const hasOpenReads = (text: string): boolean => mayReadOpenly.test(text);

/**
 * Yields the uses file by file, first those in the inventory. `mayCompute` is one of the tests above, or `passesNone`.
 * With `hasOpenReads`, even a computed name without fixed text counts as a use.
 */
function* searchFiles(
  project: Project,
  name: string,
  inventory: readonly Source[],
  mayCompute = mayComputeNames,
): Generator<Uses> {
  const { files } = project;
  const inventoryPaths = new Set(inventory.map(({ path }) => files.realPath(path)));
  const find = (reads: Reads): readonly Use[] =>
    mayCompute === hasOpenReads ? findWithOpenReads(reads, name) : reads.find(name);
  for (const source of inventory)
    if (mayHaveName(source, name) || passes(source, mayCompute))
      yield { uses: find(readInventory(files, source)), gaps: [] };
  for (const path of indexNames(project).list(name, mayCompute)) {
    if (inventoryPaths.has(files.realPath(path))) continue;
    const source = files.readIf(path, isPlainText);
    // The file is encrypted or cannot be read. Trying to parse it gives the gap that says why.
    if (source === undefined) {
      const { gap } = mayHoldVariables(project, path) ? files.parseIf(path) : {};
      if (gap !== undefined) yield { uses: [], gaps: [gap] };
    } else if (passes(source, mayCompute) || mayRead(source, name)) {
      const { reads, gap } = readFile(project, source);
      yield { uses: find(reads), gaps: gap && mayRead(source, name) ? [gap] : [] };
    }
  }
}

/**
 * Adds every computed name that fits, even one without fixed text, at most once for each line. The lookup `template` is
 * skipped, since its reads are found in its file.
 */
function findWithOpenReads(reads: Reads, name: string): readonly Use[] {
  const all = reads.find(name);
  const uses = all.filter(({ how }) => how !== 'computed');
  const open: readonly Pick<Use, 'span'>[] = [
    ...all.filter(({ how }) => how === 'computed'),
    ...reads
      .listOpen()
      .filter(({ pattern, through }) => through !== 'file' && fitsPattern(pattern, name)),
  ];
  if (open.length === 0) return uses;
  const lineOf = ({ span }: Pick<Use, 'span'>): number => lineNumberOf(span);
  const listed = new Set(uses.map(lineOf));
  const added = lastOfEach(open, lineOf).filter((read) => !listed.has(lineOf(read)));
  return [...uses, ...added.map(({ span }): Use => ({ how: 'computed', span }))];
}

/** A file that is not valid YAML is scanned as a template, which misses its conditions. */
function readFile(project: Project, source: Source): { reads: Reads; gap?: Gap | undefined } {
  const { files } = project;
  const { path } = source;
  if (path.endsWith('.py')) return { reads: readsInPython(source) };
  if (isTemplateFile(project, path) || !/\.ya?ml/.test(path))
    return { reads: readsInTemplate(source) };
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
