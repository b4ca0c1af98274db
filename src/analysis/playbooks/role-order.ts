/**
 * Lists the sources of variables that roles bring, in the order in which Ansible applies them. It opens no variables
 * file. A *use* of a role is one place that names it: an *entry* in `roles` or `dependencies`, or a *call*, which is an
 * `import_role` or `include_role` task.
 *
 *     roles:
 *       - role: app         # brings app/defaults/ and app/vars/
 *         port: 80          # a parameter
 *         vars: {tls: true} # the `vars` of the entry
 *
 * A role *exposes* its `defaults/` and `vars/` to the whole play (`listExposed`). Its own tasks also see its
 * parameters, and the sources of the roles that lead to it (`listInside`).
 *
 * Where the versions of Ansible differ, a source gets a `condition`. They differ about:
 * - `{role: app, vars: …}` and `private_role_vars`;
 * - a dependency that a role names twice;
 * - the `import_role` tasks of a role that a play uses twice;
 * - what an imported or included role gets from the roles above the one that calls it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { flagOf, mapsOf, textOf } from './fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { locate } from './locate-files.js';
import { privateRoleVars } from './locations.js';
import type { Play, Project, RoleUse, TaskScope } from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { mapAt, undecidedAt } from './nodes.js';
import type { Gap } from './project-files.js';
import { maxDepth } from './read-playbooks.js';
import { describeEntry, listDependents } from './role-entries.js';
import { findRoleFiles, fileArgument } from './roles.js';
import { keepLast, linksOf, type Links } from './scopes.js';
import type { Value } from './value.js';
import type { PlayVarsKind } from '../../inventory/resolve/layer.js';
import { addIfNew } from '../../base/data/arrays.js';
import { reachableFrom } from '../../base/data/reachable.js';

export interface VarsSource {
  readonly kind: PlayVarsKind;
  readonly role?: string | undefined;
  /** The path of a file, or a map in a playbook. */
  readonly from: string | MapNode;
  /** Set if the source does not certainly apply. It completes the sentence "may apply …". */
  readonly condition?: string | undefined;
  /** Set if `condition` only says that the source applies in these versions of ansible-core. */
  readonly onlyIn?: Versions | undefined;
  /** Set if it never applies in these versions. */
  readonly neverIn?: Versions | undefined;
  /** Set if its values are not known. `from` then has what is written. */
  readonly result?: Value | undefined;
  /** Set if it cannot be read. `from` is then only where it is named. */
  readonly gap?: Gap | undefined;
}

/** ansible-core 2.15 has changed what the `vars` of a role's entry reach and beat. */
export type Versions = 'up to 2.14' | 'from 2.15';

/** Each list starts with the source of the lowest precedence. */
export interface RoleSources {
  readonly defaults: readonly VarsSource[];
  readonly vars: readonly VarsSource[];
}

const byVersion = 'depending on the version of Ansible';

/** What the roles that are loaded with a play expose to all its tasks. */
export function listExposed(project: Project, play: Play): RoleSources {
  const links = linksOf(project, play);
  const { defaults, vars } = joinSources([
    ...links.entries.map((use) => exposeRole(project, play, use)),
    ...listImports(project, play, links).map(({ use, isRepeated }) =>
      exposeRole(project, play, use, isRepeated),
    ),
  ]);
  return { defaults: dropRepeats(defaults), vars: dropRepeats(vars) };
}

/**
 * What one use of a role exposes to its play. For `include_role`, that is nothing unless it is public. `isRepeated` is
 * true for an import in a role that was loaded before, which older versions skip.
 */
