/** What the editor asks about a text, beyond the rules of `inventory/load/recognize.ts`. */
import {
  hasOwnSection,
  isList,
  listsHosts,
  readSections,
  recognize,
} from '../../inventory/load/recognize.js';
import { schemaOf } from '../../inventory/schema/locate.js';

/** Whether a file is worth suggesting for `include`: it has only sections that an included file may have. */
export function isIncludable(text: string): boolean {
  const sections = readSections(text);
  const allowed = schemaOf('included_file').properties ?? {};
  return (
    [...sections.keys()].every((name) => Object.hasOwn(allowed, name)) &&
    (hasOwnSection(text) ||
      ['vars', 'defaults', 'types', 'variables'].some((name) => sections.has(name)))
  );
}

/**
 * Returns a fingerprint that changes whenever an edit could affect whether the file is an inventory
 * or part of one.
 */
export function roleOf(path: string, text: string): string {
  const likelihood = recognize(path, text);
  if (likelihood === 'marked') return 'entry';
  return [likelihood, isList(text), listsHosts(text) || readSections(text).get('include')].join();
}
