/** Reads single values of a host as Ansible would use them: merged, with templates evaluated. */
import { evaluate, expressionAt, textOfResult } from '../../formats/jinja/expressions.js';
import { isSensitive, redacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { unknownText } from '../../formats/yaml/node.js';
import { startOf } from '../../base/source/source.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { composedOf, scopeMaker } from './host-scope.js';
import { valuesByAnsibleName } from './received-values.js';
import type { ResolvedHost, ResolvedInventory } from './resolve.js';

/**
 * The result of reading a value. It is a string, absent, or withheld; a withheld value has a reason
 * and a placeholder.
 */
export type HostValue =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'absent' }
  | Withheld;

interface Withheld {
  readonly kind: 'withheld';
  readonly reason: string;
  readonly placeholder: string;
}

const absent: HostValue = { kind: 'absent' };

function secret(reason: string): Withheld {
  return { kind: 'withheld', reason, placeholder: redacted };
}

function withheld(reason: string, placeholder: string): Withheld {
  return { kind: 'withheld', reason, placeholder };
}

/** Returns a function that reads a scalar of a host. Null and empty strings count as absent. */
export function valueReader({
  inventory,
  names,
}: Pick<ResolvedInventory, 'inventory' | 'names'>): (
  host: ResolvedHost,
  name: string,
) => HostValue {
  let scopeOf: ReturnType<typeof scopeMaker> | undefined;
  const rendered = (host: ResolvedHost, name: string, template: string): HostValue => {
    scopeOf ??= scopeMaker(inventory, names);
    const parsed = expressionAt({ value: name, span: startOf({ path: '', name: '', text: name }) });
    if (!parsed.ok) return withheld(parsed.error.message, template);
    const scope = scopeOf(host, composedOf(host));
    const result = evaluate(parsed.value, scope);
    if (scope.holdsSecret) return secret('it is secret');
    if (result.kind === 'value') {
      if (result.value === null) return absent;
      const text = textOfResult(result.value);
      return text === undefined ? secret('it is encrypted') : textValue(text);
    }
    if (result.kind === 'unknown') return withheld(result.unknown.reason, result.unknown.reason);
    return withheld(
      result.kind === 'omit'
        ? 'the result of its template is `omit`'
        : `its template cannot be evaluated: ${result.error.message}`,
      template,
    );
  };
  // Callers usually read several values of the same host in a row.
  let last: { readonly host: ResolvedHost; readonly values: ReadonlyMap<string, Node> } | undefined;
  return (host, name) => {
    if (last?.host !== host) last = { host, values: valuesByAnsibleName(host, inventory.ansible) };
    const node = last.values.get(name);
    if (node === undefined || node.kind === 'null' || node.kind === 'unset') return absent;
    if (node.kind === 'unknown') return withheld(unknownText(node), unknownText(node));
    if (isSensitive(node)) return secret('it is secret');
    switch (node.kind) {
      case 'vault':
        return secret('it is encrypted');
      case 'list':
      case 'map':
        return withheld(`it is a ${node.kind}`, node.kind === 'list' ? '[…]' : '{…}');
      case 'string':
        return holdsTemplate(node.value) ? rendered(host, name, node.value) : textValue(node.value);
      default:
        return textValue(String(node.value));
    }
  };
}

function textValue(text: string): HostValue {
  return text === '' ? absent : { kind: 'text', text };
}
