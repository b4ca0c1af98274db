/** Quick fixes that restructure a file, which a one-line suggestion cannot do. */
import type { Code } from '../../base/diagnostics/codes.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { editsFor } from '../../lint/removal-edits.js';
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import { pathAt } from '../../formats/yaml/path-at.js';
import { isPlainText, quoted } from '../../formats/yaml/format/scalar-style.js';
import { endOfLine } from '../../base/yaml-tokens/characters.js';
import { spanOf, textAt, type Span } from '../../base/source/source.js';
import type { Draft } from '../session/analysis.js';
import {
  addEntries,
  addSection,
  indentOf,
  prependEntries,
  type Edit,
  type QuickFix,
} from './edits.js';
import { fieldsAt, schemasAt, wordsAt } from '../language/schema-at.js';
import { itemsOf, nodeAt } from '../../formats/yaml/look-up.js';

/** The field that a diagnostic is about. */
interface LocatedField {
  readonly draft: Draft;
  readonly entry: Entry;
  readonly parent: MapNode;
  /** The keys that lead to `parent`. */
  readonly parentPath: readonly (string | number)[];
  readonly isFlow: boolean;
}

const fieldFixes: Partial<Readonly<Record<Code, (field: LocatedField) => QuickFix[]>>> = {
  'check/expression': removeBraces,
  'check/owner': splitField,
  'check/package': splitField,
  'check/transport-host': splitField,
  'resolve/append-to-non-list': removeAppend,
  'resolve/not-a-condition': testTruth,
  'schema/invalid-name': splitField,
  'schema/invalid-value': chooseValue,
  'schema/missing-field': addType,
  'schema/unknown-field': moveField,
  'schema/wrong-type': listToMap,
};

/** Returns no fixes if the diagnostic already has suggestions. */
export function structureFixes(
  { code, span, suggestions = [] }: Diagnostic,
  draft: Draft,
): readonly QuickFix[] {
  const { source, root, kind } = draft;
  if (suggestions.length > 0) return [];
  if (code === 'schema/no-hosts' || (code === 'syntax/empty' && kind === 'inventory'))
    return fix('Add `hosts: []`', addSection(draft, 'hosts: []'));
  if (code === 'schema/plugin' && findEntry(root, 'plugin') === undefined)
    return fix(
      'Add `plugin: inventory-script`',
      prependEntries(root, ['plugin: inventory-script']),
    );
  const steps = pathAt(root, span.start);
  const entry = steps.at(-1)?.entry;
  const parent = steps.at(-2)?.node ?? root;
  if (entry === undefined || parent.kind !== 'map' || entry.value.start < entry.end) return [];
  const parentPath = steps.slice(0, -1).map(({ key }) => key);
  return (
    fieldFixes[code]?.({
      draft,
      entry,
      parent,
      parentPath,
      isFlow: source.text[parent.start] === '{',
    }) ?? []
  );
}

/** Builds a fix, or nothing if any of its edits is impossible. */
function fix(title: string, edit: Edit | undefined): QuickFix[] {
  return fixWithEdits(title, [edit]);
}

function fixWithEdits(title: string, edits: readonly (Edit | undefined)[]): QuickFix[] {
  return edits.every((edit) => edit !== undefined) ? [{ title, edits, isPreferred: false }] : [];
}

function replace(span: Span, text: string): Edit {
  return { span: { ...spanOf(span), end: span.start + textAt(span).trimEnd().length }, text };
}

function stringOf({ value }: Entry): string {
  return value.kind === 'string' ? value.value : '';
}

function scalar(text: string): string {
  return isPlainText(text) && /^[\w.-]+$/.test(text) ? text : quoted(text);
}

function removeBraces({ entry }: LocatedField): QuickFix[] {
  const code = /^\{\{(.*)\}\}$/s.exec(stringOf(entry).trim())?.[1]?.trim();
  if (code === undefined || code.includes('{{') || entry.key === 'parent_group') return [];
  return fix('Remove the `{{ }}`', replace(entry.value, scalar(code)));
}

function testTruth({ entry }: LocatedField): QuickFix[] {
  const code = stringOf(entry).trim();
  const operand = /^[\w.]+$/.test(code) ? code : `(${code})`;
  return ['is truthy', '| bool'].flatMap((test) =>
    fix(`Append \`${test}\``, replace(entry.value, quoted(`${operand} ${test}`))),
  );
}

function removeAppend({ entry: { source, end } }: LocatedField): QuickFix[] {
  const marker = /^: +!append\b/.exec(source.text.slice(end))?.[0];
  return marker === undefined
    ? []
    : fix('Remove `!append`', replace({ source, start: end, end: end + marker.length }, ':'));
}

/**
 * Patterns for values that combine several fields, such as `owner: user:group`. Each capture group
 * is named after its field.
 */
