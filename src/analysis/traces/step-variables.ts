/**
 * Gives the evaluator of templates the variables that a host has at a *step* of a play (a task, or the start of the
 * play), for commands such as `explain` and `get`. Each variable has its certain value, and notes on what only may
 * replace it:
 *
 *     vars: {port: 80}
 *     tasks:
 *       - set_fact: {port: 81}
 *         when: probe.changed
 *       - debug: {msg: "{{ port }}"}      # `port` is 80, with the note "a play may set `port`"
 */
import { memo, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { undecidedAt } from '../playbooks/nodes.js';
import { listCreated } from '../playbooks/run-time.js';
import { nodeOf, type Value } from '../playbooks/value.js';
import { readMagicOfHost, readOfHost } from '../plays/hostvars.js';
import { hasJoinsWithin, membersAt } from '../plays/membership.js';
import { listGivenFacts } from '../plays/play-vars.js';
import { readMagic } from '../plays/ranks.js';
import { readFromKeyword } from '../plays/read.js';
import { finderAt, outsideRoles } from '../plays/sources.js';
import type { Step } from '../plays/trace.js';
import type { ResultNote } from '../templates/notes.js';
import type {
  HostVariables,
  TemplateInventory,
  OtherVariables,
} from '../templates/template-inventory.js';
import { asAgreeing } from './agreeing-plays.js';
import { narrowTo, type Plays } from './open-plays.js';
import type { PlayNotes } from './play-notes.js';
import { findUncertaintyIn } from './possible-values.js';
import {
  findMembership,
  findValue,
  hasUnreadFiles,
  layerOfInventory,
  readValue,
  listLayers,
  viewHost,
  type ScopeLayers,
} from './values.js';
import { variablesOfHost } from '../templates/resolved-variables.js';
import { viewVariable } from './view-variable.js';

/** Given if the step is the start of a play, which stands for all its tasks outside roles. */
interface WholePlay {
  readonly plays: Plays;
  readonly notes: PlayNotes;
  /**
   * True to parse only the files that have the name of a variable. Otherwise the notes name each broken file of the
   * play.
   */
  readonly readsFew: boolean;
}

/** The variables of a host at a single task, or with `wholePlay` in a play. Each is looked up when it is first read. */
export function variablesAtStep(
  step: Step,
  host: ResolvedHost,
  wholePlay?: WholePlay,
): HostVariables {
  const hostName = host.host.name;
  // The *layers* are the maps of variables that the play puts `below` and `above` those of the inventory.
  const layersOf = (name: string): ScopeLayers =>
    wholePlay
      ? playsOf(wholePlay, name).listLayers(step, hostName)
      : listLayers(step, hostName, [name]);
  const findVariable = oncePerKey(
    (name) =>
      findPartlyKnown(layersOf(name), name) ??
      findValue(step, hostName, name, layersOf(name)) ??
      findInKeywords(step, hostName, name),
  );
  const notesOnSetters = wholePlay
    ? openNotesOfPlay(step, hostName, wholePlay)
    : (name: string) => listNotesOfTask(step, hostName, name);

  return {
    get: findVariable,
    ...toMagic(step, hostName, (name) => readMagic({ step, host: hostName }, name)),
    facts: listGivenFacts(step),
    openFinder: finderAt(step),
    // The notes of the host's view are about its unread files, and are the same for any ordinary name, such as ''.
    hasUnreadFiles: wholePlay
      ? viewHost(step, hostName).listNotes('').length > 0
      : hasUnreadFiles(step, hostName),
    // For explanations of where a value comes from. A single task has none.
    listLayers(name = '') {
      // `view` is the host as the step sees it, with the layers of the play for this variable.
      const [view] = wholePlay
        ? viewVariable(wholePlay.plays, name, forTemplates).view(step, [host])
        : [];
      return (view && variablesOfHost(view.resolved, view.host).listLayers?.()) ?? [];
    },
    listNotes(name) {
      // If an earlier task may have changed `groups`, it is unknown anyway. So it needs a note only if the step is the
      // start of a play or role that has such a task.
      if (name === 'groups') return hasJoinsWithin(step) ? notesOnSetters(name) : [];
      // A partly known value is certainly the one that the task has set, so it needs no note on other setters.
      return findPartlyKnown(layersOf(name), name) ? [] : notesOnSetters(name);
    },
  };
}

/** The list or map that a task has certainly set, if only some of its parts are unknown. */
function findPartlyKnown({ possible }: ScopeLayers, name: string): Node | undefined {
  const { result, hidesLower, combines } =
    possible.above.findLast(({ vars }) => findEntry(vars, name)) ?? {};
  // `hidesLower` marks a task that has certainly run, although its result is not known.
  return result?.kind === 'unknown' && hidesLower === true && combines === 'replace'
    ? result.parts
    : undefined;
}

/** The value that a keyword gives a variable, as `remote_user` does for `ansible_user`. */
function findInKeywords(step: Step, host: string, name: string): Node | undefined {
  const value = readFromKeyword({ step, host }, name);
  return value && (nodeOf(value) ?? undecidedAt(step.node));
}

/**
 * Adapts the plays in two ways. If they disagree about a value, what a task sets counts as only possible. And a map
 * with its keys in another order counts as another value, since a template can see that order.
 */
function forTemplates(plays: Plays): Plays {
  return { ...asAgreeing(plays), countsKeyOrder: true };
}

const narrowedPlays = oncePerObject((_plays: Plays) => new Map<string, Plays>());

/** The plays from which the layers of a variable come. */
function playsOf({ plays, readsFew }: WholePlay, name: string): Plays {
  return memo(narrowedPlays(plays), readsFew ? name : '', () =>
    forTemplates(readsFew ? narrowTo(plays, [name]) : plays),
  );
}

/**
 * Returns a function that gives the notes on a variable at the start of a play. They name the places that may set it.
 */
function openNotesOfPlay(
  step: Step,
  host: string,
  wholePlay: WholePlay,
): (name: string) => readonly ResultNote[] {
  const ofPlay = wholePlay.notes.inPlay((name) => {
    const plays = playsOf(wholePlay, name);
    const { below, above } = plays.listLayers(step, host);
    return findUncertaintyIn(
      plays,
      { step, host },
      [...below, layerOfInventory(step, host, name), ...above],
      name,
    );
  });
  return (name) => [...viewHost(step, host).listNotes(name), ...ofPlay(name)];
}

/** The note on a variable at a single task. It names no place. */
function listNotesOfTask(step: Step, host: string, name: string): readonly ResultNote[] {
  const mayBeSetByPlay =
    name === 'groups' || name === 'group_names'
      ? listCreated(step.run.project).length > 0
      : readValue(step, host, name).kind !== 'known';
  return mayBeSetByPlay
    ? [{ kind: 'setter', subject: name, text: `a play may set \`${name}\`` }]
    : [];
}

/**
 * Ansible's own (*magic*) variables, which `read` gives. It gives undefined for an ordinary name, and for one that the
 * project replaces.
 */
function toMagic(
  step: Step,
  host: string,
  read: (name: string) => Value | undefined,
): Pick<HostVariables, 'getMagic' | 'replacesMagic'> {
  return {
    replacesMagic: (name) => read(name) === undefined,
    getMagic(name) {
      const value = read(name);
      if (value === undefined || name !== 'group_names') return value && nodeOf(value);
      // Until the host has certainly joined a group, `group_names` keeps its value from the inventory, and gets a note.
      // `undecidedAt` makes a value that only a run knows.
      const hasJoined = findMembership(step, host).joined.groups.length > 0;
      return hasJoined ? (nodeOf(value) ?? undecidedAt(step.node)) : undefined;
    },
  };
}

/**
 * `hostvars` at a step, with what tasks have set before it. A value that only a run decides stays that of the
 * inventory, with its note.
 */
export function withWrites(inventory: TemplateInventory, step: Step): OtherVariables {
  const openFinder = finderAt(outsideRoles(step));
  const members = membersAt(step);
  return {
    members,
    variablesOf(host) {
      const inInventory = inventory.variablesOf(host);
      const findAtStep = (name: string): Node | undefined =>
        nodeOf(readOfHost({ step }, host, name));
      return {
        ...inInventory,
        ...toMagic(step, host, (name) => readMagicOfHost(step, host, name)),
        members,
        openFinder,
        facts: listGivenFacts(step),
        get: (name) => findAtStep(name) ?? inInventory.get(name),
        listNotes: (name) =>
          // The note that a play may set the variable is dropped if its value at this step is known.
          inInventory
            .listNotes?.(name)
            .filter(({ kind }) => kind !== 'setter' || !findAtStep(name)) ?? [],
      };
    },
  };
}
