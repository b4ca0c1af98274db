/** Gives the lookups of a template the files of its scope, and tells the frame of the template what they have read. */
import type { Finder } from '../../formats/jinja/template-files.js';
import { createFrame, type Frame } from './frames.js';
import type { TemplateScope } from './scopes.js';

/** Undefined if the scope is not that of a task. */
export function finderOf(
  stack: readonly Frame[],
  { variables: { openFinder } }: TemplateScope,
): Finder | undefined {
  if (openFinder === undefined) return undefined;
  const current = (): Frame => stack.at(-1) ?? createFrame([], undefined);
  const open = (): Finder => {
    current().hasSearched = true;
    return openFinder((inputs) => {
      (current().inputs ??= []).push(inputs);
    });
  };
  return {
    list: (plugin, term) => open().list(plugin, term),
    load(use, name) {
      const file = open().load(use, name);
      // Up to 2.18, the lookup turns a result that looks like JSON into a map or list.
      if (use === 'template')
        current().readsDiffering ||= /^\s*(?:\[|\{(?![{%#]))/.test(file?.text ?? '');
      return file;
    },
  };
}
