/**
 * Checks an evaluated template for two things in which Ansible may differ from this program's Jinja engine:
 *
 * - Filters such as `escape` and `tojson` give Python's `Markup`, which the engine takes for plain text. In
 *   `{{ (a | escape) + b }}`, Ansible escapes `b` too.
 * - ansible-core before 2.19 gives some results another type, such as the text `"2"` for `{{ 1 + 1 }}`.
 */
import type { OldCore } from './controller.js';
import { stopFor } from './convert-value.js';
import { findEscapedUse, mayPrintContainer } from './escaped-text.js';
import type { Frame } from './frames.js';
import { differsOn, type Rendered } from './old-cores.js';
import { oncePerObject } from '../../base/data/memo.js';

/**
 * How a template uses escaped text: `alone` if only its own filters make some, and `withVariables` if the variables
 * that it reads may hold some too.
 */
const escapedUses = /* @__PURE__ */ oncePerObject(({ statements }: Rendered['template']) => ({
  alone: findEscapedUse(statements, false),
  withVariables: findEscapedUse(statements, true),
}));

/**
 * Ends the evaluation as unknown if escaping may change the result. Otherwise it notes in `frame`, the record of this
 * evaluation, whether the result may be escaped text, and whether `oldCore` may give another result. `oldCore` is the
 * installed ansible-core, if that is older than 2.19.
 */
export function checkUnmodelled(
  frame: Frame,
  rendered: Rendered,
  oldCore: OldCore | undefined,
): void {
  const { template, value } = rendered;
  const use = escapedUses(template)[frame.readsEscaped ? 'withVariables' : 'alone'];
  // In a printed list or map, Python writes escaped text as `Markup('…')`.
  const mayPrintMarkup = use.occurs && typeof value === 'string' && mayPrintContainer(value);
  if (use.matters || mayPrintMarkup)
    stopFor(
      'unsupported',
      'only Ansible knows how text from a filter such as `escape` or `tojson` behaves here',
    );
  frame.isEscaped = use.isReturned;
  frame.differs = oldCore !== undefined && differsOn(oldCore, rendered, frame);
}
