/**
 * Finds hosts that an INI or YAML inventory lists twice in one group. Ansible silently makes one host of them:
 *
 *     [web]
 *     web1 ansible_host=192.0.2.1
 *     web1 ansible_host=192.0.2.2    # meant as `web2`
 *
 * The finding is a warning if the copies differ in their variables, or if the second copy stands where the next number
 * of a series is missing. Otherwise it is a hint. A host of a range, of another section or of another file is often
 * named again to add variables, so such copies differ only if they give one variable two values.
 */
import { hostsOf, patternOf } from '../../ansible/ask/outline/outline.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { hasRange } from '../../inventory/model/host-range.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listSections, type Section, portOf, writtenValue } from './inventory-lines.js';
import type { LintedFile } from './scanned-file.js';
import { keyOfSpan } from '../../analysis/playbooks/model.js';

/** Two lines of a group that have hosts in common. */
interface Repeat {
  readonly group: string;
  readonly earlier: Item;
  readonly line: Item;
  readonly hosts: readonly string[];
  /** True if `line` directly follows `earlier`, as if it had been copied from it. */
  readonly isAdjacent: boolean;
}

export function findDuplicateHosts({ scanned }: LintedFiles): readonly Foldable[] {
  return listFindings(scanned).map(({ group, earlier, line, hosts, finding }) => {
    // The same key twice in one YAML map is left to the rule for duplicate keys, if that rule reports it.
    const isSameKey =
      line.form !== 'ini' && line.parent === earlier.parent && line.key === earlier.key;
    const explainedBy = isSameKey ? [diagnostic('lint/duplicate-key', earlier, '')] : [];
    // The hints for one group in one file are printed as one.
    const fold = {
      key: `${group} ${line.source.path}`,
      name: line.key ?? '',
      hosts,
      describe: (_names: readonly string[], allHosts: readonly string[]) =>
        describeCopies(allHosts, group),
    };
    return { diagnostic: finding, explainedBy, ...(finding.severity === 'hint' && { fold }) };
  });
}

/** If `place` is the line of a host, or a variable in it, returns the warnings about a later copy of that host. */
export function listWarningsOfCopies(
  scanned: readonly LintedFile[],
  place: Span,
): readonly Diagnostic[] {
  return indexWarnings(scanned).get(keyOfSpan(place)) ?? [];
}

const indexWarnings = oncePerObject((scanned: readonly LintedFile[]) => {
  const index = new Map<string, Diagnostic[]>();
  for (const { earlier, finding } of listFindings(scanned))
    for (const item of finding.severity === 'warning' ? [earlier, ...earlier.children] : [])
      memo(index, keyOfSpan(item), () => []).push(finding);
  return index;
});

const listFindings = oncePerObject((scanned: readonly LintedFile[]) =>
  [...groupedBy(listSections(scanned, 'hosts'), ({ group }) => group).values()].flatMap(checkGroup),
);

function checkGroup(sections: readonly Section[]): readonly (Repeat & { finding: Diagnostic })[] {
  // Maps each host to the last line so far that names it. A line with a range names several hosts.
  const lastLineOf = new Map<string, Item>();
  const repeats: Repeat[] = [];
  for (const { group, lines } of sections)
    for (const [index, line] of lines.entries()) {
      // The hosts that have no earlier line are left out.
      const hostsByEarlierLine = groupedBy(hostsOf(line), (host) => lastLineOf.get(host));
      for (const [earlier, hosts] of hostsByEarlierLine)
        // The line repeats a host only if it has no port, or the same one. Another port is left to `ignored-ports.ts`.
        if (portOf(line) === undefined || portOf(line) === portOf(earlier))
          repeats.push({ group, earlier, line, hosts, isAdjacent: lines[index - 1] === earlier });
      for (const host of hostsOf(line)) lastLineOf.set(host, line);
    }
  return repeats.map((repeat) => ({ ...repeat, finding: report(repeat, lastLineOf) }));
}

/** The keys of `members` are all hosts of the group. The message does not quote the values, which may be secrets. */
function report(repeat: Repeat, members: ReadonlyMap<string, Item>): Diagnostic {
  const { group, earlier, line, hosts, isAdjacent } = repeat;
  const describe = (result: string, help: string): Diagnostic =>
    diagnostic('lint/duplicate-host', line, describeCopies(hosts, group) + result, {
      related: [{ span: spanOf(earlier), message: 'the earlier copy' }],
      help,
    });
  const isRange = [earlier, line].some((item) => hasRange(patternOf(item)));
  // A host of a range, or of another part of the inventory, is named again to add variables.
  const mayAdd = isRange || line.parent !== earlier.parent;
  const different = listDifferences(earlier, line, mayAdd);
  if (different.length > 0)
    return describe(
      `, and the copies differ in ${someNames(different)}`,
      'if these are two machines, give each its own name; otherwise merge the two',
    );
  // A line that was copied from the one above was probably meant to get the next number.
  const next = isAdjacent && !isRange ? countUp(patternOf(line)) : undefined;
  return next === undefined || members.has(next)
    ? asHint(describe('', 'remove one copy, unless it adds variables'))
    : describe(`, and \`${next}\` is missing`, `write \`${next}\`, or remove the line`);
}

function describeCopies(hosts: readonly string[], group: string): string {
  return `${someNames(hosts)} ${agreeing(hosts, 'is', 'are')} written twice in group \`${group}\``;
}

/** The variables in which two copies differ. With `mayAdd`, only the variables that both copies have count. */
function listDifferences(earlier: Item, line: Item, mayAdd: boolean): readonly string[] {
  const before = readVariables(earlier);
  const after = readVariables(line);
  const names = mayAdd
    ? [...after.keys()].filter((name) => before.has(name))
    : [...before.keys(), ...after.keys()];
  return names.filter((name) => before.get(name) !== after.get(name));
}

/** Maps the variables of a line to their values without quotes and spaces. An alias such as `*base` is one variable. */
const readVariables = oncePerObject(({ children, alias }: Item): ReadonlyMap<string, string> => {
  if (alias !== undefined) return new Map([[`*${alias}`, '']]);
  return new Map(
    children.map((child) => [child.key ?? '', writtenValue(child).replace(/[\s"']/g, '')]),
  );
});

/** The name that follows in a series: `web02.dc1` for `web01.dc1`, and `192.0.2.8` for `192.0.2.7`. */
function countUp(host: string): string | undefined {
  const labels = host.split('.');
  // An IP address counts in its last label, and a name in the first label that has a digit.
  const index = /^[\d.]+$/.test(host)
    ? labels.length - 1
    : labels.findIndex((label) => /\d/.test(label));
  // `r2web01` gives `['r', '2', 'web', '01', '']`, so the last number is always the last part but one.
  const parts = labels[index]?.split(/(\d+)/) ?? [];
  const digits = parts.at(-2);
  if (digits === undefined) return undefined;
  const next = String(BigInt(digits) + 1n).padStart(digits.length, '0');
  return labels.with(index, parts.with(-2, next).join('')).join('.');
}
