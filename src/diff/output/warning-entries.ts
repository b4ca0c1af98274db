/**
 * Writes the section "Warnings" of `--fail-on warning`. Warnings with the same code, subject and description are one
 * entry, with all their places:
 *
 *     ? CODE: SUBJECT (did you mean NAME?)  in staging  site.yml:4
 *         DESCRIPTION
 */
import { type ShownWarning, splitBy, unite, type Group } from '../model/review.js';
import { aside, at, keepFirst, remark, row, type Entry } from './page.js';
import type { MergedReview, WithInventories } from './merged-review.js';
import { inInventories } from './merged-review.js';
import { nameSome } from '../../base/text/some-names.js';

/** Without `-v`, the section has at most this many entries. */
const maxEntries = 20;

const howToAccept =
  'to accept a warning, add `# inventory-script: ignore CODE` above its line of YAML, or `CODE = hint` below `[inventory_script_lint]` in ansible.cfg';

export function listWarningEntries(merged: MergedReview): readonly Entry[] {
  const groups = splitBy(
    merged.warnings,
    ({ code, subject = '', description }) => `${code} ${subject} ${description}`,
  );
  const entries = groups.map((group) => describeWarning(merged, group));
  if (entries.length === 0) return [];
  return [
    ...keepFirst(entries, merged.isVerbose ? Infinity : maxEntries),
    [row(' ', [howToAccept])],
  ];
}

function describeWarning(merged: MergedReview, group: Group<WithInventories<ShownWarning>>): Entry {
  const [{ code, subject, suggestion, description, remark: addition = '' }] = group;
  const inventories = unite(group, (warning) => warning.inventories);

  const places = group.map(({ place }) => at(place).text);
  const didYouMean = suggestion === undefined ? '' : ` (did you mean ${suggestion}?)`;
  return [
    row('?', [
      subject === undefined ? code + didYouMean : `${code}: ${subject}${didYouMean}`,
      // The inventories are only named if some lack the warning.
      inventories.length < merged.reviews.length ? inInventories(inventories, String).trim() : '',
      aside(nameSome(places, merged.isVerbose ? Infinity : 3)),
    ]),
    remark(`${description} ${addition}`.trim()),
  ];
}
