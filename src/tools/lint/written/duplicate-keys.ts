/** Finds keys that one YAML map, or one host line of an INI file, has twice. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { spanOf, textAt } from '../../../base/source/source.js';
import { agreeing, someNames } from '../../../base/text/some-names.js';
import { subtreeOf, type Item } from '../../../formats/inventory-text/item.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listWarningsOfCopies } from './duplicate-hosts.js';
import type { LintedFile } from './scanned-file.js';
import { oncePerObject } from '../../../base/data/memo.js';

export function findDuplicateKeys({ scanned }: LintedFiles): readonly Foldable[] {
  return scanned.flatMap(checkFile).map((finding) => ({
    diagnostic: finding,
    explainedBy: finding.severity === 'hint' ? listWarningsOfCopies(scanned, finding.span) : [],
  }));
}

function checkFile({ root, content }: LintedFile): readonly Diagnostic[] {
  const maps =
    content === 'ini' ? root.children.flatMap(({ children }) => children) : subtreeOf(root);
  return maps.flatMap(({ children }) =>
    [...groupedBy(children, identifyKey).values()].flatMap((items) =>
      items.slice(0, -1).map((item) => reportDuplicate(item, items.at(-1) ?? item)),
    ),
  );
}

/** `1` and `"1"` are different keys. Ansible accepts several merge keys. */
function identifyKey(item: Item): string | undefined {
  const { key } = item;
  if (key === undefined || key === '<<') return undefined;
  return /^(?:[-+.\d~]|(?:true|false|yes|no|on|off|null)$)/i.test(key) ? textAt(item) : key;
}

const collectTexts = oncePerObject(
  (item: Item) => new Set(listLeaves(item).map(({ text }) => text)),
);

function reportDuplicate(first: Item, last: Item): Diagnostic {
  const kept = collectTexts(last);
  const lost = listLeaves(first).filter(({ text }) => !kept.has(text));
  const names = lost.flatMap(({ name }) => name ?? []);
  const report = (result: string, help: string): Diagnostic =>
    diagnostic('lint/duplicate-key', first, `\`${first.key ?? ''}\` is written twice${result}`, {
      related: [{ span: spanOf(last), message: 'Ansible keeps only this one' }],
      help,
    });
  if (subtreeOf(first).some(({ anchor }) => anchor !== undefined))
    return asHint(report(', and only aliases use the first value', 'rename the first key'));
  if (lost.length === 0) return asHint(report(', but nothing is lost', 'remove the first one'));
  return names.length === 0
    ? report(', so the first value is lost', 'keep the one that is right')
    : report(`, so ${someNames(names)} ${agreeing(names, 'is', 'are')} lost`, 'merge the two');
}

interface Leaf {
  /** The path and the value. */
  readonly text: string;
  /** The last key of the path. */
  readonly name: string | undefined;
}

function listLeaves(item: Item, path: readonly string[] = []): readonly Leaf[] {
  const { children, source, valueStart, valueEnd } = item;
  if (children.length > 0 && children.every(({ key }) => key !== undefined))
    return children.flatMap((child) => listLeaves(child, [...path, child.key ?? '']));
  const value = source.text.slice(valueStart, valueEnd).trim();
  if (value === '' && path.length === 0) return [];
  return [{ text: JSON.stringify([path, value]), name: path.at(-1) }];
}
