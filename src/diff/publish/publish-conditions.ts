/**
 * Words the conditions of tasks for a review, without secrets: those of `when`, of `assert`, and of keywords such as
 * `failed_when`. An edited `when` gives "when  use_tls → use_tls and is_public", and a new one "now only if use_tls".
 */
import type { Check } from '../../analysis/catalog/model.js';
import { shorten } from '../../base/text/shorten.js';
import { showCode, showCondition } from '../../query/render/show-content.js';
import { mapBoth, otherOf, type Both, keepUnshared } from '../model/both.js';
import { contrast, line, type ChangeLine } from '../model/change-line.js';
import type { SideKey } from '../model/model.js';
import type { HidingRules } from './hiding-rules.js';
import type { OpenCondition } from '../../analysis/host-files/model.js';
import { unite } from '../model/lists.js';

const maxLength = 160;

/** Matches `stage` and `'prod'` in `stage == 'prod'`. */
const stringOrName = /'[^']*'|"[^"]*"|\w+/g;

/** A longer pair of conditions takes a line for each. */
const maxOnOneLine = 90;

/**
 * Shows one condition of the side `key`. `hideCopies` hides the texts that are known to be secrets. If the change
 * encrypts or decrypts something, the side that may have the plain text is in `redactedSides`, and all strings in its
 * conditions are hidden.
 */
export function publishCondition(
  code: string,
  key: SideKey,
  { redactedSides, hideCopies }: HidingRules,
): string {
  const shown = hideCopies[key](showCondition(code));
  return redactedSides.has(key) ? showCode(shown, true) : shown;
}

/** The conditions that only one side has. */
function publishEdited(
  conditions: Both<readonly string[]>,
  hiding: HidingRules,
): Both<readonly string[]> {
  return mapBoth(keepUnshared(conditions), (codes, key) =>
    codes.map((code) => publishCondition(code, key, hiding)),
  );
}

/** Says how the conditions under which a task runs have changed. Undefined if both sides have the same. */
export function publishWhen(
  conditions: Both<readonly string[]>,
  hiding: HidingRules,
): string | undefined {
  // A string of a `when` may be the plain text of a secret only if a variable has taken its place:
  //
  //     key == 'abc'  →  key == vault_key    the old side stays redacted, since the new side has a new name
  //     key == 'abc'  →  key == 'xyz'        neither side does
  const unsharedTokens = keepUnshared<string>(
    mapBoth(conditions, (codes) => codes.join(' ').match(stringOrName) ?? []),
  );
  // A token that starts with no quote is a name.
  const redactedSides = new Set(
    [...hiding.redactedSides].filter((key) =>
      unsharedTokens[otherOf(key)].some((token) => /^\w/.test(token)),
    ),
  );
  const { old, new: current } = mapBoth(
    publishEdited(conditions, { ...hiding, redactedSides }),
    (codes) =>
      codes
        .map((code) => (codes.length > 1 && code.includes(' or ') ? `(${code})` : code))
        .join(' and '),
  );
  // If edited conditions look the same, they differ only in a hidden part.
  if (old === current) return old === '' ? undefined : 'when  changed (not shown)';
  if (old === '') return `now only if ${current}`;
  if (current === '') return `no longer only if ${old}`;
  return `when  ${old} → ${current}`;
}

/**
 * The lines for a list of conditions, such as `that` of `assert`: the conditions that come or go, and those that get
 * another result. From `[a, b]` to `[a, c]`, `b` and `c` are shown.
 */
export function publishChecks(
  label: string,
  checks: Both<readonly Check[]>,
  hiding: HidingRules,
): readonly ChangeLine[] {
  const codes = mapBoth(checks, (list) => list.map(({ written }) => written));
  // `holds` is the result of a condition, and is undefined if only a run decides it.
  const oldResults = new Map(checks.old.map(({ written, holds }) => [written, holds]));
  const newResults = checks.new.flatMap(({ written, holds }) => {
    const heldBefore = oldResults.get(written);
    const isNewlyViolated = label === 'that' && holds === false && heldBefore !== false;
    const hasTurned = holds !== undefined && heldBefore === !holds;
    const code = shorten(publishCondition(written, 'new', hiding), maxLength);
    return isNewlyViolated || hasTurned ? line(' ', [label, code, `is now ${String(holds)}`]) : [];
  });
  return [...listEdits(label, publishEdited(codes, hiding)), ...newResults];
}

/** One replaced condition gives "old → new". Otherwise each removed and each added condition has its own line. */
function listEdits(
  label: string,
  { old, new: current }: Both<readonly string[]>,
): readonly ChangeLine[] {
  if (old.length !== 1 || current.length !== 1)
    return [
      ...old.map((code, index) => line('-', [label, shortenAgainst(code, current[index])])),
      ...current.map((code, index) => line('+', [label, shortenAgainst(code, old[index])])),
    ];
  const [before, after] = contrast(old.join(), current.join());
  if (before === after) return [line(' ', [label, before, 'changed (not shown)'])];
  return before.length + after.length <= maxOnOneLine
    ? [line(' ', [label, `${before} → ${after}`])]
    : [line('-', [label, before]), line('+', [label, after])];
}

/** Cuts a long condition down to the parts in which it differs from its counterpart. */
function shortenAgainst(code: string, counterpart = ''): string {
  return code.length <= maxLength ? code : contrast(code, counterpart)[0];
}

/**
 * The labels for the conditions that are written as no `when`, in the words of Ansible's users. The other kinds only
 * appear with `-v`.
 */
const labels: Readonly<Partial<Record<NonNullable<OpenCondition['kind']>, string>>> = {
  play: 'hosts chosen during the run',
  choice: 'file chosen during the run',
  rescue: 'rescue',
  once: 'run_once',
  kept: 'force: false',
};

/**
 * Words the conditions that only a run decides. `conditions` has all of them, `guards` those that are written as
 * `when`, and `labels` a short name for each of the others.
 */
export function publishGuards(
  conditions: readonly OpenCondition[],
): Record<'conditions' | 'guards' | 'labels', readonly string[]> {
  return {
    conditions: showConditions(conditions),
    // A `when` has its node in the field `when`. If only its text is kept, it has the kind `when` instead.
    guards: showConditions(conditions.filter(({ when, kind }) => when ?? kind === 'when')),
    labels: unite(conditions, ({ kind }) => (kind && labels[kind]) ?? []),
  };
}

export function showConditions(conditions: readonly OpenCondition[]): readonly string[] {
  return conditions.map(({ written }) => showCondition(written));
}
