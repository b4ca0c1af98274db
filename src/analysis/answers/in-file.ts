/**
 * For the editor: finds for which hosts, and where in which plays, a position in a file is evaluated. With the cursor
 * on `{{ port }}` in a template of the role `web`, these are the tasks that render it, each with the hosts that run it.
 * A file of the inventory counts for the hosts that get its variables.
 *
 * The main function is `findPlaces`. It gives *steps*: a step is a task, or the start of a play or role, at one place
 * of a run.
 */
import { dirname, sep } from 'node:path';
import type { Definition } from '../search/definitions.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { Keys } from './origins.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Play, Project } from '../playbooks/model.js';
import { type Plays, appliesTo } from '../traces/open-plays.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { Source, Span } from '../../base/source/source.js';
import { endOf, getsTo, startOf, type Step, type PlayRun } from '../traces/steps.js';
import { findDirectUse, type FileUse } from '../file-users/loaded-places.js';
import { isPlay, openFileUses } from '../file-users/file-users.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { listCreated } from '../playbooks/run-time.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { findReaders } from '../traces/find-readers.js';
import { classifyPath, liesIn, findVarsParent } from '../../ansible/files/path-kind.js';
import { type Subject, openPlaysOf } from '../traces/named-plays.js';
import { listScopes } from '../playbooks/scope-files.js';
import { roleParts } from '../playbooks/locations.js';

/** A place in a file, or with only a `source` the whole file. */
export interface FilePosition {
  readonly source: Source;
  readonly offset?: number;
  /** Set if a variable is read or set there. */
  readonly variable?: WrittenVariable;
}

export interface WrittenVariable {
  /** The name in Ansible, and the keys up to the word at the position. */
  readonly keys: Keys;
  /** Where the name itself starts. */
  readonly start: number;
  /** Set if the variable is set here. */
  readonly definition?: Definition;
  /** Set if it is read from `hostvars`, which lacks the variables of plays: the host, or true if that is computed. */
  readonly hostvars?: string | true | undefined;
}

/**
 * `cut short` if steps were left out. `none` if no play is known to run the file: the hosts then have only their
 * inventory.
 */
export type Completeness = 'whole' | 'cut short' | 'none';

interface Places {
  readonly plays: Plays;
  /** The hosts in question, with the values of their `group_vars` and `host_vars`. */
  readonly shown: ResolvedInventory;
  /** The hosts that count at each step. The key `undefined` stands for the inventory without a play. */
  readonly hostsByStep: ReadonlyMap<Step | undefined, readonly ResolvedHost[]>;
  readonly reach: Completeness;
}

type StepLister = (run: PlayRun, host: string) => readonly Step[];

/** More steps are left out, since the variables of the hosts must be computed for each. */
const maxSteps = 200;

const foldersOfRole = [...roleParts, 'templates'] as const;

/**
 * The steps and hosts for a position:
 * - where a variable is read, the steps that read it there;
 * - where a variable is set, all steps that read it;
 * - without such steps or without a variable, the starts of the roles or plays that use the file.
 */
export function findPlaces(
  subject: Subject,
  { source, variable, offset = variable?.start }: FilePosition,
): Places {
  const { inventory, shown: resolved } = subject;
  const plays = openPlaysOf(subject);
  const playbookDir = findPlaybookDir(plays.project, source) ?? subject.play.playbookDir;
  // Adds the variables files beside the playbook. `keep` caches the result.
  const shown = inventory.files.keep(
    inventory,
    `shown ${playbookDir ?? ''}`,
    () => viewAsPlay(inventory, resolved, { playbookDir }).value,
  );
  const places: Collected = {
    plays,
    shown,
    hostsByStep: new Map(),
    reach: 'whole',
  };
  // `hostvars` lacks the variables of plays, so the hosts that it can mean count without a step.
  if (variable?.hostvars !== undefined) {
    const { hostvars } = variable;
    const named = shown.hosts.filter(({ host }) => hostvars === true || hostvars === host.name);
    if (named.length > 0) places.hostsByStep.set(undefined, named);
    return places;
  }
  if (isOfInventory(inventory, source, variable)) addInventoryPlaces(places, source, variable);
  if (places.hostsByStep.size === 0) addPlayPlaces(places, source, variable, offset);
  return places;
}

/** The result while it is being collected. */
interface Collected extends Places {
  readonly hostsByStep: Map<Step | undefined, ResolvedHost[]>;
  reach: Completeness;
}

