/** The hosts in the tasks of plays, with the layers of some variables as each task has them. */
import { listSources } from '../../analysis/questions/plays/sources.js';
import {
  getsTo,
  listSteps,
  openingOf,
  openWays,
  startOf,
  type PlayRun,
  type Step,
} from '../../analysis/questions/plays/steps.js';
import {
  mayBeTemplate,
  listCertainLayers,
  listLayers,
  listWrittenLayers,
  type PlayLayer,
  type ScopeLayers,
} from '../../analysis/questions/plays/values.js';
import { mentions } from '../../analysis/playbooks/word-search.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import type { Source } from '../../base/source/source.js';
import { mapBoth, type Both } from '../both.js';
import type { RunPair } from './pair-runs.js';
import { pairSteps } from './pair-steps.js';
import { createEntry, type Entry } from './play-cases.js';
import type { PlaySide } from './play-side.js';
import { listMissingStarts } from '../../analysis/questions/plays/missing-roles.js';

export function listStepEntries(
  sides: Both<PlaySide>,
  pairs: readonly RunPair[],
  names: readonly string[],
): readonly Entry[] {
  const hasName = oncePerObject(({ text }: Source) => mentions(names)?.(text) ?? true);
  const waysOf = oncePerObject((run: PlayRun) =>
    openWays([
      ...listSteps(run.steps, (source, { use }) => use === undefined || hasName(source)),
      ...listMissingStarts(run),
    ]),
  );
  return pairs.flatMap((pair) => {
    const { old, new: current } = pair.runs;
    if (old === undefined || current === undefined) return listOneSided(sides, pair, names);
    const runs = { old: old.run(), new: current.run() };
    const paired = oncePerObject((_old: object) => new Map<object, ReturnType<typeof pairSteps>>());
    return pair.hosts.flatMap((hosts) => {
      const own = mapBoth(hosts, ({ host }) => host.name);
      const ways = mapBoth(runs, (run, key) => waysOf(run)(own[key]));
      const mayRead = (step: Step, words: readonly string[]): boolean =>
        words.some((word) => names.includes(word)) ||
        (step.task?.action === 'set_fact' &&
          words.some((word) => mayBeTemplate(step, own.new, word)));
      const starts = (): Both<Step> => mapBoth(runs, (run, key) => startOf(run, own[key]));
      const chosen = memo(paired(ways.old), ways.new, () =>
        pairSteps(sides, ways, { names, mayRead, starts }),
      );
      return chosen.map((steps): Entry => ({
        ...createEntry(sides, { ...pair, steps, hosts }, (step, host) =>
          asWritten(listLayers(step, host, names)),
        ),
        isPossible: !ways.old.isCertain(steps.old) && !ways.new.isCertain(steps.new),
        listAllLayers: (key) => listCertainLayers(steps[key], own[key]),
      }));
    });
  });
}

/** For the hosts that a play gains or loses, all that is written around its tasks is new or gone. */
function listOneSided(
  sides: Both<PlaySide>,
  pair: RunPair,
  names: readonly string[],
): readonly Entry[] {
  const key = pair.runs.new ? 'new' : 'old';
  const planned = pair.runs[key];
  if (planned === undefined) return [];
  return pair.hosts.flatMap((hosts) => {
    const { name } = hosts[key].host;
    return [openingOf(planned), ...listSources(planned, name).roles].map((step): Entry => {
      const steps = { old: undefined, new: undefined, [key]: step };
      return {
        ...createEntry(sides, { ...pair, steps, hosts }, () =>
          asWritten(listWrittenLayers(step, name, names)),
        ),
        isPossible: step.run.appliesTo(name) === 'may' || getsTo(step, name) === 'may',
        listAllLayers: () => listWrittenLayers(step, name),
      };
    });
  });
}

/** The results of `set_fact` and the items of a loop can hold any other variable, so they are not shown. */
const asWritten = oncePerObject((layers: ScopeLayers): ScopeLayers => {
  const [below, above] = [layers.possible.below, layers.possible.above.map(toWritten)];
  return above.every((layer, index) => layer === layers.possible.above[index])
    ? layers
    : { ...layers, above: layers.above.map(toWritten), possible: { below, above } };
});

const toWritten = oncePerObject((layer: PlayLayer): PlayLayer => {
  const { kind, vars, written = vars } = layer;
  if (kind !== 'loop_var') return written === vars ? layer : { ...layer, vars: written };
  const entries = vars.entries.map((entry) => ({ ...entry, value: asSensitive(entry.value) }));
  return { ...layer, vars: { ...vars, entries } };
});
