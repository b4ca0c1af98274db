/** A play without hosts is compared for a made-up host. That is needless if another environment has real hosts for it. */
import type { Step } from '../../analysis/traces/steps.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Difference } from '../tasks/differences.js';
import type { Findings } from './compare-sides.js';

/** Returns a function that leaves such hosts out of one of `all`. */
export function openStandInFilter(all: readonly Findings[]): (findings: Findings) => Findings {
  return (findings) => {
    const { calls } = findings;
    if (calls === undefined || all.length === 1) return findings;
    const isNeedless = (step: Step): boolean =>
      !listPlayed(findings).has(keyOfPlay(step)) &&
      all.some((other) => listPlayed(other).has(keyOfPlay(step)));
    const isKept = ({ standIn, calls: { old, new: current } }: Difference): boolean =>
      standIn === undefined || ![old, current].some((call) => call && isNeedless(call.step));
    const compared = {
      ...calls.compared,
      differences: calls.compared.differences.filter(isKept),
    };
    return { ...findings, calls: { ...calls, compared } };
  };
}

/** The compared plays that have known hosts. */
const listPlayed = oncePerObject(({ calls }: Findings): ReadonlySet<string> => {
  const playbooks = calls?.sides.new.inventory.unknownHosts
    ? []
    : (calls?.compared.playbooks ?? []);
  const steps = playbooks.flatMap(({ standIn, stops }) =>
    standIn === undefined ? [...stops.old, ...stops.new].map(({ step }) => step) : [],
  );
  return new Set(steps.map(keyOfPlay));
});

function keyOfPlay({ play: { node } }: Step): string {
  return `${node.source.name}:${node.start}`;
}
