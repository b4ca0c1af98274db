/**
 * Hides the plain text of secrets in the changes of an inventory. When a change encrypts or decrypts a value, the old
 * or the new side has the secret in plain text, and a review must not print it:
 *
 *     old   password: hunter2
 *     new   password: !vault …
 *
 * - The rule for *exposed* sides: a side is exposed if it lacks encrypted text that the other side has. Any of its
 *   values may be that secret, so they are hidden unless they are ordinary edits.
 * - The rule for *copies*: if the plain text is known, as when `pin 1234` becomes `pin {{ vault_pin }}`, every value
 *   that contains `1234` is hidden.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { tagGroup } from '../../inventory/model/safe-name.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import {
  displayChange,
  redactedDisplay,
  type DisplayedChange,
  type DisplayValue,
} from './display.js';
import { isCutFrom, mayBePlainSecret, suspectTexts } from './lost-words.js';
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

/**
 * Formats the changes for printing, and applies both rules. `redactedSides` are the sides on which the possible plain
 * text of a secret was hidden. A side may be listed twice.
 */
export function hidePlainText({ changes, sides, exposedSides, replacedTexts }: Diff): {
  readonly changes: readonly DisplayedChange[];
  readonly redactedSides: readonly SideKey[];
} {
  const redactedSides: SideKey[] = [];
  let shown = changes.map(displayChange);
  /** Applies a rule to all changes, and says whether it has hidden anything. */
  const applyRule = (rule: Rule): boolean => {
    const before = shown;
    shown = before.map(rule);
    return shown.some((change, index) => change !== before[index]);
  };
  for (const side of exposedSides)
    if (applyRule(createExposedRule(sides[side], side))) redactedSides.push(side);
  // `replacedTexts` are the known plain texts. A hider replaces them in any text of its side.
  const hiders = createCopyHiders(replacedTexts);
  // Copies are hidden on both sides, but only a side that had the plain text is reported as redacted.
  for (const side of replacedTexts.length === 0 ? [] : sideKeys) {
    const hasHidden = applyRule(createCopyRule(hiders[side], side));
    if (hasHidden && replacedTexts.some((replaced) => replaced.side === side))
      redactedSides.push(side);
  }
  return { changes: shown, redactedSides };
}

/** Hides something on one side of a change. Returns the same object if there is nothing to hide. */
type Rule = (change: DisplayedChange) => DisplayedChange;

/** Hides the values that contain a known plain text, and the results of the templates that read such a value. */
function createCopyRule(hide: HideCopies, side: SideKey): Rule {
  const hasCopy = (text: string): boolean => hide(text) !== text;
  const isCopy: SecretTest = (_path, { value }) => hasCopy(String(value));
  // A template may compute something from the plain text, whichever change it is listed under.
  const readsCopy = (result: TemplateResult): boolean =>
    ('node' in result && textsIn(result.node).some(hasCopy)) ||
    ('origin' in result && readsHiddenValue(result.origin, isCopy));
  return (change) => {
    const { subject, name, derived = [] } = change;
    const value = change[side]?.value;
    const texts = value?.nodes ? textsIn(value.nodes.compared) : [value?.text ?? value?.json ?? ''];
    let shown = value?.holdsPlainText && texts.some(hasCopy) ? hideValue(change, side) : change;
    // A group of `keyed_groups` may be named after the value.
    if (subject === 'group' && hasCopy(name)) shown = { ...shown, name: redacted };
    // `derived` has the values of other variables whose templates read the changed one.
    const isCopyRead = derived.some(({ results }) =>
      results.some((result) => readsCopy(result[side])),
    );
    return isCopyRead ? hideResults(shown, side) : shown;
  };
}

/** The strings of the variables that are hidden on an exposed side, to be hidden wherever they are read. */
export function listSuspectedTexts(diff: Diff): readonly ReplacedText[] {
  if (diff.exposedSides.length === 0) return [];
  const afterHiding = hidePlainText(diff).changes;
  return diff.changes.flatMap((change, index) =>
    diff.exposedSides.flatMap((side) => {
      const value = change[side]?.value;
      if (value?.kind !== 'node' || afterHiding[index]?.[side]?.value?.isSecret !== true) return [];
      // This value is hidden, so each of its strings may be the secret, unless it is a template.
      const literals = textsIn(value.node).filter((text) => !holdsTemplate(text));
      return suspectTexts(literals, side);
    }),
  );
}