export function exposeRole(
  project: Project,
  play: Play,
  use: RoleUse,
  isRepeated = false,
): RoleSources {
  // The setting `private_role_vars` and the argument `public` are each true, false, or undefined if not given.
  const privateSetting = play.folder.config.get(privateRoleVars)?.value;
  const publicArgument = flagOf(nodeAt(use.args, 'public'));
  const isIncluded = use.how === 'include_role';
  if (isIncluded && !(publicArgument ?? privateSetting === false)) return none;
  const { defaults, vars } = sourcesOf(project, play, use);
  // The versions differ about a use that is made private. Older ones also do not take `private_role_vars: false` for
  // `public: true`.
  const versionsDiffer =
    publicArgument === false || privateSetting === true || (isIncluded && !publicArgument);
  const condition = versionsDiffer || isRepeated ? byVersion : undefined;
  return {
    defaults: onCondition(defaults, condition),
    vars: privateSetting === true && publicArgument !== true ? [] : onCondition(vars, condition),
  };
}

interface InsideSources extends RoleSources {
  /** The parameters of the role, and of those above it. */
  readonly params: readonly VarsSource[];
}

/**
 * What the tasks of a role see on top of what is exposed. `parents` are the roles through which the play reaches this
 * use, outermost first. They *hand down* their sources to it.
 */
export function listInside(project: Project, { play, use, parents }: TaskScope): InsideSources {
  if (use === undefined) return { defaults: [], vars: [], params: [] };
  const filesOf = (part: 'defaults' | 'vars', member: RoleUse): readonly VarsSource[] =>
    ownSources(project, play, member, part);
  const chain = [...parents, use];
  const ofDependencies = dependencySources(project, play, use, 0);
  const handDown = handingDown(project, play, chain);
  return {
    defaults: [
      ...ofDependencies.defaults,
      ...handDown((member) => filesOf('defaults', member)),
      ...filesOf('defaults', use),
    ],
    vars: [
      ...handDown((member) => [...entryVars(member), ...filesOf('vars', member)]),
      ...ofDependencies.vars,
      ...entryVars(use),
      ...filesOf('vars', use),
      // From 2.15 on, the `vars` of the entry beat `vars/`, so they are listed a second time.
      ...inVersions(entryVars(use), 'from 2.15'),
      ...chain.filter(isCall).flatMap(entryVars),
    ],
    params: [...handDown(parameters), ...parameters(use)],
  };
}

type ReadSources = (use: RoleUse) => readonly VarsSource[];

/**
 * Returns a function that collects one kind of sources, such as the defaults, from the roles of a chain that hand them
 * down to its last role. If a task calls one of the roles, as in
 *
 *     site -> parent -> caller -> (include_role) app
 *
 * older versions give `app` only the values of `parent` and `caller`. The oldest add those of all other roles in the
 * play that depend on `caller`.
 */
function handingDown(
  project: Project,
  play: Play,
  chain: readonly RoleUse[],
): (read: ReadSources) => readonly VarsSource[] {
  // The chain above is `[site, parent, caller, app]`. Its last call is `app`, and the role before that is the caller.
  const callerIndex = chain.findLastIndex(isCall) - 1;
  const [parent, caller] = [chain[callerIndex - 1], chain[callerIndex]];
  // If no role of the chain calls the next one from a task, all versions hand down everything.
  if (caller === undefined) return (read) => chain.slice(0, -1).flatMap(read);
  const dependents = isCall(caller) ? [] : listDependents(project, play, caller);
  // The other roles that depend on `caller` are split into those that are loaded before `parent`, and those after it.
  // `describeEntry` is equal for entries that name one role with the same parameters and keywords.
  const parentIndex = parent ? dependents.map(describeEntry).indexOf(describeEntry(parent)) : -1;
  const [earlier, later] =
    parentIndex < 0
      ? [dependents, []]
      : [dependents.slice(0, parentIndex), dependents.slice(parentIndex + 1)];
  return (read) => [
    // The roles above `parent`, like `site`.
    ...onCondition(chain.slice(0, Math.max(callerIndex - 1, 0)).flatMap(read), byVersion),
    ...onlyMayInOldest(earlier.flatMap(read)),
    ...(parent ? read(parent) : []),
    ...onlyMayInOldest(later.flatMap(read)),
    // `caller`, and any roles between it and the last one.
    ...chain.slice(callerIndex, -1).flatMap(read),
  ];
}

