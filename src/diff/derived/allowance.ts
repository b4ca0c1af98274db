/**
 * Limits the total size of the results of templates that `diff` keeps and prints. One template can give a huge value on
 * each of thousands of hosts. A result beyond the limit is replaced by the marker `too-large`.
 */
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

/** The size of all results together, in characters. */
const maxResults = 50_000_000;
/** An old and a new result of this size together are kept even after `maxResults` is used up. */
const smallResults = 400;

const tooLarge: TemplateResult = { kind: 'too-large' };

export function createAllowance(): Allowance {
  const takeRoom = createRoom(maxResults, smallResults);
  return (old, current) => {
    const values = [old, current].flatMap((result) => (result.kind === 'value' ? result.node : []));
    if (takeRoom(values)) return [old, current];
    return [old.kind === 'value' ? tooLarge : old, current.kind === 'value' ? tooLarge : current];
  };
}

/**
 * The steps of the template engine that are charged for each item of an omitted result, to match the time that it
 * takes.
 */
const stepsForItem = 5;

/**
 * Wraps an allowance, so that each omitted result is charged to the interpreter's limit on the work. That result was
 * built in vain, and the same must not happen on thousands of hosts.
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
    if (!kept.includes(tooLarge)) return kept;
    for (const result of [old, current]) if (result.kind === 'value') charge(result.node);
    return kept;
  };
}
