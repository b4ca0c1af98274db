/**
 * Words the *derived* values of a change for people. If `port` changes and `url` is `"http://web:{{ port }}"`, the
 * review shows the old and new result for `url` too. A result is hidden if its template reads anything that the
 * review hides.
 */
import { isOldCoreNote } from '../../analysis/templates/notes.js';
import { hideValues } from '../../analysis/templates/obstacles.js';
import { memo } from '../../base/data/memo.js';
import { withoutWrittenSecrets } from '../../base/diagnostics/conceal-plain.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { shorten } from '../../base/text/shorten.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapScalars } from '../../formats/yaml/walk.js';
import { contrast, maxValueLength } from '../model/change-line.js';
import { joinDerived, joinResults, keyOfWholeResult } from '../derived/collect.js';
import type { Change, DerivedResult, DerivedValue, Note, TemplateResult } from '../model/model.js';
import type { ShownDerived, ShownResult } from '../model/review.js';
import type { SecretTest } from '../model/secret-paths.js';
import { displayNode } from './display.js';
import { hideNode } from './hide-variables.js';
import { readsHiddenValue } from './hidden-reads.js';
import { listNotes } from './word-reasons.js';
import { itemAt } from '../../base/data/arrays.js';
import { unite } from '../model/lists.js';

/** With more different results than this, one of them is shown as an example. */
const maxResults = 3;

/** For changes that are shown as one. Undefined if no template reads them. */
export function showDerived(
  changes: readonly Pick<Change, 'derived' | 'cause'>[],
  isSecret: SecretTest,
): ShownDerived | undefined {
  const values = joinDerived(changes.flatMap(({ derived = [] }) => derived));
  if (values.length === 0) return undefined;
  const isInPlays = changes.some(({ cause }) => cause?.plays !== undefined);
  const notes = values.flatMap(listNotes).filter((note) => !isOldCoreNote(note));
  return {
    isInPlays,

    results: values.flatMap((value) => showResults(value, isInPlays, isSecret)),
    notes: unite(notes, hideComputedName),
  };
}

function showResults(
  { name, keys, results }: DerivedValue,
  isInPlays: boolean,
  isSecret: SecretTest,
): readonly ShownResult[] {
  const byResult = new Map<string, ShownResult['words']>();
  const show = (result: DerivedResult): ShownResult => ({
    name,
    words: memo(byResult, keyOfWholeResult(result), () => describe(result, keys, isSecret)),
    hosts: result.hosts,
  });
  // Hosts whose results read the same share a row. `joined` is undefined if that leaves more than `maxResults` rows.
  const joined = joinResults(results, (result) => JSON.stringify(show(result).words), maxResults);
  if (joined !== undefined) return joined.map(show);
  // `exampleOf` counts the hosts. Several plays may report the same host, which must count only once.
  const exampleOf = isInPlays
    ? new Set(results.flatMap(({ hosts }) => hosts)).size
    : results.reduce((sum, { hosts }) => sum + hosts.length, 0);
  return [{ ...show(itemAt(results, 0)), exampleOf }];
}

function describe(
  { old, new: current }: DerivedResult,
  keys: readonly string[],
  isSecret: SecretTest,
): ShownResult['words'] {
  if (old.kind === 'secret' && current.kind === 'secret') return 'may change (secret, not shown)';
  if ((old.kind === 'unknown' || old.kind === 'secret') && current.kind === 'unknown')
    return `may change (not known: ${shorten(explainUnknown(current, isSecret), maxValueLength)})`;
  if (old.kind === 'too-large' && current.kind === 'too-large')
    return 'different value (too large to show)';
  const [before, after] = [wordsOf(old, keys, isSecret), wordsOf(current, keys, isSecret)];
  return before === after ? 'different value (not shown)' : contrast(before, after);
}

function wordsOf(result: TemplateResult, keys: readonly string[], isSecret: SecretTest): string {
  switch (result.kind) {
    case 'value': {
      if (readsHiddenValue(result.origin, isSecret)) return redacted;
      const shown = hideNode(result.node, keys, isSecret);
      // Secrets are hidden first: text with `{{ … }}` is recognised as a password only while it is marked as unsafe,
      // and `toPublishedScalar` takes that mark away.
      return displayNode(mapScalars(hidePlainSecrets(shown, keys), toPublishedScalar)).words;
    }
    case 'unknown':
      return `(not known: ${explainUnknown(result, isSecret)})`;
    case 'too-large':
      return '(too large to show)';
    case 'omit':
      return '(omitted)';
    case 'secret':
      return redacted;
  }
}

/** Why a result is not known. The message may quote a value, which is taken out if the template reads a hidden one. */
function explainUnknown(
  { origin, obstacle }: Extract<TemplateResult, { kind: 'unknown' }>,
  isSecret: SecretTest,
): string {
  const { isWritten } = origin.evaluated[origin.side].evaluator;
  return (readsHiddenValue(origin, isSecret) ? hideValues(obstacle, isWritten) : obstacle).message;
}

/** The text of a template may be a whole configuration file, with `password = …` in it. */
function toPublishedScalar(node: Node): Node {
  return node.kind === 'string' || node.kind === 'unsafe'
    ? { ...node, kind: 'string', value: withoutWrittenSecrets(node.value) }
    : node;
}

function hideComputedName({ text, computedName }: Note): string {
  return computedName === undefined ? text : text.replace(`\`${computedName}\``, redacted);
}