const compounds: ReadonlyMap<string, RegExp> = new Map([
  ['owner', /^(?<owner>[\w.-]+):(?<group>[\w.-]+)$/],
  ['package', /^(?<package>[\w.+-]+)=(?<version>\w[\w.+~:-]*)$/],
  [
    'host',
    /^(?:ssh:\/\/)?(?:(?<user>[\w.-]+)@)?\[?(?<host>\w[\w.-]*|[\da-f:]+(?=\]))\]?(?::(?<port>\d+))?\/?$/i,
  ],
  ['name', /^(?<name>[\w.-]+):(?<vars>\d+)$/],
]);

function splitField({ entry, parent, isFlow }: LocatedField): QuickFix[] {
  const groups: Partial<Record<string, string>> =
    compounds.get(entry.key)?.exec(stringOf(entry))?.groups ?? {};
  const parts = Object.entries(groups).flatMap(([key, value]) =>
    value === undefined ? [] : [{ key, value }],
  );
  if (
    parts.length === 0 ||
    parts.some(({ key }) => key !== entry.key && findEntry(parent, key) !== undefined)
  )
    return [];
  const fields = parts.map(({ key, value }) => {
    if (key === 'vars') return `vars: {ansible_port: ${Number(value)}}`;
    return `${key}: ${key === 'port' ? Number(value) : scalar(value)}`;
  });
  const separator = isFlow ? ', ' : `\n${indentOf(entry.source, entry.start)}`;
  return fix(
    `Write \`${fields.join(', ')}\``,
    replace({ ...spanOf(entry), end: entry.value.end }, fields.join(separator)),
  );
}

function wordsOf(
  { kind }: Draft,
  path: LocatedField['parentPath'],
  key: string,
): readonly string[] {
  return wordsAt(schemasAt(kind, [...path, key]), key, schemasAt(kind, path));
}

function chooseValue({ draft, entry, parentPath }: LocatedField): QuickFix[] {
  if (stringOf(entry) === '') return [];
  return wordsOf(draft, parentPath, entry.key).flatMap((word) =>
    fix(`Replace with \`${word}\``, replace(entry.value, word)),
  );
}

function addType({ draft, entry, parentPath }: LocatedField): QuickFix[] {
  if (nodeAt(entry.value, 'type') !== undefined) return [];
  return wordsOf(draft, [...parentPath, entry.key], 'type').flatMap((word) =>
    fix(`Add \`type: ${word}\``, addEntries(entry, [`type: ${word}`])),
  );
}

/** Converts a block list of names to the expected map of definitions. */
function listToMap({ draft, entry, parentPath }: LocatedField): QuickFix[] {
  const [schema] = schemasAt(draft.kind, [...parentPath, entry.key]);
  const items = itemsOf(entry.value);
  if (
    items.length === 0 ||
    !['tags', 'services'].includes(entry.key) ||
    schema?.items !== undefined
  )
    return [];
  const { source } = entry;
  const edits = items.map((item) => {
    const start = item.start - indentOf(source, item.start).length;
    const isName = item.kind === 'string' && /^ *- +$/.test(source.text.slice(start, item.start));
    return isName
      ? replace(
          { source, start, end: item.end },
          `${indentOf(source, entry.start)}  ${textAt(item)}: {}`,
        )
      : undefined;
  });
  return fixWithEdits('Write the list as a map', edits);
}

/** Moves a misplaced option into `ansible`, or a misplaced variable into `vars`. */
function moveField({ draft, entry, parent, parentPath, isFlow }: LocatedField): QuickFix[] {
  const { source, root, kind } = draft;
  const has = (path: LocatedField['parentPath'], key: string): boolean =>
    fieldsAt(schemasAt(kind, path), undefined).has(key);
  const section = has([...parentPath, 'ansible'], entry.key) ? 'ansible' : 'vars';
  if (!has(parentPath, section) || nodeAt(parent, section, entry.key) !== undefined) return [];
  const title = `Move \`${entry.key}\` below \`${section}\``;
  const { span } = replace({ ...spanOf(entry), end: entry.value.end }, '');
  const indent = indentOf(source, entry.start);
  const owner = findEntry(parent, section);
  if (owner === undefined) {
    const text = isFlow
      ? ` {${textAt(span)}}`
      : `\n${indent}${textAt(span)}`.replace(/\n(?=.)/g, '\n  ');
    return fix(title, replace(span, `${section}:${text}`));
  }
  const lines = isFlow
    ? textAt(span)
    : source.text.slice(span.start, endOfLine(source.text, span.end)).trimEnd();
  const fitsOwner = isFlow || source.text[owner.value.start] !== '{' || !/[\n#,?[\]{}]/.test(lines);
  const removal = editsFor([{ kind: 'key', key: entry }], [{ source, root, usesMarkers: false }]);
  // A comment above the field would be removed with it.
  if (removal === undefined || !fitsOwner || removal.some((edit) => /^\s*#/.test(textAt(edit))))
    return [];
  const addition = addEntries(owner, [lines.replaceAll(`\n${indent}`, '\n')]);
  return fixWithEdits(title, [
    addition,
    ...removal.map((edit) => ({ span: spanOf(edit), text: edit.text })),
  ]);
}
