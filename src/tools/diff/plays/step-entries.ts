/** The hosts in the tasks of plays, with the layers of some variables as each task has them. */
import type { PlayLayers } from '../../../ansible/layers/play-view.js';
import { definitionsIn } from '../../../ansible/playbooks/file-definitions.js';
import type { Play, Project } from '../../../ansible/playbooks/model.js';
import type { HostRun } from '../../../ansible/plays/host-run.js';
import type { Step } from '../../../ansible/plays/run.js';
import { walkSteps, type StepFilter } from '../../../ansible/plays/walk-steps.js';
import { containsTemplate } from '../../../ansible/templates/convert-value.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { asSensitive } from '../../../base/secrecy/secrecy.js';
import type { Entry as MapEntry, Node } from '../../../formats/yaml/node.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import { mapBoth, type Both } from '../both.js';
import { pairSteps } from './pair-steps.js';
import { createEntry, type Entry } from './play-cases.js';
import type { PlaySide } from './play-side.js';
import { findPlays } from './task-names.js';

const everyStep: StepFilter = {
  test: () => true,
  accepts: ({ kind }) => kind !== 'file',
  isWhole: () => true,
};

/** Of the `entries` of scopes, those stay whose play applies to the host on one side only, or cannot be followed to its end. */
export function listStepEntries(
  sides: Both<PlaySide>,
  entries: readonly Entry[],
  names: ReadonlySet<string>,
): readonly Entry[] {
  const listers = mapBoth(sides, (side) => layerJoiner(side.plays().project, names));
  const paired = oncePerObject(
    (_old: readonly Step[]) => new Map<readonly Step[], readonly Both<Step>[]>(),
  );
  const done = oncePerObject((_play: Play) => new Set<Entry['hosts']>());
  return entries.flatMap((entry) => {
    const { hosts } = entry;
    const plays = findPlays(entry);
    if (plays === undefined) return entry;
    const runs = mapBoth(sides, (side, key) => side.plays().runOf(hosts[key].host.name));
    const whole = mapBoth(runs, (run, key) => walkSteps(run, plays[key], everyStep));
    const rest = whole.old.isComplete && whole.new.isComplete ? [] : [entry];
    if (done(plays.new).size === done(plays.new).add(hosts).size) return rest;
    const walks = mapBoth(whole, ({ steps }) => steps);
    const mayRead = (step: Step, words: readonly string[]): boolean =>
      words.some((word) => names.has(word)) ||
      (step.task?.action === 'set_fact' &&
        words.some((word) => isTemplate(runs.new.findValue(step, word))));
    const pairs = memo(paired(walks.old), walks.new, () => pairSteps(sides, walks, names, mayRead));
    const own = pairs.map((steps): Entry => ({
      ...createEntry(sides, steps, hosts, (key) => listers[key](runs[key], steps[key])),
      listAllLayers: (key) => runs[key].listLayers(steps[key]),
    }));
    return [...own, ...rest];
  });
}

function isTemplate(value: Node | undefined): boolean {
  return value !== undefined && containsTemplate(value);
}

/** Returns a function that lists the layers of the names, each layer with one of them. Equal lists are one object. */
function layerJoiner(
  project: Project,
  names: ReadonlySet<string>,
): (run: HostRun, step: Step) => PlayLayers {
  const parts = oncePerObject((_layer: Layer) => new Map<string, Layer>());
  const partOf = (layer: Layer, name: string): Layer =>
    memo(parts(layer), name, () => {
      const entries = layer.vars.entries
        .filter(({ key }) => key === name)
        .map((entry) => ({ ...entry, value: findWritten(project, layer, entry) }));
      return { ...layer, vars: { ...layer.vars, entries } };
    });
  const numbers = new Map<PlayLayers, number>();
  const joined = new Map<string, PlayLayers>();
  return (run, step) => {
    const lists = [...names].map((name) => ({ name, layers: run.listLayers(step, name) }));
    const key = lists.map(({ layers }) => memo(numbers, layers, () => numbers.size)).join();
    const join = (part: keyof PlayLayers): readonly Layer[] =>
      lists.flatMap(({ name, layers }) => layers[part].map((layer) => partOf(layer, name)));
    return memo(joined, key, () => ({ below: join('below'), above: join('above') }));
  };
}

/** The results of `set_fact` and the items of a loop can hold any other variable, so they are not shown. */
function findWritten({ files }: Project, { kind }: Layer, entry: MapEntry): Node {
  if (kind === 'loop_var') return asSensitive(entry.value);
  if (kind !== 'set_fact') return entry.value;
  const { root } = files.parseIf(entry.source.path);
  const written = (root && definitionsIn(root)(entry.key))?.find(
    (definition) => definition.kind === 'set_fact' && definition.span.start >= entry.start,
  );
  return written?.value ?? asSensitive(entry.value);
}
