/**
 * Checks the result of a template for the two things that the Jinja engine does not model: text that a filter such as
 * `escape` has marked as escaped (`escaped-text.ts`), and what ansible-core before 2.19 does differently
 * (`old-cores.ts`).
 */
import type { OldCore } from './controller.js';
import { stopFor } from './convert-value.js';
import { findEscapedUse, mayPrintContainer } from './escaped-text.js';
import type { Frame } from './frames.js';
import { differsOn, type Rendered } from './old-cores.js';
import { oncePerObject } from '../../base/data/memo.js';

/** How a template uses escaped text: if only its own filters make some, and if its variables may hold some too. */
const escapedUses = /* @__PURE__ */ oncePerObject(({ statements }: Rendered['template']) => ({
  alone: findEscapedUse(statements, false),
  withVariables: findEscapedUse(statements, true),
}));

/**
 * Stops the evaluation if escaping may change the result. Otherwise, notes in the frame whether the result may be
 * escaped text, and whether the installed ansible-core may give another one.
 */
export function checkUnmodelled(
  frame: Frame,
  rendered: Rendered,
  oldCore: OldCore | undefined,
): void {
  const { template, value } = rendered;
  const use = escapedUses(template)[frame.readsEscaped ? 'withVariables' : 'alone'];
  const mayPrintMarkup = use.occurs && typeof value === 'string' && mayPrintContainer(value);
  if (use.matters || mayPrintMarkup)
    stopFor(
      'unsupported',
      'only Ansible knows how text from a filter such as `escape` or `tojson` behaves here',
    );
  frame.isEscaped = use.isReturned;
  frame.differs = oldCore !== undefined && differsOn(oldCore, rendered, frame);
}
