/** Where a file of a project is evaluated: in which steps of its plays, and for which hosts. */
import { dirname, sep } from 'node:path';
import { isPlay, openFileUses } from '../../ansible/analysis/file-users.js';
import { findDirectUse, type FileUse } from '../../ansible/analysis/loaded-places.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import type { Play, Project } from '../../ansible/playbooks/model.js';
import { listCreated } from '../../ansible/playbooks/run-time.js';
import { contentsOf } from '../../ansible/playbooks/scopes.js';
import { findReaders } from '../../ansible/analysis/plays/find-readers.js';
import { appliesTo, openPlays, type Plays } from '../../ansible/analysis/plays/open-plays.js';
import {
  endOf,
  getsTo,
  startOf,
  type PlayRun,
  type Step,
} from '../../ansible/analysis/plays/steps.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { OpenEnvironment } from './open-environment.js';
import { isInDefinition, type VariableAt } from './variable-at.js';

export interface Places {
  readonly plays: Plays;
  /** All hosts with their variables files. */
  readonly shown: ResolvedInventory;
  /** `undefined` stands for the inventory without a play. The hosts are those of `shown`. */
  readonly hostsByStep: ReadonlyMap<Step | undefined, readonly ResolvedHost[]>;
  /** `cut short` if steps were left out, and `none` if no play is known to run the file: the hosts then have only their inventory. */
  readonly reach: 'whole' | 'cut short' | 'none';
}

type StepLister = (run: PlayRun, host: string) => readonly Step[];

/** Each step costs a view of its hosts. */
const maxSteps = 200;

const inVarsFolder = /^(.*)[/\\](?:group|host)_vars[/\\]/;

/** A template outside a role is found only through the tasks that name it. */
export function findUse(project: Project, path: string): FileUse | undefined {
  const target = project.files.system.realPath(path);
  // This is the usual case, and needs no walk of the project.
  const inRoles = project.plays
    .flatMap((play) => contentsOf(project, play).scopes)
    .filter(({ use }) => use !== undefined && target.startsWith(use.role.path + sep));
  const role = inRoles
    .map(({ use }) => use?.role.path ?? '')
    .sort((a, b) => b.length - a.length)[0];
  if (
    role !== undefined &&
    /^[/\\](?:defaults|vars|tasks|handlers|meta|templates)[/\\]/.test(target.slice(role.length))
  )
    return { users: [...new Set(inRoles.map(({ play }) => play))], kind: 'content', role };
  const search = (): ReturnType<typeof openFileUses> => openFileUses(project, []);
  return (
    findDirectUse(project, target) ?? project.files.all.keep(project, 'file uses', search)(target)
  );
}

/**
 * At a variable, the steps that read it there, or if it is set there, all that read it. If there are
 * none, and at an offset, the starts of the roles or plays that have the place.
 */
export function findPlaces(
  opened: OpenEnvironment,
  source: Source,
  at?: VariableAt | number,
): Places {
  const { inventory, resolved } = opened;
  const [variable, offset] = typeof at === 'number' ? [undefined, at] : [at, at?.start];
  const playbookDir = findPlaybookDir(opened, source);
  const shown = inventory.files.keep(
    inventory,
    `shown ${playbookDir ?? ''}`,
    () => viewAsPlay(inventory, resolved, { playbookDir }).value,
  );
  const places: Collected = {
    plays: openPlays(opened.project(), inventory, resolved),
    shown,
    hostsByStep: new Map(),
    reach: 'whole',
  };
  if (variable?.hostvars !== undefined) {
    const { hostvars } = variable;
    const named = shown.hosts.filter(({ host }) => hostvars === true || hostvars === host.name);
    if (named.length > 0) places.hostsByStep.set(undefined, named);
    return places;
  }
  if (isOfInventory(opened, source, variable)) addOwners(places, source, variable);
  if (places.hostsByStep.size === 0) addUsers(places, source, variable, offset);
  return places;
}

interface Collected extends Places {
  readonly hostsByStep: Map<Step | undefined, ResolvedHost[]>;
  reach: Places['reach'];
}

function addSteps(
  places: Collected,
  among: readonly Play[],
  listSteps: StepLister,
  hosts = places.shown.hosts,
): void {
  const { plays, hostsByStep } = places;
  for (const planned of among.flatMap((play) => plays.listPlanned(play)))
    for (const host of hosts.filter((own) => appliesTo(planned, own.host.name) !== 'no'))
      for (const step of listSteps(planned.run(), host.host.name))
        if (hostsByStep.size < maxSteps || hostsByStep.has(step))
          memo(hostsByStep, step, () => []).push(host);
        else places.reach = 'cut short';
}

function isOfInventory(opened: OpenEnvironment, source: Source, variable?: VariableAt): boolean {
  return (
    inVarsFolder.test(source.path) ||
    opened.inventory.sourceFiles.some(({ path }) => path === source.path) ||
    (variable?.definition?.kind === 'file' && isLinkedAsVars(opened, source))
  );
}

