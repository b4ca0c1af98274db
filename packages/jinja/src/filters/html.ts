/** Jinja2's filters for HTML. Escaped text is plain text here, since Ansible does not escape automatically. */
import type { BoundArguments, Definitions } from '../bind.js';
import { fail } from '../error.js';
import { checkText } from '../limits.js';
import { str } from '../repr.js';
import { force, requireDefined, type Run } from '../run.js';
import { dumpJson } from '../json.js';
import { ownEntry } from '../own-entry.js';
import { isDict, typeName, type Value } from '../values.js';

const entities: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&#34;',
  "'": '&#39;',
};

function escape(run: Run, value: Value): string {
  const result = str(run, value).replace(/[&<>"']/g, (char) => entities[char] ?? char);
  checkText(result.length);
  return result;
}

const namedEntities: Readonly<Record<string, string>> = {
  amp: '&',
  lt: '<',
  gt: '>',
  quot: '"',
  apos: "'",
  nbsp: '\u00a0',
};

function stripTags(run: Run, value: Value): string {
  // One that is not closed matches too, and stays. Otherwise each would search the rest again.
  const removeClosed = (tag: string, end: string): string => (end === '' ? tag : '');
  const rest = str(run, value)
    .replace(/<!--[^]*?(-->|$)/g, removeClosed)
    .replace(/<[^>]*(>|$)/g, removeClosed);
  const collapsedText = rest
    .split(/\s+/u)
    .filter((word) => word !== '')
    .join(' ');
  return collapsedText.replace(
    /&(?:#(\d+)|#[xX]([0-9a-fA-F]+)|(\w+));/g,
    (fullMatch, decimal?: string, hex?: string, name?: string) => {
      if (name !== undefined)
        return (
          ownEntry(namedEntities, name) ??
          fail('unsupported', `the HTML entity \`${fullMatch}\` is not supported`)
        );
      const code = decimal !== undefined ? Number(decimal) : parseInt(hex ?? '', 16);
      return code <= 0x10ffff ? String.fromCodePoint(code) : '\ufffd';
    },
  );
}

function xmlAttributes(run: Run, value: Value, args: BoundArguments): string {
  if (!isDict(value)) return fail('type', `'${typeName(value)}' object has no attribute 'items'`);
  const parts: string[] = [];
  for (const entry of value.entries.values()) {
    const inner = requireDefined(force(run, entry.value));
    if (inner === null) continue;
    const key =
      typeof entry.key === 'string' ? entry.key : fail('type', 'an attribute name must be a str');
    if (/[\s/>=]/.test(key))
      return fail('value', `Invalid character in attribute name: \`${key}\``);
    parts.push(`${escape(run, key)}="${escape(run, inner)}"`);
  }
  const joined = parts.join(' ');
  return joined !== '' && args.flag('autospace', true) ? ` ${joined}` : joined;
}

function toJson(run: Run, value: Value, args: BoundArguments): string {
  const indent = args.or('indent', null);
  const text = dumpJson(run, value, {
    indent: indent === null ? undefined : ' '.repeat(Math.min(1000, Number(args.int('indent')))),
    sortKeys: true,
    ascii: true,
    refusesDates: true,
    separators: undefined,
  });
  return text.replace(
    /[<>&']/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

export const htmlFilters: Definitions = {
  escape: { signature: '', description: 'special characters as HTML entities', run: escape },
  e: { signature: '', description: 'special characters as HTML entities', run: escape },
  forceescape: { signature: '', description: 'special characters as HTML entities', run: escape },
  safe: { signature: '', description: 'as text', run: (run, value) => str(run, value) },
  striptags: { signature: '', description: 'without HTML tags', run: stripTags },
  xmlattr: { signature: 'autospace?', description: 'a dict as XML attributes', run: xmlAttributes },
  tojson: { signature: 'indent?', description: 'JSON that is safe in HTML', run: toJson },
};
