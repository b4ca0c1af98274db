/**
 * Finds the results of expressions that depend on the template of a sensitive file: they change if
 * the template is redacted. This also covers parts of it, and names that are computed.
 */
import { nodeOfResult, rawOfNode } from '../expr/convert.js';
import { evaluate, expressionAt, type Expression } from '../../formats/jinja/expressions.js';
import { memo } from '../../base/data/memo.js';
import type { Inventory } from '../model/inventory.js';
import { isSensitive, redacted } from '../../base/secrecy/secrecy.js';
import type { Spanned } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { findSecretDefinitions, scopeMaker } from './host-scope.js';
import type { ResolvedHost } from './resolved-host.js';
import { identical } from './unify.js';

/** Whether `value`, the result of an expression on a host, depends on such a template. */
export type IsCopy = (text: Spanned<string>, host: ResolvedHost, value: Node) => boolean;

/** Returns undefined if the inventory has no such template. */
export function copyFinder(inventory: Inventory, names: readonly string[]): IsCopy | undefined {
  if (findSecretDefinitions(inventory).size === 0) return undefined;
  const publicScope = scopeMaker(inventory, names, { isPublic: true });
  const expressions = new Map<Spanned<string>, Expression | undefined>();
  return (text, host, value) => {
    const expression = memo(expressions, text, () => {
      const parsed = expressionAt(text);
      return parsed.ok ? parsed.value : undefined;
    });
    const composed = new Map(
      host.composed.map((variable) => [
        variable.name,
        isSensitive(variable.value) ? redacted : rawOfNode(variable.value),
      ]),
    );
    const result = expression && evaluate(expression, publicScope(host, composed));
    const shown = result?.kind === 'value' ? nodeOfResult(result.value, text.span) : undefined;
    return shown === undefined || !identical(shown, value);
  };
}
