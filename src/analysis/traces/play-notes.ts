/**
 * Notes for the result of a template, which say what plays may do to a variable that it reads, such as "a play may set
 * `port` (site.yml:7)". Each function in `PlayNotes` takes the name of a variable, and computes its notes once.
 *
 * A *gap* is a role or file that could not be read, and may therefore set anything. A *broken* file is one with errors
 * whose text has the name in question.
 */
import { once, oncePerKey } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { findDefinitions } from '../search/definitions.js';
import { isBrokenWith, openSetters } from './setters.js';
import { describeGaps, gapLead } from '../playbooks/gap-messages.js';
import { listNamedFiles } from '../playbooks/loaded-files.js';
import { lineOf, type Project } from '../playbooks/model.js';
import { appliesTo, type Plays } from './open-plays.js';
import type { Uncertainty } from './possible-values.js';
import { listOwnGaps } from './values.js';
import { openingOf, type PlannedPlay } from './steps.js';
import type { Gap } from '../playbooks/project-files.js';
import { listCreated } from '../playbooks/run-time.js';
import type { ListPlayNotes } from '../templates/resolved-variables.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { ResultNote } from '../templates/notes.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { joinFirst } from '../playbooks/first-few.js';

export interface PlayNotes {
  /** For the values of the inventory: whatever a play that applies to one of the hosts sets. */
  readonly inAnyPlay: ListPlayNotes;
  /** For the values of one play: what only a run decides. */
  readonly inPlay: (findUncertainty: (name: string) => Uncertainty) => NoteFinder;
  /** For the values in `hostvars`: whatever any task of the project sets. */
  readonly inHostvars: ListPlayNotes;
}

type NoteFinder = (name: string) => readonly ResultNote[];

/** The kinds of definitions that tasks make, and that `hostvars` therefore has. */
const ofTasks = /^(?:set_fact|register|include_vars|add_host)$/;

/** `shown` has the hosts in question. `openPlays` is called when the first note is asked for. */
export function createPlayNotes(openPlays: () => Plays, shown: ResolvedInventory): PlayNotes {
  const hosts = shown.hosts.map(({ host }) => host.name);
  const applyingPlays = once(() =>
    openPlays()
      .listPlanned()
      .filter((planned) => hosts.some((host) => appliesTo(planned, host) !== 'no')),
  );
  const runs = once(() => applyingPlays().map((planned) => planned.run()));
  const gapNotes = once(() =>
    noteGaps([
      ...new Set(runs().flatMap((run) => hosts.flatMap((host) => listOwnGaps(run, host)))),
    ]),
  );
  const filesBesidePlaybooks = once(() => listFolderLayers(openPlays(), applyingPlays(), shown));
  const findPlaySetters = once(() => openSetters(runs(), hosts));
  const groupNotes = once((): readonly ResultNote[] => {
    const spans = listCreated(openPlays().project).map(({ span }) => span);
    return spans.length === 0
      ? []
      : [{ kind: 'run-time', text: `a play changes the groups (${placesOf(spans)})` }];
  });
  // Caches the notes by name. `groups` and `group_names` get the note on `group_by` and `add_host` instead.
  const perName = (find: NoteFinder): NoteFinder => {
    const notesOn = oncePerKey(find);
    return (name) => (name === 'groups' || name === 'group_names' ? groupNotes() : notesOn(name));
  };
  const createFinder = (withDefaults: boolean): NoteFinder =>
    perName((name) => {
      // The places in the plays and their roles that set the variable, and as `gaps` the broken files with its name.
      const setters = findPlaySetters()(name, withDefaults);
      const spans = [
        ...filesBesidePlaybooks().flatMap((vars) => nodeAt(vars, name) ?? []),
        ...setters.spans,
      ];
      return [...noteSetters(name, spans, setters.gaps), ...gapNotes()];
    });
  // The defaults of roles lose to any value of the inventory, so they count only for a variable that it does not set.
  const notesIfUnset = createFinder(true);
  const notesIfSet = createFinder(false);
  return {
    inAnyPlay: (name, value) => (value === undefined ? notesIfUnset(name) : notesIfSet(name)),
    inPlay: (findUncertainty) =>
      perName((name) => {
        // The `values` that may beat the certain one in a run, and the `gaps` that may set the variable.
        const uncertainty = findUncertainty(name);
        const spans = uncertainty.values.map(({ span }) => span);
        const broken = uncertainty.gaps.filter((gap) =>
          isBrokenWith(openPlays().project, gap, name),
        );
        const unread = uncertainty.gaps.filter((gap) => !broken.includes(gap));
        return [...noteSetters(name, spans, broken), ...noteGaps(unread)];
      }),
    inHostvars: perName((name) => noteAllTasks(openPlays().project, name)),
  };
}

/** The notes on the tasks anywhere in the project that may set the variable. */
function noteAllTasks(project: Project, name: string): readonly ResultNote[] {
  const { definitions, gaps } = findDefinitions(project, name);
  const spans = definitions.flatMap(({ kind, span, value }) =>
    ofTasks.test(kind) ? (value ?? span) : [],
  );
  const broken = gaps.filter(
    (gap) => isBrokenWith(project, gap, name) && isRunByTasks(project, gap),
  );
  return noteSetters(name, spans, broken);
}

/** Whether the gap is a file of tasks, or one that a task loads. */
function isRunByTasks(project: Project, { span: { source } }: Gap): boolean {
  const path = project.files.realPath(source.path);
  return (
    liesIn(project, path, 'tasks', 'handlers') ||
    listNamedFiles(project).some(({ how, paths }) => how === 'include_vars' && paths.includes(path))
  );
}

/** The files of `group_vars` and `host_vars` that the hosts get only because they lie beside a playbook. */
function listFolderLayers(
  plays: Plays,
  applying: readonly PlannedPlay[],
  { hosts }: ResolvedInventory,
): readonly MapNode[] {
  const filesByPath = (someHosts: readonly ResolvedHost[]): ReadonlyMap<string, MapNode> =>
    new Map(
      listAllFiles(someHosts).map(({ vars }) => [
        plays.inventory.files.system.realPath(vars.source.path),
        vars,
      ]),
    );
  const inInventory = filesByPath(hosts);
  // Plays in the same folder get the same files, so one play for each folder is enough.
  return lastOfEach(applying, ({ play }) => play.folder.path).flatMap((planned) => {
    // The hosts as a play in this folder sees them, without the variables of the play itself.
    const hostsInPlay = plays.view(openingOf(planned), hosts, { playLayers: () => undefined }).value
      .hosts;
    return [...filesByPath(hostsInPlay)].flatMap(([path, vars]) =>
      inInventory.has(path) ? [] : vars,
    );
  });
}

/** `spans` are the places that set the variable, and `broken` the files with errors that have its name. */
function noteSetters(
  name: string,
  spans: readonly Span[],
  broken: readonly Gap[],
): readonly ResultNote[] {
  const endings = [
    ...(spans.length === 0 ? [] : [` (${placesOf(spans)})`]),
    ...describeGaps(broken).map(({ text }) => `, because ${text}`),
  ];
  return endings.map((ending) => ({
    kind: 'setter',
    subject: name,
    text: `a play may set \`${name}\`${ending}`,
  }));
}

function noteGaps(gaps: readonly Gap[]): readonly ResultNote[] {
  return describeGaps(gaps).map(({ text }) => ({ kind: 'gap', text: `${gapLead} ${text}` }));
}

function placesOf(spans: readonly Span[]): string {
  return joinFirst([...new Set(spans.map(lineOf))], 2);
}
