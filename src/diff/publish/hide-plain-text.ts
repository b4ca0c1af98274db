/**
 * When a change encrypts or decrypts a value, one side has the secret in plain text. This file hides every value that contains
 * that text. If a side lacks encrypted text that the other side has, it is *exposed*: the variables that only this side has are
 * hidden too, because they may be the same secrets.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { tagGroup } from '../../inventory/model/safe-name.js';
import { oncePerObject } from '../../base/data/memo.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import {
  displayChange,
  redactedDisplay,
  type DisplayedChange,
  type DisplayValue,
} from './display.js';
import { isCutFrom, losesNoSecret, successorOf } from './lost-words.js';
import { otherOf, sideKeys } from '../model/both.js';
import type {
  Diff,
  ReplacedText,
  Side,
  SideKey,
  DerivedValue,
  TemplateResult,
} from '../model/model.js';
import type { SecretTest } from '../model/secret-paths.js';
import { readsHiddenValue } from './hidden-reads.js';
import { createCopyHiders, type HideCopies } from './replaced-text.js';

/** Formats the values of a diff. `redactedSides` are those of its exposed sides that had something to hide. */
export function hidePlainText({ changes, sides, exposedSides: exposed, replacedTexts }: Diff): {
  readonly changes: readonly DisplayedChange[];
  readonly redactedSides: readonly SideKey[];
} {
  const redactedSides: SideKey[] = [];
  let shown: readonly DisplayedChange[] = changes.map(displayChange);
  for (const key of exposed) {
    const hidden = hideSide(shown, sides[key], key);
    if (shown.some((change, index) => change !== hidden[index])) redactedSides.push(key);
    shown = hidden;
  }
  const hiders = createCopyHiders(replacedTexts);
  for (const key of replacedTexts.length === 0 ? [] : sideKeys) {
    const hidden = shown.map((change) => hideCopiesIn(change, key, hiders[key]));
    const isReplacedSide = replacedTexts.some(({ side }) => side === key);
    if (isReplacedSide && shown.some((change, index) => change !== hidden[index]))
      redactedSides.push(key);
    shown = hidden;
  }
  return { changes: shown, redactedSides: [...new Set(redactedSides)] };
}

/** A change with nothing to hide is returned as the same object. */
function hideCopiesIn(change: DisplayedChange, key: SideKey, hide: HideCopies): DisplayedChange {
  const hasCopy = (text: string): boolean => hide(text) !== text;
  const { subject, name, [key]: aspect } = change;
  const value = aspect?.value;
  const texts = value?.nodes ? textsIn(value.nodes.compared) : [value?.text ?? value?.json ?? ''];
  let shown = change;
  if (aspect !== undefined && value?.holdsPlainText === true && texts.some(hasCopy))
    shown = hideResults({ ...shown, [key]: { ...aspect, value: redactedDisplay } }, key);
  // A group of `keyed_groups` may be named after the value.
  if (subject === 'group' && hasCopy(name)) shown = { ...shown, name: redacted };
  const results = (change.derived ?? []).flatMap(({ results }) =>
    results.map((result) => result[key]),
  );
  // A template may compute something from the plain text, whichever change it is listed under.
  const readsCopy = (result: TemplateResult): boolean =>
    ('node' in result && textsIn(result.node).some(hasCopy)) ||
    ('origin' in result && readsHiddenValue(result.origin, toCopyTest(hide)));
  return results.some(readsCopy) ? hideResults(shown, key) : shown;
}

const toCopyTest = /* @__PURE__ */ oncePerObject(
  (hide: HideCopies): SecretTest =>
    (_path, { value }) =>
      hide(String(value)) !== String(value),
);

