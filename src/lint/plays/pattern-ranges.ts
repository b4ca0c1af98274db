/**
 * Finds a range of names in the `hosts` of a play:
 *
 *     hosts: node[05:12]    # not node05 to node12, but the positions 5 to 12 of the group `node`
 *
 * Only an inventory expands such a range. In a pattern, brackets at the end count positions, and elsewhere they stand
 * for one character, as in a shell. The brackets are taken for a range if a number has a leading zero, or if the first
 * and the last name are hosts. If the group has all these positions too, as with `web[1:2]`, they may be meant, and the
 * finding is a hint.
 */
import { matchHosts } from '../../ansible/output/host-pattern.js';
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import { listPatternParts } from '../../analysis/playbooks/named-targets.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { Spanned } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import { expandRange } from '../../inventory/model/host-range.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { hintIf } from './shape-findings.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { keyOfSpan } from '../../analysis/playbooks/model.js';

/** Such as `[05:12]`, `[1-3]`, `[0:8:2]` or `[a:f]`. */
const range = /\[(?:\d+[:-]\d+|[a-z]:[a-z])(?::\d+)?\]/i;
/** Such as `[05:12]`, but not `[0:12]`. */
const paddedRange = /\[0\d+[:-]/;
/** A name and the positions after it, such as `web[1:2]`. */
const subscript = /^(.+)\[\d+[:-]\d+\]$/;
/** The dash in `[1-3]`. */
const dashInRange = /(?<=\[\d+)-(?=\d+\])/g;

export function findPatternRanges(
  { project }: LintedFiles,
  { resolved }: LintedHosts,
): readonly Foldable[] {
  const parts = project.plays
    .flatMap(listPatternParts)
    .filter(({ value }) => range.test(value) && !value.startsWith('~'));
  if (parts.length === 0) return [];
  const inventory = readBack(resolved);
  // A play that is imported twice has its pattern twice.
  return firstOfEach(parts, ({ span }) => keyOfSpan(span)).flatMap((part) =>
    checkPart(part, inventory),
  );
}

function checkPart(part: Spanned<string>, inventory: ReadInventory): Foldable | [] {
  const expansion = expandRange(part.value.replace(dashInRange, ':'));
  if (!expansion.ok) return [];
  const names = expansion.value;
  const isPadded = paddedRange.test(part.value);
  const endsAreHosts = [names[0], names.at(-1)].every((name) => inventory.hosts.has(name ?? ''));
  if (!isPadded && !endsAreHosts) return [];
  const meantHosts = new Set(names.filter((name) => inventory.hosts.has(name)));
  const selected = matchHosts(inventory, [part]).value;
  // The pattern happens to select just the hosts of the range.
  if (
    meantHosts.size > 0 &&
    selected.length === meantHosts.size &&
    selected.every((host) => meantHosts.has(host))
  )
    return [];
  const group = subscript.exec(part.value)?.[1];
  const meaning =
    group === undefined
      ? 'the brackets stand for one character'
      : `it counts positions in \`${group}\``;
  const outcome = selected.length === 0 ? 'matches no host' : `matches ${someNames(selected)}`;
  const message = `\`${part.value}\` is not a range of names in a play: ${meaning}, so it ${outcome}`;
  const help =
    names.length <= 3
      ? `if you mean the names, write \`${names.join(',')}\``
      : 'if you mean the names, put the range into a group of the inventory, and name that group here';
  const finding = diagnostic('lint/range-in-pattern', part.span, message, { help });
  const mayBePositions = !isPadded && group !== undefined && selected.length === names.length;
  return { diagnostic: hintIf(mayBePositions, finding) };
}
