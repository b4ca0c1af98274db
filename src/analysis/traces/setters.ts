/**
 * Finds all places at which some plays set a variable for some hosts: in their `vars`, in their roles, and in tasks
 * such as `set_fact`. It does not decide which of them wins. For `port`, it finds both values here:
 *
 *     vars: {port: 80}
 *     tasks:
 *       - set_fact: {port: 8080}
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
  /** Notes on the files that cannot be parsed, and whose text has the name. The runs list all other unread files. */
  readonly gaps: readonly Gap[];
}

/** Returns a function that finds the places for a name. Role defaults count only `withDefaults`. */
export function openSetters(
  runs: readonly PlayRun[],
  hosts: readonly string[],
): (name: string, withDefaults: boolean) => Setters {
  const listers = runs.map((run) => createLayerLister(run, hosts));
  return (name, withDefaults) => {
    const layers = [...new Set(listers.flatMap((list) => list(name)))].filter(
      ({ kind }) => withDefaults || kind !== 'role_defaults',
    );
    // A key may be a template that gives the name, as in `set_fact: {"{{ item }}_port": 80}`.
    const findValue = ({ vars }: PlayLayer): Span | undefined =>
      (findEntry(vars, name) ?? vars.entries.find(({ key }) => mayBe(key, name)))?.value;
    const project = runs[0]?.project;
    return {
      spans: [...new Set(layers.flatMap((layer) => findValue(layer) ?? []))],
      gaps: layers.flatMap(({ gap }) =>
        gap && project && isBrokenWith(project, gap, name) ? gap : [],
      ),
    };
  };
}

/** Returns a function that gives all *layers*, or maps of variables, in one play that may set a name. */
function createLayerLister(
  run: PlayRun,
  askedHosts: readonly string[],
): (name: string) => readonly PlayLayer[] {
  const { layers, sharing } = run.interpreter;
  const { facts: factsAndResults, loaded: includedVars, added: varsOfAddHost } = run.state;
  const hosts = askedHosts.filter((host) => run.appliesTo(host) !== 'no');
  // Each role has three *stacks*: functions that give the layers of its defaults, `vars/` and parameters by names.
  const roles = new Set(
    run.steps.flatMap(({ kind, scope }) => (kind === 'role' ? [scope.role()] : [])),
  );
  return (name) => {
    const names = [name];
    // What the play itself sets. `classify` groups the hosts by their result, so its keys are the distinct results.
    const ofPlay = sharing.classify(
      (host) => listWrittenLayers(endOf(run), host, names),
      () => hosts,
    );
    // What the tasks in a log may set. A log covers the whole playbook, but of other plays only `add_host` counts.
    // `guesses` reads the text of a task. That gives the same for all hosts, so only the first is asked, unless the
    // task also sets variables on other hosts (`isShared`).
    const listSetByTasks = <T>(log: Log<T>): readonly T[] =>
      log
        .find(names)
        .filter(({ step }) => step.run === run || step.task?.action === 'add_host')
        .flatMap(({ guesses, isShared }) =>
          hosts.slice(0, isShared ? undefined : 1).flatMap(guesses),
        );
    // The `vars` and the loop variables of single tasks.
    const varsOfTasks = listSteps(run.steps, ({ text }) => hasWord(text, name))
      .filter(({ task, node }) => task !== undefined && node.source.text.includes(name))
      .flatMap((step) => [...listTaskVars(step), ...listOwnItems(step)]);
    return [
      ...[...ofPlay.keys()].flatMap(listAllLayers),
      ...[...roles].flatMap((stacks) => Object.values(stacks).flatMap((stack) => stack(names))),
      ...listSetByTasks(varsOfAddHost),
      ...listSetByTasks(includedVars).flatMap((stack) => stack(names)),
      ...listSetByTasks(factsAndResults),
      ...layers.load(varsOfTasks, names),
    ];
  };
}

/**
 * Whether a *gap*, a note that something could not be read, is about a file with errors whose text has the name. Files
 * are parsed on demand, so only a question about that name finds the errors.
 */
export function isBrokenWith({ files }: Project, { kind, span }: Gap, name: string): boolean {
  return (
    kind === 'invalid' &&
    files.readIf(span.source.path, (text) => hasWord(text, name)) !== undefined
  );
}
