/** What a full import does to the text of a project although no value changes: copies, and markers that other tools reject. */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { markerOf } from '../../formats/yaml/node.js';
import type { Plan } from './plan.js';
import type { Sources } from './read-sources.js';

/** A text that the result has several times. */
interface Copies {
  /** The file that has the text, or the first of those that have it. */
  readonly file: string;
  readonly count: number;
}

export interface SideEffects {
  /** The files that several groups or hosts share through links. */
  readonly linkedFiles: readonly Copies[];
  /** The comments, such as a licence, with which several files start. */
  readonly headers: readonly Copies[];
  /** Our own YAML tags in the result, such as `!replace`. */
  readonly markers: readonly string[];
}

/** The fewest files with the same first comment that count as copies. Two are no nuisance yet. */
const minHeaderCopies = 3;

export function findSideEffects(system: System, sources: Sources, plan: Plan): SideEffects {
  return {
    linkedFiles: findLinkedFiles(system, sources),
    headers: findRepeatedHeaders(sources),
    markers: listMarkers(plan),
  };
}

function findLinkedFiles(system: System, { varsFiles }: Sources): readonly Copies[] {
  const byTarget = groupedBy(varsFiles, ({ path }) => system.realPath(path));
  return [...byTarget].flatMap(([target, links]) => {
    const count = new Set(links.map(({ content }) => `${content.kind} ${content.name}`)).size;
    return count > 1 ? { file: displayName(system, target), count } : [];
  });
}

function findRepeatedHeaders({ outline }: Sources): readonly Copies[] {
  const sources = outline.files.map(({ root }) => root.source);
  const byHeader = groupedBy(sources, ({ text }) => readHeader(text));
  return [...byHeader]
    .filter(([header, files]) => header !== '' && files.length >= minHeaderCopies)
    .map(([, files]) => ({ file: files[0].name, count: files.length }));
}

/** The first lines of a file if they are comments, above or below `---`. */
function readHeader(text: string): string {
  return /^(?:---\s*\n)?((?:#.*\r?\n)*)/.exec(text)?.[1] ?? '';
}

function listMarkers({ tags, hosts }: Plan): readonly string[] {
  const values = [...tags, ...hosts].flatMap(({ vars }) => vars.map(({ value }) => value));
  return [...new Set(values.flatMap((value) => markerOf(value) ?? []))];
}
