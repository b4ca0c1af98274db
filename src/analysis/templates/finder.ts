/**
 * Lets lookups such as `lookup('file', 'motd')` find files as the task around them would. Each search is recorded in
 * the frame of the template that makes it, since the same template may find another file in another role.
 */
import type { Finder } from '../../formats/jinja/template-files.js';
import { type Frame, innermost, addInput } from './frames.js';
import type { TemplateScope } from './scopes.js';

/** Undefined if the scope is not that of a task. */
export function finderOf(
  stack: readonly Frame[],
  { variables: { openFinder } }: TemplateScope,
): Finder | undefined {
  if (openFinder === undefined) return undefined;

  const open = (): Finder => {
    innermost(stack).hasSearched = true;
    return openFinder((inputs) => {
      addInput(innermost(stack), inputs);
    });
  };
  return {
    list: (plugin, term) => open().list(plugin, term),
    load(use, name) {
      const file = open().load(use, name);
      // Up to 2.18, the lookup turns a result that looks like JSON into a map or list.
      if (use === 'template')
        innermost(stack).readsDiffering ||= /^\s*(?:\[|\{(?![{%#]))/.test(file?.text ?? '');
      return file;
    },
  };
}
