/**
 * The variables that a play adds to those of the inventory, in Ansible's order: role defaults below
 * them; above them play `vars`, `vars_files`, role variables, the `vars` of tasks, what tasks have set,
 * and parameters.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { startOf } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { itemsOf, mapsOf } from '../playbooks/fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { noteWrongKind, type Gap, type ProjectFiles } from '../playbooks/project-files.js';
import {
  dropRepeats,
  dropRepeatsOf,
  listExposed,
  listInside,
  type InsideSources,
  type RoleSources,
  type VarsSource,
} from '../playbooks/role-order.js';
import { mentions } from '../playbooks/word-search.js';
import { mergesMaps } from '../vars-files/play-settings.js';
import { createResolver, undecided, type NameScope } from '../playbooks/resolve-name.js';
import { listUnknownExposure, type ExposureLister } from './exposed-roles.js';
import { findMagic, isPrompted, type PlayHost } from './play-host.js';
import { isBefore } from './run.js';
import type { TaskSources } from './task-vars.js';
import { resolveVarsFiles } from './vars-file-names.js';

export interface PlayVars extends Omit<VarsSource, 'from'> {
  /** Empty if there is a gap. */
  readonly vars: MapNode;
}

/** Each list has its lowest source first. */
export interface ScopeVars {
  readonly below: readonly PlayVars[];
  readonly above: readonly PlayVars[];
}

/** What tasks add for one step. Each list has its lowest source first. */
export interface StepSources extends TaskSources {
  /** Those of `add_host`, directly above the inventory. */
  readonly added: readonly VarsSource[];
  /** Those of `include_vars`, `set_fact` and `register`. */
  readonly lasting: readonly VarsSource[];
  readonly listExposures: ExposureLister;
}

const exposedByPlay = new WeakMap<Play, RoleSources>();
const insideByUse = oncePerObject(
  (_parents: TaskScope['parents']) => new Map<unknown, InsideSources>(),
);
const resolvers = oncePerObject((_files: ProjectFiles) => createResolver());

/**
 * Returns a function that lists the variables of a scope. With `names`, it lists and parses only the
 * files that can set one of them. Equal sources are the same object.
 */
export function playVarsReader(
  project: Project,
  names?: readonly string[],
): (scope: TaskScope, host: PlayHost, step?: StepSources) => ScopeVars {
  const load = sourceLoader(project.files, names);
  const merges = mergesMaps(project.files.all.config());
  const plays = new Map<Play, ScopeVars>();
  // Among themselves, the values of tasks replace each other even where Ansible merges maps.
  const loadReplacing = (sources: readonly VarsSource[]): readonly PlayVars[] =>
    merges ? dropReplaced(load(sources)) : load(sources);
  return (scope, host, step) => {
    const { play, use, parents } = scope;
    const exposed = memo(plays, play, () => {
      const { defaults, vars } = memo(exposedByPlay, play, () => listExposed(project, play));
      return { below: load(defaults), above: load(vars) };
    });
    const listExposures = step?.listExposures ?? listUnknownExposure;
    const inside = memo(insideByUse(parents), use, () => listInside(project, scope));
    const { added = [], vars = [], lasting = [], params = inside.given } = step ?? {};
    const isFact = ({ kind }: VarsSource): boolean => kind !== 'include_vars';
    const loaded = lasting.filter((source) => !isFact(source));
    const inRoles = [
      ...load(dropRepeats(inside.vars)),
      ...loadReplacing(dropRepeats(vars)),
      ...[...groupedBy(loaded, (source) => source.batch ?? source).values()].flatMap(loadReplacing),
      ...loadReplacing(lasting.filter(isFact)),
      ...load(dropRepeats(inside.params)),
      ...loadReplacing(dropRepeats(params)),
    ];
    return {
      below: addSources(
        orderExposed(exposed.below, listExposures),
        load(dropRepeats(inside.defaults)),
      ),
      above: addSources(
        [
          ...load(added),
          ...loadReplacing(ownSources(play)),
          ...load(listVarsFiles(project, play, host)),
          ...orderExposed(exposed.above, listExposures),
        ],
        dropEarlier(inRoles),
      ),
    };
  };
}

