/** Bounds the results that `diff` keeps and prints. */
import { createRoom } from '../../analysis/templates/result-room.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import type { FileInterpreter } from '../../formats/jinja/template-files.js';
import type { TemplateResult } from '../model/model.js';

/** Returns both results, or `tooLarge` in place of their values if there is no room for them. */
export type Allowance = (
  old: TemplateResult,
  current: TemplateResult,
) => readonly [old: TemplateResult, current: TemplateResult];

/** In characters. */
const maxResults = 50_000_000;
/** An old and a new result of this size together are kept even after `maxResults` is used up. */
const smallResults = 400;

const tooLarge: TemplateResult = { kind: 'too-large' };

export function createAllowance(): Allowance {
  const takeRoom = createRoom(maxResults, smallResults);
  return (old, current) => {
    const values = [old, current].flatMap((result) => (result.kind === 'value' ? result.node : []));
    return takeRoom(values) ? [old, current] : [withoutValue(old), withoutValue(current)];
  };
}

/** What an item of a result costs in time, in steps of the engine, which counts it as one. */
const stepsForItem = 5;

/**
 * An omitted result was built in vain. Its full cost is taken from the work that is left, so that
 * the same does not happen on thousands of hosts.
 */
export function chargingOmitted(allowance: Allowance, interpreter: FileInterpreter): Allowance {
  const charge = oncePerObject((node: Node) =>
    interpreter.finish(() => {
      walkNodes(node, () => {
        interpreter.spend(stepsForItem);
      });
      return null;
    }),
  );
  return (old, current) => {
    const kept = allowance(old, current);
    for (const result of kept.includes(tooLarge) ? [old, current] : [])
      if (result.kind === 'value') charge(result.node);
    return kept;
  };
}

function withoutValue(result: TemplateResult): TemplateResult {
  return result.kind === 'value' ? tooLarge : result;
}
