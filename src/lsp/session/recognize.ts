/**
 * Distinguishes inventories from other YAML files by their text, which does not have to parse.
 * Section names are not enough: GitLab CI and Compose also use `include`, `services` and
 * `variables`. Nor is the file name: `inventory.yaml` is often in Ansible's own format.
 */
import { basename } from 'node:path';
import { schemaOf } from '../../schema/locate.js';
import { sections as ownSections } from '../../schema/sections.js';
import { readLine } from '../../syntax/scan/lines.js';
import { scanSections } from '../../syntax/scan/sections.js';
import { inventoryNames } from '../../text/inventory-names.js';
import { nearest } from '../../text/suggest.js';

export function isInventoryName(name: string): boolean {
  return (inventoryNames as readonly string[]).includes(name);
}

/**
 * Whether a file is marked as an entry file by its `plugin` line, its shebang, or a default name
 * with plausible content. This applies even if another file includes it.
 */
export function isMarkedEntry(path: string, text: string): boolean {
  if (/^#!.*\binventory-script\b/.test(text) || /^plugin:[ \t]*["']?inventory-script\b/m.test(text))
    return true;
  if (!isInventoryName(basename(path))) return false;
  const sections = sectionsOf(text);
  if (hasOwnShape(sections)) return true;
  const plugin = /[\w.-]+/.exec(sections.get('plugin') ?? '')?.[0] ?? '';
  return (
    'inventory-script'.startsWith(plugin) &&
    (sections.size > 0 || looksLikePart(text)) &&
    [...sections.keys()].every(isSectionName)
  );
}

/**
 * Whether a file has the sections of an entry file. It is only confirmed as one if it, or a file
 * that it includes, passes `hasOwnSection`.
 */
export function mayBeEntry(text: string): boolean {
  const names = [...sectionsOf(text).keys()];
  if (!names.includes('include') && !names.includes('hosts')) return false;
  const ownCount = names.filter(isSectionName).length;
  return ownCount * 2 > names.length && (ownCount > 1 || names.includes('include'));
}

/** Whether a file has a section whose name and content both match this format. */
export function hasOwnSection(text: string): boolean {
  return hasOwnShape(sectionsOf(text));
}

/**
 * Whether an inventory can include the text or use it as a service file. Lists, such as plays and
 * tasks, are excluded.
 */
export function looksLikePart(text: string): boolean {
  return /^(?:- |\w)/m.exec(text)?.[0] !== '- ';
}

/** Whether a file is worth suggesting for `include`: it has only sections that an included file may have. */
export function isIncludable(text: string): boolean {
  const sections = sectionsOf(text);
  const allowed = schemaOf('included_file').properties ?? {};
  return (
    [...sections.keys()].every((name) => Object.hasOwn(allowed, name)) &&
    (hasOwnShape(sections) || ['vars', 'types', 'variables'].some((name) => sections.has(name)))
  );
}

/**
 * Returns a fingerprint that changes whenever an edit could affect whether the file is an inventory
 * or part of one.
 */
export function roleOf(path: string, text: string): string {
  if (isMarkedEntry(path, text)) return 'entry';
  return [
    mayBeEntry(text),
    looksLikePart(text),
    hasOwnSection(text) || sectionsOf(text).get('include'),
  ].join();
}

function hasOwnShape(sections: ReadonlyMap<string, string>): boolean {
  return [...ownSections].some(([name, { typicalText }]) =>
    typicalText?.test(sections.get(name) ?? ''),
  );
}

/** Accepts misspelled section names too, so that the typo gets reported. */
function isSectionName(name: string): boolean {
  const names = Object.keys(schemaOf('inventory').properties ?? {});
  return names.includes(name) || nearest(name, names) !== undefined;
}

/** The text after each key that starts a line. */
function sectionsOf(text: string): ReadonlyMap<string, string> {
  const body = text.replace(/^\uFEFF/, '');
  return new Map(
    scanSections(body).map(({ key, start, end }) => [
      key,
      body.slice(start + readLine(body, start).value, end),
    ]),
  );
}