/** Whether a task imports or includes the role. The role of a service in a typed inventory ranks like an entry. */
function isCall({ how, isOfService }: RoleUse): boolean {
  return !isOfService && (how === 'import_role' || how === 'include_role');
}

export function parameters(use: RoleUse): readonly VarsSource[] {
  return entrySources(use, 'role_params', use.params ? [use.params] : []);
}

interface RoleImport {
  readonly use: RoleUse;
  /** True if the role that has this import was loaded before. Older versions then skip the import. */
  readonly isRepeated: boolean;
}

const asRepeated = /* @__PURE__ */ oncePerObject((use: RoleUse): RoleImport => ({
  use,
  isRepeated: true,
}));

/** Keeps the first occurrence of each import, and its last repetition, which is marked as such. */
function markRepeats(imports: readonly RoleImport[]): readonly RoleImport[] {
  const seen = new Set<RoleUse>();
  return keepLast(
    imports.map((imported) => (addIfNew(seen, imported.use) ? imported : asRepeated(imported.use))),
  );
}

const importsByLinks = new WeakMap<Links, readonly RoleImport[]>();

/**
 * The roles that Ansible imports when it loads a play, a role or a file. Each comes after those that it imports. `links`
 * has what that play, role or file names itself: its `entries` of roles, and the `calls` of roles in its tasks.
 */
export function listImports(
  project: Project,
  play: Play,
  links: Links,
  depth = 0,
): readonly RoleImport[] {
  if (depth > maxDepth) return [];
  const listBelow = (use: RoleUse): readonly RoleImport[] =>
    listImports(project, play, linksOf(project, play, use), depth + 1);
  return memo(importsByLinks, links, () => {
    // Roles may import each other in a circle, which ends at this empty result.
    importsByLinks.set(links, []);
    return markRepeats([
      ...links.entries.flatMap(listBelow),
      ...links.calls.flatMap(({ use, isStatic }) =>
        isStatic ? [...listBelow(use), { use, isRepeated: false }] : [],
      ),
    ]);
  });
}

const none: RoleSources = { defaults: [], vars: [] };
const sourcesByUse = new WeakMap<RoleUse, RoleSources>();

/** The sources of a role with those of its dependencies, as the whole play gets them. */
function sourcesOf(project: Project, play: Play, use: RoleUse, depth = 0): RoleSources {
  if (depth > maxDepth) return none;
  return memo(sourcesByUse, use, () => {
    // Roles may depend on each other in a circle, which ends at this empty result.
    sourcesByUse.set(use, none);
    const { defaults, vars } = dependencySources(project, play, use, depth);
    return {
      defaults: dropRepeats([...defaults, ...ownSources(project, play, use, 'defaults')]),
      vars: dropRepeats([
        ...vars,
        ...inVersions(exposedVars(use), 'up to 2.14'),
        ...ownSources(project, play, use, 'vars'),
      ]),
    };
  });
}

/** Newer versions apply the `vars` of a dependency only the first time that it is named. */
function dependencySources(project: Project, play: Play, use: RoleUse, depth: number): RoleSources {
  const applied = new Set<string>();
  const dependenciesOf = (user: RoleUse): readonly RoleUse[] =>
    linksOf(project, play, user).entries;
  return joinSources(
    dependenciesOf(use).map((dependency) => {
      const { defaults, vars } = sourcesOf(project, play, dependency, depth + 1);
      const isRepeated = applied.has(dependency.role.path);
      for (const { role } of reachableFrom([dependency], dependenciesOf)) applied.add(role.path);
      return { defaults, vars: isRepeated ? onCondition(vars, byVersion) : vars };
    }),
  );
}

function joinSources(parts: readonly RoleSources[]): RoleSources {
  return {
    defaults: parts.flatMap(({ defaults }) => defaults),
    vars: parts.flatMap(({ vars }) => vars),
  };
}