function addOwners(places: Collected, source: Source, variable: VariableAt | undefined): void {
  const { project } = places.plays;
  const owners = listOwners(places.shown, source, variable, project);
  if (owners.length > 0) places.hostsByStep.set(undefined, [...owners]);
  // Any host may join a group while a play runs.
  const mayJoin = owners.length === 0 && listCreated(project).length > 0;
  if (variable && (variable.definition || mayJoin))
    addSteps(places, project.plays, readerLister(source, variable), mayJoin ? undefined : owners);
}

function addUsers(
  places: Collected,
  source: Source,
  variable: VariableAt | undefined,
  offset: number | undefined,
): void {
  const { plays, shown, hostsByStep } = places;
  const { project } = plays;
  const use = findUse(project, source.path);
  const own = listPlaysAt(use, source, offset);
  const kind = variable?.definition?.kind;
  const isLasting = /^(?:set_fact|register|add_host|include_vars)$/.test(kind ?? '');
  if (variable) addSteps(places, isLasting ? project.plays : own, readerLister(source, variable));
  const isEmpty = (): boolean => hostsByStep.size === 0;
  const listStarts = startLister(use);
  // What a task sets or loads is there only after it.
  const isLate = isLasting || (kind !== undefined && /[/\\]vars[/\\](?!main\b)/.test(source.path));
  if (isEmpty())
    addSteps(places, own, (run, host) => [
      ...listStarts(run, host),
      ...(isLate ? [endOf(run)] : []),
    ]);
  if (
    !isEmpty() ||
    kind !== undefined ||
    use?.kind === 'playbook' ||
    inVarsFolder.test(source.path)
  )
    return;
  // Plays may name a role of this name, while Ansible's settings for finding it are not in the project.
  const isNamed = ({ host }: ResolvedHost): boolean =>
    own.length === 0 || own.some((play) => plays.appliesTo(play, host.name) !== 'no');
  hostsByStep.set(undefined, shown.hosts.filter(isNamed));
  places.reach = 'none';
}

/** Whether a link in `group_vars` or `host_vars` leads to the file. */
function isLinkedAsVars({ inventory }: OpenEnvironment, { path }: Source): boolean {
  const { system } = inventory.files;
  const target = system.realPath(path);
  return [...inventory.varsFiles.keys()].some((own) => system.realPath(own) === target);
}

/** In a playbook, only the play at the offset counts, or those that it imports with `vars`. */
export function listPlaysAt(
  use: FileUse | undefined,
  source: Source,
  offset: number | undefined,
): readonly Play[] {
  const plays = use?.users.filter(isPlay) ?? [];
  if (use?.kind !== 'playbook' || offset === undefined) return plays;
  // What is being typed at the end of a play is not yet part of its node.
  const isAround = (span: Span): boolean =>
    span.source.text === source.text &&
    span.start <= offset &&
    !/\n {0,2}- /.test(source.text.slice(span.end - 1, offset));
  return plays.filter(({ node, importVars }) => [node, ...importVars].some(isAround));
}

/** The variables folders beside a playbook count only for its plays. */
function findPlaybookDir(
  { project, playbookDir }: OpenEnvironment,
  { path }: Source,
): string | undefined {
  const parent = inVarsFolder.exec(path)?.[1] ?? dirname(path);
  return project().plays.some(({ folder }) => folder.path === parent) ? parent : playbookDir;
}

/** The hosts that get the map of variables which has the cursor. */
function listOwners(
  shown: ResolvedInventory,
  source: Source,
  variable: VariableAt | undefined,
  { files: { system } }: Project,
): readonly ResolvedHost[] {
  const target = system.realPath(source.path);
  const answers = new Map<object, boolean>();
  const isHere = (span: Span): boolean => system.realPath(span.source.path) === target;
  const hasCursor = ({ value }: Entry): boolean =>
    isHere(value) &&
    (variable === undefined ||
      isInDefinition(variable, value) ||
      (value.start <= variable.start && variable.start <= value.end));
  const isWhole = inVarsFolder.test(source.path);
  return shown.hosts.filter((host) =>
    layersOf(host, shown.inventory).some(({ vars }) =>
      memo(answers, vars, () => (isWhole ? isHere(vars) : vars.entries.some(hasCursor))),
    ),
  );
}

function readerLister(source: Source, { keys: [name], start, definition }: VariableAt): StepLister {
  const isHere = (span: Span): boolean =>
    definition !== undefined || (span.start <= start && start < span.end);
  return (run, host) =>
    findReaders(run, host, name, definition ? undefined : source)
      .filter(({ spans }) => spans.some(isHere))
      .map(({ step }) => step);
}

function startLister(use: FileUse | undefined): StepLister {
  if (use?.role === undefined) return (run, host) => [startOf(run, host)];
  const listAll = oncePerObject(({ steps }: PlayRun) =>
    steps.filter((step) => step.kind === 'role' && step.use?.role.path === use.role),
  );
  return (run, host) => listAll(run).filter((step) => getsTo(step, host) !== 'no');
}
