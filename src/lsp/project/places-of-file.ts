/** Where a file of a project is evaluated: in which steps of its plays, and for which hosts. */
import { dirname } from 'node:path';
import { isPlay, openFileUses } from '../../ansible/analysis/file-users.js';
import { findDirectUse, type FileUse } from '../../ansible/analysis/loaded-places.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import type { Play, Project } from '../../ansible/playbooks/model.js';
import { findReaders } from '../../ansible/plays/find-readers.js';
import { openPlays, type Plays } from '../../ansible/plays/open-plays.js';
import type { Run, Step } from '../../ansible/plays/run.js';
import { startOfPlay } from '../../ansible/plays/steps.js';
import { walkSteps, type StepFilter } from '../../ansible/plays/walk-steps.js';
import { memo, once } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { OpenEnvironment } from './open-environment.js';
import type { VariableAt } from './variable-at.js';

export interface Places {
  readonly plays: Plays;
  /** All hosts with their variables files. */
  readonly shown: ResolvedInventory;
  /** `undefined` stands for the inventory without a play. The hosts are those of `shown`. */
  readonly hostsByStep: ReadonlyMap<Step | undefined, readonly ResolvedHost[]>;
  /** True if steps were left out. */
  readonly isCutShort: boolean;
}

/** Each step costs a view of its hosts. */
const maxSteps = 200;

/** A template outside a role is found only through the tasks that name it. */
export function findUse(project: Project, path: string): FileUse | undefined {
  const target = project.files.system.realPath(path);
  const search = (): ReturnType<typeof openFileUses> => openFileUses(project, []);
  return (
    findDirectUse(project, target) ?? project.files.all.keep(project, 'file uses', search)(target)
  );
}

export function isOfInventory({ inventory }: OpenEnvironment, { path }: Source): boolean {
  return (
    /[/\\](?:group|host)_vars[/\\]/.test(path) ||
    inventory.sourceFiles.some((own) => own.path === path)
  );
}

/** At a variable, only the steps that read it there, or if it is set there, all that read it. At an offset, only its play. */
export function findPlaces(
  opened: OpenEnvironment,
  source: Source,
  at?: VariableAt | number,
): Places {
  const variable = typeof at === 'number' ? undefined : at;
  const { inventory, resolved } = opened;
  const project = opened.project();
  const plays = openPlays(project, inventory, resolved);
  const playbookDir = findPlaybookDir(opened, source);
  const shown = inventory.files.keep(
    inventory,
    `shown ${playbookDir ?? ''}`,
    () => viewAsPlay(inventory, resolved, { playbookDir }).value,
  );
  const hostsByStep = new Map<Step | undefined, ResolvedHost[]>();
  if (variable?.isFromHostvars === true)
    return {
      plays,
      shown,
      hostsByStep: hostsByStep.set(undefined, [...shown.hosts]),
      isCutShort: false,
    };
  const use = findUse(project, source.path);
  const isOwn = isOfInventory(opened, source);
  const owners = isOwn ? listOwners(shown, source, variable, project) : [];
  if (owners.length > 0) hostsByStep.set(undefined, [...owners]);
  const isEverywhere = owners.length > 0 && variable?.definition !== undefined;
  const listSteps = stepLister(source, use, at, isEverywhere);
  let isCutShort = false;
  for (const play of isEverywhere ? project.plays : (use?.users.filter(isPlay) ?? []))
    for (const host of isEverywhere ? owners : shown.hosts) {
      if (plays.appliesTo(play, host.host.name) === 'no') continue;
      for (const step of listSteps(plays.runOf(host.host.name), play))
        if (hostsByStep.size < maxSteps || hostsByStep.has(step))
          memo(hostsByStep, step, () => []).push(host);
        else isCutShort = true;
    }
  return { plays, shown, hostsByStep, isCutShort };
}

/** The variables folders beside a playbook count only for its plays. */
function findPlaybookDir(
  { project, playbookDir }: OpenEnvironment,
  { path }: Source,
): string | undefined {
  const parent = /^(.*)[/\\](?:group|host)_vars[/\\]/.exec(path)?.[1] ?? dirname(path);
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
  const isAround = (entry: Span & { readonly value: Span }): boolean =>
    variable === undefined ||
    (Math.min(entry.start, entry.value.start) <= variable.span.end &&
      variable.start <= entry.value.end);
  const isWhole = /[/\\](?:group|host)_vars[/\\]/.test(source.path);
  return shown.hosts.filter((host) =>
    layersOf(host, shown.inventory).some(({ vars }) =>
      memo(answers, vars, () =>
        isWhole
          ? isHere(vars)
          : vars.entries.some((entry) => isHere(entry.value) && isAround(entry)),
      ),
    ),
  );
}

function stepLister(
  source: Source,
  use: FileUse | undefined,
  at: VariableAt | number | undefined,
  needsReader: boolean,
): (run: Run, play: Play) => readonly Step[] {
  const [variable, offset] = typeof at === 'number' ? [undefined, at] : [at, at?.start];
  const isInRole = (step: Pick<Step, 'use'>): boolean =>
    use?.role !== undefined && step.use?.role.path === use.role;
  const starts = once((): StepFilter => ({
    test: () => false,
    isWhole: isInRole,
    accepts: (step) => step.kind === 'role' && isInRole(step),
  }));
  const listReaders = (run: Run, play: Play): readonly Step[] => {
    if (variable === undefined) return [];
    const {
      keys: [name],
      start,
      definition,
    } = variable;
    const isHere = (span: Span): boolean =>
      definition !== undefined || (span.start <= start && start < span.end);
    return findReaders(run, play, name, definition ? undefined : source)
      .filter(({ spans }) => spans.some(isHere))
      .map(({ step }) => step);
  };
  return (run, play) => {
    const isOtherPlay =
      play.node.source === source && offset !== undefined && !isAround(play.node, offset);
    const readers =
      isOtherPlay && variable?.definition?.kind !== 'set_fact' ? [] : listReaders(run, play);
    if (readers.length > 0 || needsReader || isOtherPlay) return readers;
    return use?.role === undefined
      ? [startOfPlay(run.project, play)]
      : walkSteps(run, play, starts()).steps;
  };
}

/** A play reaches up to the next one, since what is being typed at its end is not part of its node. */
export function isAround({ source, start, end }: Span, offset: number): boolean {
  return start <= offset && !/^ {0,2}- /m.test(source.text.slice(end, offset).replace(/^.*/, ''));
}
