/**
 * The variables that a play adds to those of the inventory, in Ansible's order: role defaults below
 * them; play `vars`, `vars_files`, role variables and parameters above them.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { startOf } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { itemsOf, mapsOf } from '../playbooks/fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { noteWrongKind, type Gap, type ProjectFiles } from '../playbooks/project-files.js';
import {
  dropRepeats,
  listExposed,
  listInside,
  type RoleSources,
  type VarsSource,
} from '../playbooks/role-order.js';
import { mentions } from '../playbooks/word-search.js';
import { mergesMaps } from '../vars-files/play-settings.js';
import { resolveVarsFiles, type PlayHost } from './vars-file-names.js';

export interface PlayVars extends Omit<VarsSource, 'from'> {
  /** Empty if there is a gap. */
  readonly vars: MapNode;
  /** Set for a file that cannot be read, and may therefore set any variable. */
  readonly gap?: Gap | undefined;
}

/** Each list has its lowest source first. */
export interface ScopeVars {
  readonly below: readonly PlayVars[];
  readonly above: readonly PlayVars[];
}

const exposedByPlay = new WeakMap<Play, RoleSources>();
const insideByScope = new WeakMap<TaskScope, RoleSources>();

/**
 * Returns a function that lists the variables of a scope. With `names`, it lists and parses only the
 * files that can set one of them. Equal sources are the same object.
 */
export function playVarsReader(
  project: Project,
  names?: readonly string[],
): (scope: TaskScope, host: PlayHost) => ScopeVars {
  const load = sourceLoader(project.files, names);
  const plays = new Map<Play, { exposed: RoleSources; own: readonly VarsSource[] } & ScopeVars>();
  return (scope, host) => {
    const { play } = scope;
    const { exposed, own, below, above } = memo(plays, play, () => {
      const sources = memo(exposedByPlay, play, () => listExposed(project, play));
      return {
        exposed: sources,
        own: mergesMaps(project.files.all.config()) ? replacingSources(play) : ownSources(play),
        below: load(sources.defaults),
        above: load(sources.vars),
      };
    });
    const varsFiles = resolveVarsFiles(project, play, host, (name, earlier) => {
      const find = (sources: readonly VarsSource[]): Node | 'uncertain' | undefined =>
        findValue(sourceLoader(project.files, [name])(sources), name);
      return find([...own, ...earlier]) ?? host.lookUp(name) ?? find(exposed.defaults);
    });
    const inside = memo(insideByScope, scope, () => listInside(project, scope));
    const unread = varsFiles.gaps.map((gap) => unreadVars({ kind: 'vars_files' }, gap));
    return {
      below: addSources(below, load(dropRepeats(inside.defaults))),
      above: addSources(
        [...load(own), ...load(dropRepeats(varsFiles.sources)), ...unread, ...above],
        load(dropRepeats(inside.vars)),
      ),
    };
  };
}

function addSources(lower: readonly PlayVars[], higher: readonly PlayVars[]): readonly PlayVars[] {
  if (higher.length === 0) return lower;
  const certain = new Set(
    higher.filter(({ condition }) => condition === undefined).map(({ vars }) => vars),
  );
  return [...lower.filter(({ vars }) => !certain.has(vars)), ...higher];
}

function ownSources({ node, importVars }: Play): readonly VarsSource[] {
  return [
    ...mapsOf(nodeAt(node, 'vars')).map((from) => ({ kind: 'play_vars' as const, from })),
    ...importVars.map((from) => ({ kind: 'import_vars' as const, from })),
  ];
}

/** The `vars` of an import replace those below them even where Ansible merges maps, so the replaced are left out. */
const replacingSources = oncePerObject((play: Play): readonly VarsSource[] => {
  const { importVars } = play;
  return ownSources(play).map((source) => {
    const { from } = source;
    if (typeof from === 'string') return source;
    const higher = importVars.slice(importVars.indexOf(from) + 1);
    const entries = from.entries.filter(
      ({ key }) => !higher.some((vars) => findEntry(vars, key)?.value.kind === 'map'),
    );
    return entries.length === from.entries.length
      ? source
      : { ...source, from: { ...from, entries } };
  });
});

function findValue(sources: readonly PlayVars[], name: string): Node | 'uncertain' | undefined {
  const top = sources.findLast(({ vars }) => findEntry(vars, name) !== undefined);
  return top?.condition === undefined ? top && findEntry(top.vars, name)?.value : 'uncertain';
}

function sourceLoader(
  files: ProjectFiles,
  names: readonly string[] | undefined,
): (sources: readonly VarsSource[]) => readonly PlayVars[] {
  const test = mentions(names);
  const loaded = new Map<VarsSource['from'], Map<string, readonly PlayVars[]>>();
  const load = ({ from, ...source }: VarsSource): readonly PlayVars[] => {
    const { root, gap } = typeof from === 'string' ? files.parseIf(from, test) : { root: from };
    if (gap !== undefined) return [unreadVars(source, gap)];
    if (root !== undefined && itemsOf(root).some(({ kind }) => kind !== 'map'))
      return [unreadVars(source, noteWrongKind(files, root, 'a map of variables'))];
    return mapsOf(root)
      .filter((vars) => names?.some((name) => findEntry(vars, name)) ?? vars.entries.length > 0)
      .map((vars) => ({ ...source, vars }));
  };
  return (sources) =>
    sources.flatMap((source) =>
      memo(
        memo(loaded, source.from, () => new Map<string, readonly PlayVars[]>()),
        [source.kind, source.role, source.condition].join('\n'),
        () => load(source),
      ),
    );
}

const emptyMaps = new WeakMap<Gap, MapNode>();

function unreadVars(source: Omit<VarsSource, 'from'>, gap: Gap): PlayVars {
  const vars = memo(emptyMaps, gap, () => ({
    kind: 'map' as const,
    entries: [],
    ...startOf({ path: gap.span.source.path, name: gap.name, text: '' }),
  }));
  return { ...source, vars, gap };
}
