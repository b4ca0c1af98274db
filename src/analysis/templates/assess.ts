/** Looks at the result of a template for what the engine does not model: escaped text, and old cores. */
import { stopAt } from '../../formats/jinja/expressions.js';
import type { OldCore } from './controller.js';
import { unknownBecause } from './convert-value.js';
import { findEscapedUse, mayPrintContainer } from './escaped-text.js';
import type { Frame } from './frames.js';
import { differsOn, type Rendered } from './old-cores.js';
import { oncePerObject } from '../../base/data/memo.js';

const escapedUses = /* @__PURE__ */ oncePerObject(({ statements }: Rendered['template']) => ({
  own: findEscapedUse(statements, false),
  withVariables: findEscapedUse(statements, true),
}));

/** Marks the frame, or ends the evaluation. */
export function assess(frame: Frame, rendered: Rendered, oldCore: OldCore | undefined): void {
  const { template, value } = rendered;
  const use = escapedUses(template)[frame.readsEscaped ? 'withVariables' : 'own'];
  if (use.matters || (use.occurs && typeof value === 'string' && mayPrintContainer(value)))
    stopAt(
      unknownBecause({
        kind: 'unsupported',
        message:
          'only Ansible knows how text from a filter such as `escape` or `tojson` behaves here',
      }),
    );
  frame.isEscaped = use.isReturned;
  frame.differs = oldCore !== undefined && differsOn(oldCore, rendered, frame);
}