/** Adds the steps that `listSteps` gives for each of the hosts in each of the plays. */
function addSteps(
  places: Collected,
  askedPlays: readonly Play[],
  listSteps: StepLister,
  hosts = places.shown.hosts,
): void {
  const { plays, hostsByStep } = places;
  // A play is `planned` once for each place that it has in a playbook.
  for (const planned of askedPlays.flatMap((play) => plays.listPlanned(play)))
    for (const host of hosts.filter((listed) => appliesTo(planned, listed.host.name) !== 'no'))
      for (const step of listSteps(planned.run(), host.host.name))
        if (hostsByStep.size < maxSteps || hostsByStep.has(step))
          memo(hostsByStep, step, () => []).push(host);
        else places.reach = 'cut short';
}

function isOfInventory(
  inventory: OpenInventory,
  source: Source,
  variable?: WrittenVariable,
): boolean {
  return (
    findVarsParent(inventory, source.path) !== undefined ||
    inventory.sourceFiles.some(({ path }) => path === source.path) ||
    (variable?.definition?.kind === 'file' && isLinkedAsVars(inventory, source))
  );
}

/**
 * For a file of the inventory: adds the hosts that get its variables, and the steps at which they read the variable.
 */
function addInventoryPlaces(
  places: Collected,
  source: Source,
  variable: WrittenVariable | undefined,
): void {
  const { project } = places.plays;
  const receivers = listReceivingHosts(places.shown, source, variable, project);
  if (receivers.length > 0) places.hostsByStep.set(undefined, [...receivers]);
  // The file may be that of a group without hosts. Any host may join it if the project has `group_by` or `add_host`.
  const mayJoin = receivers.length === 0 && listCreated(project).length > 0;
  if (variable && (variable.definition || mayJoin))
    addSteps(
      places,
      project.plays,
      readerLister(source, variable),
      mayJoin ? places.shown.hosts : receivers,
    );
}

/** For a file that plays use. It tries three things, and ends at the first that gives a place. */
function addPlayPlaces(
  places: Collected,
  source: Source,
  variable: WrittenVariable | undefined,
  offset: number | undefined,
): void {
  const { plays, shown, hostsByStep } = places;
  const { project } = plays;
  const use = findUse(project, source.path);
  const users = listPlaysAt(use, source, offset);
  const definitionKind = variable?.definition?.kind;
  // 1. The steps that read the variable. What a task has set stays with the host, so any play may read it.
  const outlivesPlay = /^(?:set_fact|register|add_host|include_vars)$/.test(definitionKind ?? '');
  if (variable)
    addSteps(places, outlivesPlay ? project.plays : users, readerLister(source, variable));
  if (hostsByStep.size > 0) return;

  // 2. The starts of the roles or plays. What a task sets or loads is there only after it, so the end of the play then
  // counts too. In the `vars/` of a role, any file but `main` is taken to be loaded by a task.
  const listStarts = startLister(use);
  const file = classifyPath(project, source.path);
  const isSetByTask =
    outlivesPlay ||
    (definitionKind !== undefined && file.kind === 'vars' && !/^main\b/.test(file.inner));
  addSteps(places, users, (run, host) => [
    ...listStarts(run, host),
    ...(isSetByTask ? [endOf(run)] : []),
  ]);
  if (hostsByStep.size > 0) return;

  // 3. The hosts with only their inventory, except for a definition, a playbook, `group_vars` and `host_vars`.
  if (definitionKind !== undefined || use?.kind === 'playbook') return;
  if (findVarsParent(project, source.path) !== undefined) return;
  // No play gets to the file, perhaps because the settings that find its role are not in the project. The hosts of the
  // plays that use it count, or all hosts if there are none.
  const mayUseFile = ({ host }: ResolvedHost): boolean =>
    users.length === 0 || users.some((play) => plays.appliesTo(play, host.name) !== 'no');
  hostsByStep.set(undefined, shown.hosts.filter(mayUseFile));
  places.reach = 'none';
}

