/**
 * Lets lookups such as `lookup('file', 'motd')` find files as the task around them would. The same template may find
 * another `motd` in another role, so each search is noted in the template's *frame*, the record of its evaluation.
 */
import type { Finder } from '../../formats/jinja/template-files.js';
import { type Frame, innermost, addInput } from './frames.js';
import type { TemplateScope } from './scopes.js';

/**
 * Wraps the finder that the variables of a scope provide. `stack` has the frames of the templates that are being
 * evaluated. Undefined if the scope has no finder, as outside a play.
 */
export function finderOf(
  stack: readonly Frame[],
  { variables: { openFinder } }: TemplateScope,
): Finder | undefined {
  if (openFinder === undefined) return undefined;

  const open = (): Finder => {
    innermost(stack).hasSearched = true;
    // The finder reports what it reads, and the result of the template then depends on that.
    return openFinder((inputs) => {
      addInput(innermost(stack), inputs);
    });
  };
  return {
    list: (plugin, term) => open().list(plugin, term),
    load(use, name) {
      const file = open().load(use, name);
      // Up to ansible-core 2.18, this lookup turns a result that looks like JSON into a map or list. So if the file
      // starts with `[`, or with a `{` that opens no Jinja tag, the frame notes that an old version may give another
      // result.
      if (use === 'template')
        innermost(stack).readsDiffering ||= /^\s*(?:\[|\{(?![{%#]))/.test(file?.text ?? '');
      return file;
    },
  };
}
