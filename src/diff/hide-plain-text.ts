/**
 * Hides everything on one side of a diff that could be the plain text of a secret, or be computed
 * from it: strings and numbers of values, inline templates, conditions, and names of keyed groups.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { tagGroup } from '../model/safe-name.js';
import { redacted } from '../secrecy/secrecy.js';
import { redactedDisplay } from './display.js';
import type { Change, Side, SideKey } from './model.js';

/** A change with nothing to hide is returned as the same object. */
export function hidePlainText(
  changes: readonly Change[],
  side: Side,
  key: SideKey,
): readonly Change[] {
  const computed = computedNames(side);
  return changes.map((change) => {
    const { subject, name, cause, [key]: aspect } = change;
    if (aspect === undefined) return change;
    let shown = change;
    if (aspect.value?.holdsPlainText === true)
      shown = { ...shown, [key]: { ...aspect, value: redactedDisplay } };
    if (subject === 'group' && computed.has(name)) shown = { ...shown, name: redacted };
    // A condition may compare a variable with the plain text.
    if (cause?.kind === 'groups') shown = { ...shown, cause: { ...cause, name: redacted } };
    return shown;
  });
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
