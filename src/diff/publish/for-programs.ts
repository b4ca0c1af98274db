/**
 * Prepares the changes of an inventory for JSON. Only encrypted and sensitive values are hidden, and templates have
 * their whole results.
 */
import { withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';
import { originData } from '../../query/explain/explain-text.js';
import type { Allowance } from '../derived/allowance.js';
import { joinResults } from '../derived/collect.js';
import { jsonOfNode } from '../inventory/compared-values.js';
import type { DerivedValue, TemplateResult } from '../model/model.js';
import type {
  ChangesForPrograms,
  ListedChange,
  ListedDerived,
  ListedResult,
} from '../model/review.js';
import { type DisplayedChange, redactedDisplay } from './display.js';
import { headOf } from './places.js';
import { listNotes } from './word-reasons.js';

/** `allowance` limits the total size of the results of templates. */
export function listChanges(
  changes: readonly DisplayedChange[],
  notices: readonly DisplayedChange[],
  allowance: Allowance,
): ChangesForPrograms {
  const list = (change: DisplayedChange): ListedChange => ({
    ...headOf(change, 'json'),
    origins: change.origins?.map(originData),
    derived: change.derived?.map((value) => listDerived(value, allowance)),
  });
  return { changes: changes.map(list), notices: notices.map(list) };
}

function listDerived(value: DerivedValue, allowance: Allowance): ListedDerived {
  const { name, keys, isConnection, results } = value;
  return {
    name,
    keys,
    connection: isConnection,
    notes: listNotes(value).map(({ text }) => text),
    results: (joinResults(results) ?? []).map((result) => {
      const [old, current] = allowance(result.old, result.new);
      return { old: listResult(old), new: listResult(current), hosts: result.hosts };
    }),
  };
}

function listResult(result: TemplateResult): ListedResult {
  switch (result.kind) {
    case 'value':
      return { value: jsonOfNode(withoutUnsafeMarks(result.node)) };
    case 'unknown':
      return { unknown: result.reason };
    case 'too-large':
      return {
        unknown: 'omitted, because the results exceed the limit on their size',
        too_large: true,
      };
    case 'omit':
      return { omitted: true };
    case 'secret':
      return { value: redactedDisplay.json, redacted: true };
  }
}