/** The roles that are added while the play runs follow the others, in the order of the run. */
function orderExposed(
  all: readonly PlayVars[],
  listExposures: ExposureLister,
): readonly PlayVars[] {
  if (all.every(({ after }) => after === undefined)) return all;
  const added = all
    .flatMap((vars) =>
      (vars.after ? listExposures(vars.after) : []).map(({ position, isCertain }) => ({
        position,
        vars: isCertain && vars.isCertainAfter === true ? asCertain(vars) : vars,
      })),
    )
    .sort(
      (a, b) => Number(isBefore(b.position, a.position)) - Number(isBefore(a.position, b.position)),
    );
  const loaded = all.filter(({ after }) => after === undefined);
  return dropRepeatsOf([...loaded, ...added.map(({ vars }) => vars)], ({ vars }) => vars);
}

const asCertain = oncePerObject((vars: PlayVars): PlayVars => ({ ...vars, condition: undefined }));

function listVarsFiles(project: Project, play: Play, host: PlayHost): readonly VarsSource[] {
  const { files } = project;
  const scopeAfter = (earlier: readonly VarsSource[]): NameScope => ({
    getMagic: (name) => findMagic(project, { play, use: undefined }, host, name),
    get(name) {
      const find = (sources: readonly VarsSource[]): Node | undefined =>
        findValue(sourceLoader(files, [name])(sources), name);
      const { defaults } = memo(exposedByPlay, play, () => listExposed(project, play));
      if (isPrompted(play, name)) return undecided;
      return find([...ownSources(play), ...earlier]) ?? host.lookUp(name) ?? find(defaults);
    },
  });
  const resolve = (): readonly VarsSource[] => {
    const sources = resolveVarsFiles(project, play, resolvers(files), scopeAfter);
    return [...dropRepeats(sources.filter(({ gap }) => !gap)), ...sources.filter(({ gap }) => gap)];
  };
  return host.varsFiles ? memo(host.varsFiles, play, resolve) : resolve();
}

/** A map that is applied again later keeps only that place, unless that only may happen. */
function dropEarlier(all: readonly PlayVars[]): readonly PlayVars[] {
  const last = new Map(
    all.flatMap(({ vars, condition }, index) =>
      condition === undefined ? [[vars, index] as const] : [],
    ),
  );
  return all.filter(({ vars }, index) => (last.get(vars) ?? index) <= index);
}

const reduced = oncePerObject((_vars: PlayVars) => new Map<string, PlayVars>());

/** Leaves out the maps that a later source replaces. */
function dropReplaced(all: readonly PlayVars[]): readonly PlayVars[] {
  const later = new Set<string>();
  return all
    .toReversed()
    .map((own) => {
      const { vars, condition } = own;
      const entries = vars.entries.filter(({ key }) => !later.has(key));
      for (const { key, value } of condition === undefined ? entries : [])
        if (value.kind === 'map') later.add(key);
      return entries.length === vars.entries.length
        ? own
        : memo(reduced(own), entries.map(({ key }) => key).join('\n'), () => ({
            ...own,
            vars: { ...vars, entries },
          }));
    })
    .reverse();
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

function findValue(sources: readonly PlayVars[], name: string): Node | undefined {
  const top = sources.findLast(({ vars }) => findEntry(vars, name) !== undefined);
  return top?.condition === undefined ? top && findEntry(top.vars, name)?.value : undecided;
}

function sourceLoader(
  files: ProjectFiles,
  names: readonly string[] | undefined,
): (sources: readonly VarsSource[]) => readonly PlayVars[] {
  const test = mentions(names);
  const loaded = new Map<unknown, Map<string, readonly PlayVars[]>>();
  const load = ({ from, ...source }: VarsSource): readonly PlayVars[] => {
    if (source.gap !== undefined) return [unreadVars(source, source.gap)];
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
        memo(loaded, source.gap ?? source.from, () => new Map<string, readonly PlayVars[]>()),
        keyOfSource(source),
        () => load(source),
      ),
    );
}

/** Plays share the sources of a role, but each has its own task after which they apply. */
function keyOfSource({ kind, role, condition = '\n', after }: VarsSource): string {
  return [kind, role, condition, after?.node.source.path, after?.node.start].join('\n');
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