/** The strings of the variables that are hidden on an exposed side, to be hidden wherever they are read. */
export function listSuspectedTexts(diff: Diff): readonly ReplacedText[] {
  if (diff.exposedSides.length === 0) return [];
  const hidden = hidePlainText(diff).changes;
  return diff.changes.flatMap((change, index) =>
    diff.exposedSides.flatMap((side) => {
      const value = change[side]?.value;
      if (value?.kind !== 'node' || hidden[index]?.[side]?.value?.isSecret !== true) return [];
      return textsIn(value.node)
        .filter((text) => !holdsTemplate(text) && !losesNoSecret(text, successorOf('')))
        .map((text): ReplacedText => ({ text, side, isSuspected: true }));
    }),
  );
}

/** A change with nothing to hide is returned as the same object. */
function hideSide(
  changes: readonly DisplayedChange[],
  side: Side,
  key: SideKey,
): readonly DisplayedChange[] {
  const computed = computedNames(side);
  const composed = new Set(side.resolved.inventory.ansible.compose.map(({ name }) => name));
  return changes.map((change) => {
    const { subject, name, keys, cause, [key]: aspect, [otherOf(key)]: counterpart } = change;
    if (aspect === undefined) return change;
    let shown = change;
    if (subject === 'group' && computed.has(name)) shown = { ...shown, name: redacted };
    // A condition may compare a variable with the plain text.
    if (cause?.kind === 'groups') shown = { ...shown, cause: { ...cause, name: redacted } };
    // The text of a service or an export has no value that could be paired with a secret.
    const stays =
      subject === 'variable'
        ? change.isSameLayer === true && counterpart?.value && !composed.has(keys[0] ?? '')
        : isPlainEdit(aspect.value, counterpart?.value);
    return stays || aspect.value?.holdsPlainText !== true || isHarmlessLoss(change, key)
      ? shown
      : hideResults({ ...shown, [key]: { ...aspect, value: redactedDisplay } }, key);
  });
}

/** Whether a variable that the other side lacks is a quantity, such as `720h`. */
function isHarmlessLoss(change: DisplayedChange, key: SideKey): boolean {
  const aspect = change[key];
  const counterpart = change[otherOf(key)];
  if (
    change.subject !== 'variable' ||
    aspect?.value === undefined ||
    counterpart?.value !== undefined
  )
    return false;
  const { json, words } = aspect.value;
  return json === words && /\d/.test(json) && losesNoSecret(json, successorOf(''));
}

function hideResults(change: DisplayedChange, key: SideKey): DisplayedChange {
  const isShown = ({ results }: DerivedValue): boolean =>
    results.some((result) => result[key].kind !== 'secret');
  if (change.derived?.some(isShown) !== true) return change;
  const derived = change.derived.map((value) => ({
    ...value,
    results: value.results.map((result) => ({ ...result, [key]: { kind: 'secret' } })),
    ...(key === 'new' && { notes: [], lacksPlayVariables: false }),
  }));
  return { ...change, derived };
}

/** Whether `counterpart` is a literal of the same kind, and not just `value` with a possible secret cut out. */
function isPlainEdit(
  value: DisplayValue | undefined,
  counterpart: DisplayValue | undefined,
): boolean {
  if (value === undefined || counterpart?.holdsPlainText !== true) return false;
  const { json, words, isSecret } = counterpart;
  // The two forms differ if the value is unsafe, or if a part of it is not known yet.
  if (isSecret || json !== words || holdsTemplate(json)) return false;
  if (isNumber(json) && isNumber(value.json)) return true;
  // The first character tells strings, lists and maps apart.
  return json.startsWith(value.json.charAt(0)) && !isCutFrom(json, value.json);
}

function isNumber(json: string): boolean {
  return !Number.isNaN(Number(json));
}

/** The groups whose names `keyed_groups` computes from values. */
function computedNames({ resolved: { groups, inventory } }: Side): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { name, hosts, children } of groups.values()) {
    const isKeyed = [...hosts.values()].some(({ section }) => section === 'keyed_groups');
    if (isKeyed || [...children.values()].some(({ text }) => holdsTemplate(text))) names.add(name);
  }
  for (const tag of inventory.tags.keys()) names.delete(tagGroup(tag, inventory.ansible));
  return names;
}
