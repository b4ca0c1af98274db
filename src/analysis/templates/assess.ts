/** Looks at the result of a template for what the engine does not model: escaped text, and older versions of ansible-core. */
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

/** Stops the evaluation if escaping may change the result. Otherwise, notes whether the result is escaped, or differs before ansible-core 2.19. */
export function checkUnmodelled(
  frame: Frame,
  rendered: Rendered,
  oldCore: OldCore | undefined,
): void {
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
