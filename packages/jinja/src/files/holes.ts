/** Lets a dict keep an unknown value under one key, so that what reads another key does not depend on it. */
import { force, requireDefined, type Holes } from '../run.js';
import { tuple, type Raw, type Unknown } from '../values.js';
import { noteValue, withInputs, attempt, capture, toRaw, type Context } from './capture.js';
import type { Inputs } from './segments.js';

/** `findContext` gives the template that is being evaluated. */
export function openHoles(findContext: () => Context | undefined): Holes {
  return {
    ofValues(values) {
      const context = findContext();
      const unknown = context && values.some(isLazy) ? findUnknown(context, values) : undefined;
      return context && unknown && eitherOf(context, values, unknown, []);
    },
    ofCode(node, names) {
      const context = findContext();
      return (
        context &&
        toRaw(
          context,
          capture(
            { ...context, ...names, text: names.text ?? context.text },
            node,
            (value) => value,
          ),
        )
      );
    },
  };
}

/** Only a template, or an unknown value itself, can turn out to be unknown. */
function isLazy(raw: Raw): boolean {
  return typeof raw === 'object' && (raw?.kind === 'template' || raw?.kind === 'unknown');
}

/** A failure is thrown. What the values read does not count as read. */
function findUnknown(context: Context, values: readonly Raw[]): Unknown | undefined {
  let unknown: Unknown | undefined;
  context.host.watch(() => {
    ({ unknown } = attempt(context, () =>
      values.map((raw) => requireDefined(force(context.run, raw))),
    ));
  });
  return unknown;
}

/** An unknown value that depends on all the options, and on the `doubts` that choose among them. */
export function eitherOf(
  context: Context,
  options: readonly Raw[],
  unknown: Unknown,
  doubts: Inputs,
): Raw {
  const inputs = context.host.watch(() => {
    context.host.inputs().push(noteValue(context, '', tuple(options)));
  });
  return withInputs(context, unknown, [inputs, doubts]);
}
