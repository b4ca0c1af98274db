/** Finds where any play or role of a project visibly sets a variable, for whichever hosts. */
import type { Span } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Project } from './model.js';
import { playVarsReader } from './play-vars.js';
import { findSetters, findTaskVars } from './run-time.js';
import { contentsOf } from './scopes.js';

/** Its name stays a template, so that a file which is named after the host has candidates. */
const anyHost = {
  name: '{{ inventory_hostname }}',
  groups: [],
  lookUp: () => undefined,
};

/** Role defaults count only `withDefaults`. Files that cannot be read are among the gaps of the project. */
export function findPlaySetters(
  project: Project,
  name: string,
  plays = project.plays,
  withDefaults = true,
): readonly Span[] {
  const readVars = playVarsReader(project, [name]);
  const spans = plays.flatMap((play) => {
    const { scopes } = contentsOf(project, play);
    const maps = scopes.flatMap((scope) => {
      const { below, above } = readVars(scope, anyHost);
      return [...(withDefaults ? below : []), ...above].map(({ vars }) => vars);
    });
    const setters = [
      ...findSetters(project, play, name),
      ...scopes.flatMap((scope) => findTaskVars(project, scope, name)),
    ];
    return [
      ...maps.flatMap((vars) => findEntry(vars, name)?.value ?? []),
      ...setters.flatMap(({ span, gap }) => (gap === undefined ? span : [])),
    ];
  });
  return [...new Set(spans)];
}
