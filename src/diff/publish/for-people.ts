/**
 * Prepares the changes of an inventory for text and Markdown. It groups those that are shown as one, such as the
 * same new value on many hosts, and then hides the secrets in the values that are printed.
 */
import { isOldCoreNote } from '../../analysis/templates/notes.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { exportOriginText } from '../../query/explain/explain-text.js';
import { maxShortChange } from '../model/change-line.js';
import type { ChangesForPeople, ShownChange } from '../model/review.js';
import type { SecretTest } from '../model/secret-paths.js';
import type { DisplayedChange, DisplayValue } from './display.js';
import { hideVariable } from './hide-variables.js';
import { groupByHosts, withoutEchoes } from './host-groups.js';
import { compareItems, listItems } from './item-differences.js';
import { partDifference } from './part-differences.js';
import { headOf } from './places.js';
import { showDerived } from './show-derived.js';
import { splitBy } from '../model/lists.js';

/** `isSecret` tests for the values that are hidden because of their use or origin. */
export function showChanges(
  changes: readonly DisplayedChange[],
  notices: readonly DisplayedChange[],
  isSecret: SecretTest,
): ChangesForPeople {
  const bySubject = groupedBy(changes, ({ subject }) =>
    subject === 'host' || subject === 'variable' ? subject : 'other',
  );
  const similarHosts = splitBy(
    bySubject.get('host') ?? [],
    ({ action, name, switched, tags = [] }) =>
      action === 'renamed' ? `renamed ${name}` : JSON.stringify([action, switched, tags]),
  );
  const show = (change: DisplayedChange): ShownChange =>
    showChange(hideVariable(change, isSecret), isSecret);
  return {
    hosts: similarHosts.map(([first, ...others]) => ({
      changes: [headOf(first, 'words'), ...others.map((change) => headOf(change, 'words'))],
      derived: showDerived([first, ...others], isSecret),
    })),
    variables: groupByHosts(withoutEchoes(bySubject.get('variable') ?? [])).map((group) => ({
      ...group,
      changes: group.changes.map(show),
    })),
    others: bySubject.get('other')?.map(show) ?? [],
    notices: notices.map((notice) => headOf(notice, 'words')),
    note: changes
      .flatMap(({ derived = [] }) => derived.flatMap(({ notes }) => notes))
      .find(isOldCoreNote)?.text,
  };
}

function showChange(change: DisplayedChange, isSecret: SecretTest): ShownChange {
  const [old, current] = [change.old?.value, change.new?.value];
  const isHidden = showsNothing([old, current]);
  const isLong = (old?.words.length ?? 0) + (current?.words.length ?? 0) > maxShortChange;
  return {
    ...headOf(change, 'words'),
    isHidden,
    parts:
      old && current && isLong && !isHidden
        ? (compareItems(old, current) ?? partDifference(old, current))
        : undefined,
    origins: change.origins?.map(exportOriginText) ?? [],
    derived: showDerived([change], isSecret),
  };
}

/**
 * Whether all that can be shown is that the values differ. That holds if both have secrets and look the same. It
 * also holds if one is hidden whole and the other is a list, which would be printed with all its unchanged items.
 */
function showsNothing(
  values: readonly [DisplayValue | undefined, DisplayValue | undefined],
): boolean {
  if (!values.every((value) => value?.isSecret === true || value?.words === redacted)) return false;
  const hasItems = values.some((value) => value && (listItems(value)?.length ?? 0) > 1);
  return (
    values[0]?.words === values[1]?.words ||
    (hasItems && values.some((value) => value?.words === redacted))
  );
}
