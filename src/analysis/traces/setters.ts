/**
 * Finds the places at which some plays set a variable for some hosts, at whichever step: in their `vars`, in their roles,
 * and in tasks such as `set_fact`. Nothing is evaluated.
 *
 * A *layer* is a map of variables, and a *gap* is a note that a file could not be read.
 */
import type { Span } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { Project } from '../playbooks/model.js';
import { mayBe } from '../jinja/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import { hasWord } from '../playbooks/word-search.js';
import { listOwnItems, listTaskVars } from '../plays/ranks.js';
import type { Log } from '../plays/trace.js';
import { endOf, listSteps, type PlayRun } from './steps.js';
import { listWrittenLayers, type PlayLayer } from './values.js';
import { listAllLayers } from '../plays/read.js';

interface Setters {
  readonly spans: readonly Span[];
  /** The files with errors that have the name. What else cannot be read is among the gaps of the runs. */
  readonly gaps: readonly Gap[];
}

/** Returns a function that finds the places for a name. Role defaults count only `withDefaults`. */
export function openSetters(
  runs: readonly PlayRun[],
  hosts: readonly string[],
): (name: string, withDefaults: boolean) => Setters {
  const listers = runs.map((run) => layerLister(run, hosts));
  return (name, withDefaults) => {
    const layers = [...new Set(listers.flatMap((list) => list(name)))].filter(
      ({ kind }) => withDefaults || kind !== 'role_defaults',
    );
    const findValue = ({ vars }: PlayLayer): Span | undefined =>
      (findEntry(vars, name) ?? vars.entries.find(({ key }) => mayBe(key, name)))?.value;
    const project = runs[0]?.interpreter.project;
    return {
      spans: [...new Set(layers.flatMap((layer) => findValue(layer) ?? []))],
      gaps: layers.flatMap(({ gap }) =>
        gap && project && isBrokenWith(project, gap, name) ? gap : [],
      ),
    };
  };
}

/** Returns a function that gives all maps of variables in one play that may set a name. */
function layerLister(
  run: PlayRun,
  askedHosts: readonly string[],
): (name: string) => readonly PlayLayer[] {
  const { layers, sharing } = run.interpreter;
  const { facts, loaded, added } = run.state;
  const hosts = askedHosts.filter((host) => run.appliesTo(host) !== 'no');
  // For each role, the functions (stacks) that give the layers of its defaults, `vars/` and parameters for some names.
  const roles = new Set(
    run.steps.flatMap(({ kind, scope }) => (kind === 'role' ? [scope.role()] : [])),
  );
  return (name) => {
    const names = [name];
    // What the play itself sets, once for each kind of host.
    const ofPlay = sharing.classify(
      (host) => listWrittenLayers(endOf(run), host, names),
      () => hosts,
    );
    // What its tasks may set. `guesses` gives that from the text of a task. It is the same for all hosts, so one is
    // asked, unless the task reaches other hosts (`isShared`).
    const listWritten = <T>(log: Log<T>): readonly T[] =>
      log
        .find(names)
        .filter(({ step }) => step.run === run || step.task?.action === 'add_host')
        .flatMap(({ guesses, isShared }) =>
          hosts.slice(0, isShared ? undefined : 1).flatMap(guesses),
        );
    const varsOfTasks = listSteps(run.steps, ({ text }) => hasWord(text, name))
      .filter(({ task, node }) => task !== undefined && node.source.text.includes(name))
      .flatMap((step) => [...listTaskVars(step), ...listOwnItems(step)]);
    return [
      ...[...ofPlay.keys()].flatMap(listAllLayers),
      ...[...roles].flatMap((stacks) => Object.values(stacks).flatMap((stack) => stack(names))),
      ...listWritten(added),
      ...listWritten(loaded).flatMap((stack) => stack(names)),
      ...listWritten(facts),
      ...layers.load(varsOfTasks, names),
    ];
  };
}

/** Whether the gap is a file with errors whose text has the name. Only a question about that name finds it. */
export function isBrokenWith({ files }: Project, { kind, span }: Gap, name: string): boolean {
  return (
    kind === 'invalid' &&
    files.readIf(span.source.path, (text) => hasWord(text, name)) !== undefined
  );
}
