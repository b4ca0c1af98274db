/**
 * Writes a value as readable YAML: block style, no anchors, and block scalars for multi-line
 * strings. A string is unquoted only if both Ansible and YAML 1.2 read it back unchanged. Numbers
 * keep every digit.
 */
import type { Scalar } from 'yaml';
import { loadYaml } from '../lazy-yaml.js';
import { plainType } from '../read/plain-scalars.js';

export type YamlValue =
  | string
  | number
  | bigint
  | boolean
  | null
  | FloatLiteral
  | readonly YamlValue[]
  | ReadonlyMap<string, YamlValue>;

/** The YAML text of a value, with a final newline. */
export function writeYaml(value: YamlValue): string {
  const { Document, isScalar, isCollection, visit } = loadYaml();
  const document = new Document(value, {
    aliasDuplicateObjects: false,
    customTags: (tags) => [
      ...tags.filter((tag) => typeof tag === 'string' || !tag.tag.endsWith(':float')),
      floatTag,
    ],
  });
  visit(document, (_key, node) => {
    if (isCollection(node)) node.flow = node.items.length === 0;
    if (isScalar(node) && typeof node.value === 'string') node.type = styleOf(node.value);
    return undefined;
  });
  return document
    .toString({ lineWidth: 0, flowCollectionPadding: false })
    .replace(escaped, escapeOf);
}

/**
 * Characters that YAML forbids, Ansible reads as line breaks, or a terminal would interpret.
 * Strings that contain them are double-quoted; the library itself escapes ASCII control characters.
 */
const escaped =
  /[\x7f-\x9f\u061c\u200b\u200e\u200f\u2028-\u202e\u2060-\u2069\ufeff\ufff9-\ufffb\ufffe\uffff\ud800-\udfff\u{e0000}-\u{e0fff}]/gu;

function escapeOf(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  const digits = code.toString(16);
  return code < 0x10000 ? `\\u${digits.padStart(4, '0')}` : `\\U${digits.padStart(8, '0')}`;
}

/** The digits of a float. */
export class FloatLiteral {
  constructor(readonly text: string) {}
}

const floatTag = {
  tag: 'tag:yaml.org,2002:float',
  default: true,
  identify: (value: unknown): boolean => value instanceof FloatLiteral,
  test: /^-?[0-9]+(?:\.[0-9]+)?(?:e[-+][0-9]+)?$/,
  resolve: (text: string): FloatLiteral => new FloatLiteral(text),
  stringify({ value }: Scalar): string {
    const { text } = value as FloatLiteral;
    // Ansible needs the decimal point to recognize a float.
    return text.includes('.') ? text : text.replace('e', '.0e');
  },
};

function styleOf(text: string): Scalar.Type {
  if (text.includes('\t') || text.search(escaped) >= 0) return 'QUOTE_DOUBLE';
  if (isBlockText(text)) return 'BLOCK_LITERAL';
  return plainType(text) === 'string' && !looksLikeNumber(text) ? 'PLAIN' : 'QUOTE_DOUBLE';
}

/**
 * Whether a multi-line string can be written as a block scalar without hiding or losing anything.
 */
function isBlockText(text: string): boolean {
  return (
    /[^\n]\n/.test(text) &&
    !/^\s|[^\S\n]\n|[^\S\n]$/.test(text) &&
    !/\p{Cc}/u.test(text.replaceAll('\n', ''))
  );
}

/** Whether YAML 1.2 could read the string as a number, even if Ansible would not. */
function looksLikeNumber(text: string): boolean {
  return /^[-+]?(?:0o[0-7]+|0x[0-9a-fA-F]+|\.?[0-9][0-9.]*(?:[eE][-+]?[0-9]+)?)$/.test(text);
}
