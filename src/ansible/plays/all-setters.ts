/** Finds where some plays or their roles visibly set a variable, for whichever hosts. */
import { once } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Play, Project } from '../playbooks/model.js';
import { playVarsReader, type PlayVars } from './play-vars.js';
import { findSetters, findTaskVars } from '../playbooks/run-time.js';
import { anyHost } from './play-host.js';
import { contentsOf } from '../playbooks/scopes.js';

/** For fewer names, it is quicker to parse only the files that have one. The answers are the same. */
const minNames = 10;

/**
 * Returns a function that finds the places for a name. Role defaults count only `withDefaults`. Files
 * that cannot be read are among the gaps of the project.
 */
export function playSetterFinder(
  project: Project,
  plays: readonly Play[],
): (name: string, withDefaults: boolean) => readonly Span[] {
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
    const spans = plays.flatMap((play, index) => {
      return [
        ...(maps[index] ?? [])
          .filter(({ kind }) => withDefaults || kind !== 'role_defaults')
          .flatMap(({ vars }) => findEntry(vars, name)?.value ?? []),
        ...findSetters(project, play, name).flatMap(({ span, gap }) =>
          gap === undefined ? span : [],
        ),
        ...contentsOf(project, play).scopes.flatMap((scope) => findTaskVars(project, scope, name)),
      ];
    });
    return [...new Set(spans)];
  };
}