/** Hides whatever may be the plain text of a secret on an exposed side. */
function createExposedRule(inventorySide: Side, side: SideKey): Rule {
  const keyedGroups = listKeyedGroups(inventorySide);
  const composedNames = new Set(
    inventorySide.resolved.inventory.ansible.compose.map(({ name }) => name),
  );
  return (change) => {
    if (change[side] === undefined) return change;
    const { subject, name, keys: variablePath, cause, isSameLayer } = change;
    let shown = change;
    // A group of `keyed_groups` may be named after the plain text.
    if (subject === 'group' && keyedGroups.has(name)) shown = { ...shown, name: redacted };
    // The `cause` says why the value has changed. If that is an entry of the inventory's `groups`, its name quotes a
    // condition, which may compare a variable with the plain text.
    if (cause?.kind === 'groups') shown = { ...shown, cause: { ...cause, name: redacted } };
    const { value } = change[side];
    // Only a value that shows a string or a number can be the plain text.
    if (!value?.holdsPlainText) return shown;
    const counterpart = change[otherOf(side)]?.value;
    // `isSameLayer` is only known for variables. For a service or an export, only the two values can show that the
    // change is an ordinary edit.
    if (subject !== 'variable')
      return isPlainEdit(value, counterpart) ? shown : hideValue(shown, side);
    // A variable is harmless if the same layer (such as one file) sets it on both sides and `compose` does not compute
    // it, or if it is a quantity that only this side has.
    const isHarmless = counterpart
      ? isSameLayer && !composedNames.has(variablePath[0] ?? '')
      : isQuantity(value);
    return isHarmless ? shown : hideValue(shown, side);
  };
}

/**
 * Whether a value is a harmless number, such as `8080` or `720h`. `words` is the value as it is printed for people, and
 * differs from `json` if a part is hidden.
 */
function isQuantity({ json, words }: DisplayValue): boolean {
  return json === words && /\d/.test(json) && !mayBePlainSecret(json);
}

function hideValue(change: DisplayedChange, side: SideKey): DisplayedChange {
  return hideResults({ ...change, [side]: { ...change[side], value: redactedDisplay } }, side);
}

/** Hides one side of the values that templates derive from a change. */
function hideResults(change: DisplayedChange, side: SideKey): DisplayedChange {
  const isShown = ({ results }: DerivedValue): boolean =>
    results.some((result) => result[side].kind !== 'secret');
  if (change.derived?.some(isShown) !== true) return change;
  const derived = change.derived.map((value) => ({
    ...value,
    results: value.results.map((result) => ({ ...result, [side]: { kind: 'secret' } })),
    // The remarks on how the results were computed are dropped together with the new results.
    ...(side === 'new' && { notes: [], lacksPlayVariables: false }),
  }));
  return { ...change, derived };
}

/** Whether `counterpart` is a literal of the same kind, and not just `value` with a possible secret cut out. */
function isPlainEdit(value: DisplayValue, counterpart: DisplayValue | undefined): boolean {
  if (counterpart?.holdsPlainText !== true) return false;
  const { json, words, isSecret } = counterpart;
  // `json` and `words` differ if the value is `!unsafe`, or if a part of it is hidden or not known yet.
  if (isSecret || json !== words || holdsTemplate(json)) return false;
  if (isNumber(json) && isNumber(value.json)) return true;
  // The first character tells strings, lists and maps apart.
  return json.startsWith(value.json.charAt(0)) && !isCutFrom(json, value.json);
}

function isNumber(json: string): boolean {
  return !Number.isNaN(Number(json));
}

/** The groups whose names `keyed_groups` computes from values. */
function listKeyedGroups({ resolved: { groups, inventory } }: Side): ReadonlySet<string> {
  const names = new Set<string>();
  for (const { name, hosts, children } of groups.values()) {
    const isKeyed = [...hosts.values()].some(({ section }) => section === 'keyed_groups');
    if (isKeyed || [...children.values()].some(({ text }) => holdsTemplate(text))) names.add(name);
  }
  for (const tag of inventory.tags.keys()) names.delete(tagGroup(tag, inventory.ansible));
  return names;
}