/** The files in `defaults/` or `vars/` that a use of a role loads. */
function ownSources(
  project: Project,
  { folder }: Play,
  { role, args }: RoleUse,
  part: 'defaults' | 'vars',
): readonly VarsSource[] {
  const kind = part === 'defaults' ? 'role_defaults' : 'role_vars';
  const name = fileArgument(args, part) ?? '';
  const toSource = (from: string): VarsSource => ({ kind, role: role.name, from });
  if (!isTemplated(name)) return findRoleFiles(project.files, role, part, args).map(toSource);
  const { paths } = locate(
    { project, folder, role, file: `${role.path}/${part}/main` },
    part,
    name,
  );
  return paths.map((path) => ({ ...toSource(path), condition: `if \`${part}_from\` names it` }));
}

function entryVars(use: RoleUse): readonly VarsSource[] {
  return entrySources(use, 'role_entry_vars', use.vars);
}

/**
 * The `vars` that older versions expose for a use. For a task that calls a role, these are its own `vars`, without those
 * of its blocks, and its `loop_var`, which keeps the last item. That item counts as unknown.
 */
function exposedVars(use: RoleUse): readonly VarsSource[] {
  if (!isCall(use)) return entryVars(use);
  const loopVar = nodeAt(use.node, 'loop_control', 'loop_var');
  const item = loopVar ? [mapAt(loopVar, [[textOf(loopVar) ?? '', undecidedAt(loopVar)]])] : [];
  return entrySources(use, 'role_entry_vars', [...mapsOf(nodeAt(use.node, 'vars')), ...item]);
}

function entrySources(
  { role }: RoleUse,
  kind: PlayVarsKind,
  maps: readonly MapNode[],
): readonly VarsSource[] {
  return maps.map((from) => ({ kind, role: role.name, from }));
}

/** Marks sources as uncertain. One that has a condition already keeps it. */
export function onCondition(
  sources: readonly VarsSource[],
  condition: string | undefined,
): readonly VarsSource[] {
  if (condition === undefined) return sources;
  return sources.map((source) => ({
    ...source,
    condition: source.condition ?? condition,
    onlyIn: undefined,
  }));
}

/** Marks sources that apply in these versions, and never in the others. */
function inVersions(sources: readonly VarsSource[], onlyIn: Versions): readonly VarsSource[] {
  const neverIn = onlyIn === 'from 2.15' ? 'up to 2.14' : 'from 2.15';
  return sources.map((source) => ({ ...source, condition: byVersion, onlyIn, neverIn }));
}

/** Marks sources that may apply up to ansible-core 2.14, and never do later. */
function onlyMayInOldest(sources: readonly VarsSource[]): readonly VarsSource[] {
  return onCondition(sources, byVersion).map((source) => ({ ...source, neverIn: 'from 2.15' }));
}

/** For sources that newer versions apply, and the oldest may skip. */
export function maySkipInOldest(sources: readonly VarsSource[]): readonly VarsSource[] {
  return sources.map((source) => ({
    ...source,
    condition: source.condition ?? byVersion,
    onlyIn: source.condition === undefined ? 'from 2.15' : undefined,
  }));
}

/**
 * Drops each source that is applied again later. A later occurrence with a condition does not replace a certain one.
 * With `?` for a condition, `a? a b a? a?` becomes `a b a?`.
 */
export function dropRepeats(sources: readonly VarsSource[]): readonly VarsSource[] {
  return dropRepeatsOf(sources, ({ from }) => from);
}

/** Like `dropRepeats`, where `originOf` says which sources are the same. */
export function dropRepeatsOf<T extends Pick<VarsSource, 'condition'>>(
  sources: readonly T[],
  originOf: (source: T) => unknown,
): readonly T[] {
  // The list is read from its end, so these sets have the origins that are applied later.
  const certainlyLater = new Set<unknown>();
  const possiblyLater = new Set<unknown>();
  const kept: T[] = [];
  for (const source of sources.toReversed()) {
    const origin = originOf(source);
    if (certainlyLater.has(origin)) continue;
    if (source.condition === undefined) certainlyLater.add(origin);
    else if (!addIfNew(possiblyLater, origin)) continue;
    kept.push(source);
  }
  return kept.reverse();
}
