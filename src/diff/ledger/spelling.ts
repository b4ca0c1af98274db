/**
 * Decides when two values in Ansible's YAML differ only in their spelling, as `become: yes` and `become: true` do, or `{{x}}` and
 * `{{ x }}`. A *leaf* is one scalar with the keys that lead to it. Everything that is not listed here is a difference.
 */
import type { Node } from '../../formats/yaml/node.js';
import { isBooleanKeyword, isBooleanOption } from '../model/boolean-options.js';
import type { Leaf, Unit } from './model.js';
import { respellFacts } from '../../analysis/templates/fact-keys.js';

const keywordScopes = new Set(['task', 'play', 'role entry']);

/**
 * A text that is equal for two leaves under the same key, if Ansible makes the same of them. It starts with a type, as
 * in `bool true` or `template {{x}}`. A condition such as `when: x` is spelled like the template `{{ x }}`.
 */
export function spell({ scope, keys, value, role }: Leaf): string {
  const text = textOf(value);
  if (value.kind === 'string' && role === 'condition')
    return `template {{${tidyCode(text.replace(/^\s*\{\{(.*)\}\}\s*$/s, '$1'))}}}`;
  const [key = '', deeperKey] = keys;
  const trimmed = key === 'cmd' ? text.trim() : text;
  if (isTemplate(value)) return `template ${tidyTemplate(trimmed)}`;
  // The value of a variable is not converted, so its type counts.
  if (scope === 'variable' || value.kind === 'unsafe') return `${value.kind} ${text}`;
  const takesBoolean =
    deeperKey === undefined &&
    ((keywordScopes.has(scope) && isBooleanKeyword(key)) || isBooleanOption(key));
  const flag = takesBoolean ? readFlag(value) : undefined;
  if (flag !== undefined) return `bool ${flag}`;
  if (value.kind !== 'int') return `${value.kind} ${trimmed}`;
  // A module converts a number to the type of its option, so `80` is the same as "80". A mode keeps its octal digits.
  const digits = value.source.text.slice(value.start, value.end);
  return `string ${key.endsWith('mode') && /^0\d+$/.test(digits) ? digits : text}`;
}

/**
 * The boolean that Ansible makes of a word such as `yes` or `off`, where it expects one. Undefined for any other word.
 */
export function readFlag(node: Node): boolean | undefined {
  const text = textOf(node);
  return /^(?:yes|no|true|false|on|off)$/i.test(text) ? /^(?:yes|true|on)$/i.test(text) : undefined;
}

/** Equal for two units that differ at most in layout, and in the order of their keys. */
export function keyOfUnit({ kind, name, leaves }: Unit): string {
  const texts = leaves.map(({ scope, keys, value }) =>
    JSON.stringify([scope, keys, value.kind, textOf(value)]),
  );
  return `${kind} ${kind === 'variable' ? name : ''} ${texts.sort().join()}`;
}

export function isTemplate(node: Node): boolean {
  return node.kind === 'string' && /\{[{%]/.test(node.value);
}

/** Empty for a map, a list or no node. */
export function textOf(node: Node | undefined): string {
  return node !== undefined && 'value' in node ? String(node.value) : '';
}

/** One `{{ … }}` or `{% … %}`. */
export const jinjaTag = /\{\{[^]{0,2000}?\}\}|\{%[^]{0,2000}?%\}/g;

/** Without the spaces, the choice of quotes and the spelling of facts inside Jinja's tags. */
export function tidyTemplate(text: string): string {
  return text.replaceAll(jinjaTag, tidyCode);
}

/**
 * Removes the spaces from Jinja code, and turns `"a"` into `'a'`. One space stays between two words, and strings keep
 * theirs.
 */
function tidyCode(code: string): string {
  return respellFacts(code).replaceAll(
    // It matches a simple string in double quotes (`plain`), any other string, spaces between words, or other spaces
    // (`space`).
    /"([^"\\']*)"|'[^']*'|"[^"]*"|(?<=\w)\s+(?=\w)|(\s+)/g,
    (part: string, plain?: string, space?: string) => {
      if (plain !== undefined) return `'${plain}'`;
      if (space !== undefined) return '';
      return /^\s/.test(part) ? ' ' : part;
    },
  );
}
