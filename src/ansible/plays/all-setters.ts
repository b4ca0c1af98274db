/** Finds where some plays or their roles visibly set a variable, for whichever hosts. */
import { once } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Play, Project } from '../playbooks/model.js';
import { playVarsReader, type PlayVars } from './play-vars.js';
import { findSetters, findTaskVars } from '../playbooks/run-time.js';
import { anyHost } from './play-host.js';
import { contentsOf } from '../playbooks/scopes.js';
import type { Gap } from '../playbooks/project-files.js';
import { hasWord } from '../playbooks/word-search.js';

/** For fewer names, it is quicker to parse only the files that have one. The answers are the same. */
const minNames = 10;

export interface PlaySetters {
  readonly spans: readonly Span[];
  /** The files with errors that have the name. What else cannot be read is among the gaps of the project. */
  readonly gaps: readonly Gap[];
}

/** Returns a function that finds the places for a name. Role defaults count only `withDefaults`. */
export function playSetterFinder(
  project: Project,
  plays: readonly Play[],
): (name: string, withDefaults: boolean) => PlaySetters {
  const listMaps = (names?: readonly string[]): readonly (readonly PlayVars[])[] => {
    const readVars = playVarsReader(project, names);
    return plays.map((play) => {
      const all = contentsOf(project, play).scopes.map((scope) => readVars(scope, anyHost));
      return [...new Set(all.flatMap(({ below, above }) => [...below, ...above]))];
    });
  };
  const listAllMaps = once(listMaps);
  let searches = 0;
  return (name, withDefaults) => {
    const maps = ++searches > minNames ? listAllMaps() : listMaps([name]);
    const all = plays.flatMap((play, index): readonly (Span | Gap)[] => [
      ...(maps[index] ?? [])
        .filter(({ kind }) => withDefaults || kind !== 'role_defaults')
        .flatMap(({ vars, gap }) => gap ?? findEntry(vars, name)?.value ?? []),
      ...findSetters(project, play, name).map(({ span, gap }) => gap ?? span),
      ...contentsOf(project, play).scopes.flatMap((scope) => findTaskVars(project, scope, name)),
    ]);
    const distinct = [...new Set(all)];
    return {
      spans: distinct.filter((own) => 'source' in own),
      gaps: distinct
        .filter((own) => 'message' in own)
        .filter((gap) => isBrokenWith(project, gap, name)),
    };
  };
}

/** Whether the gap is a file with errors whose text has the name. Only a question about that name finds it. */
export function isBrokenWith({ files }: Project, { kind, span }: Gap, name: string): boolean {
  return (
    kind === 'invalid' &&
    files.readIf(span.source.path, (text) => hasWord(text, name)) !== undefined
  );
}