/** Which plays use a file, and how. A template outside a role is found only through the tasks that name it. */
export function findUse(project: Project, path: string): FileUse | undefined {
  const target = project.files.realPath(path);
  // The usual case is a file in a role that some play uses, which needs no walk of the project.
  const inRoles = listScopes(project).filter(
    ({ use }) => use !== undefined && target.startsWith(use.role.path + sep),
  );
  // If roles are nested, the innermost has the file.
  const [role] = inRoles.map(({ use }) => use?.role.path ?? '').sort((a, b) => b.length - a.length);
  if (role !== undefined && liesIn({ files: project.files, root: role }, target, ...foldersOfRole))
    return { users: [...new Set(inRoles.map(({ play }) => play))], kind: 'content', role };
  const search = (): ReturnType<typeof openFileUses> => openFileUses(project, []);
  return (
    findDirectUse(project, target) ?? project.files.all.keep(project, 'file uses', search)(target)
  );
}

/** Whether a link in `group_vars` or `host_vars` leads to the file. */
function isLinkedAsVars(inventory: OpenInventory, { path }: Source): boolean {
  const { system } = inventory.files;
  const target = system.realPath(path);
  return [...inventory.varsFiles.keys()].some((link) => system.realPath(link) === target);
}

/**
 * The plays that use a file. In a playbook, only the play at the offset counts, or those that the entry there imports
 * with `vars`.
 */
export function listPlaysAt(
  use: FileUse | undefined,
  source: Source,
  offset: number | undefined,
): readonly Play[] {
  const plays = use?.users.filter(isPlay) ?? [];
  if (use?.kind !== 'playbook' || offset === undefined) return plays;
  // What is being typed at the end of a play is not yet part of its node, so a play reaches up to the next `- `.
  const isAround = (span: Span): boolean =>
    span.source.text === source.text &&
    span.start <= offset &&
    !/\n {0,2}- /.test(source.text.slice(span.end - 1, offset));
  return plays.filter(({ node, importVars }) => [node, ...importVars].some(isAround));
}

/** The variables folders beside a playbook count only for its plays. */
function findPlaybookDir(project: Project, { path }: Source): string | undefined {
  const parent = findVarsParent(project, path) ?? dirname(path);
  return project.plays.some(({ folder }) => folder.path === parent) ? parent : undefined;
}

/** The hosts that get the map of variables which has the cursor. */
function listReceivingHosts(
  shown: ResolvedInventory,
  source: Source,
  variable: WrittenVariable | undefined,
  project: Project,
): readonly ResolvedHost[] {
  const { realPath } = project.files;
  const target = realPath(source.path);
  const hasCursorByMap = new Map<object, boolean>();
  const isInFile = (span: Span): boolean => realPath(span.source.path) === target;
  const hasCursor = ({ value }: Entry): boolean =>
    isInFile(value) &&
    (variable === undefined ||
      isInDefinition(variable, value) ||
      (value.start <= variable.start && variable.start <= value.end));
  // A file in `group_vars` or `host_vars` is one map. In a source of the inventory, the cursor picks the map.
  const isVarsFile = findVarsParent(project, source.path) !== undefined;
  return shown.hosts.filter((host) =>
    layersOf(host, shown.inventory).some(({ vars }) =>
      memo(hasCursorByMap, vars, () =>
        isVarsFile ? isInFile(vars) : vars.entries.some(hasCursor),
      ),
    ),
  );
}

/** Lists the steps that read the variable at the position, or anywhere if it is set there. */
function readerLister(
  source: Source,
  { keys: [name], start, definition }: WrittenVariable,
): StepLister {
  const counts = (span: Span): boolean =>
    definition !== undefined || (span.start <= start && start < span.end);
  return (run, host) =>
    findReaders(run, host, name, definition ? undefined : source)
      .filter(({ spans }) => spans.some(counts))
      .map(({ step }) => step);
}

/** Lists the starts of the role that has the file, or else the start of the play. */
function startLister(use: FileUse | undefined): StepLister {
  if (use?.role === undefined) return (run, host) => [startOf(run, host)];
  const listAll = oncePerObject(({ steps }: PlayRun) =>
    steps.filter((step) => step.kind === 'role' && step.use?.role.path === use.role),
  );
  return (run, host) => listAll(run).filter((step) => getsTo(step, host) !== 'no');
}

/**
 * Whether a span starts within the definition of a variable, in the same file. In an INI file, the span of a definition
 * ends with the name, so a value that follows after `=` counts too.
 */
export function isInDefinition(
  { start: nameStart, definition }: Pick<WrittenVariable, 'start' | 'definition'>,
  { source, start }: Span,
): boolean {
  if (definition === undefined || start < Math.min(nameStart, definition.span.start)) return false;
  return (
    start <= definition.span.end || /^\s*=\s*$/.test(source.text.slice(definition.span.end, start))
  );
}
