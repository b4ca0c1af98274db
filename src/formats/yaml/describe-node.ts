/** Describes values for error messages. */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { shorten } from '../../base/text/shorten.js';
import { textAt } from '../../base/source/source.js';
import type { Node } from './node.js';

const maxQuotedLength = 60;

const sopsValues = {
  string: 'a string that SOPS has encrypted',
  int: 'an integer that SOPS has encrypted',
  float: 'a number that SOPS has encrypted',
  bool: 'a boolean that SOPS has encrypted',
  other: 'a value that SOPS has encrypted',
};

/** Returns a phrase such as "the integer `420` (written `0644`)", "a list" or "no value". */
export function describeNode(node: Node): string {
  if (isSensitive(node)) return 'a sensitive value';
  switch (node.kind) {
    case 'map':
      return node.start === node.end ? 'no value' : 'a map';
    case 'list':
      return 'a list';
    case 'null':
      return node.start === node.end ? 'no value' : 'null';
    case 'unset':
      return '`!unset`';
    case 'unknown':
      return 'a value that is not known yet';
    case 'vault':
      return node.sopsType === undefined ? 'a `!vault` value' : sopsValues[node.sopsType];
    case 'string':
    case 'unsafe':
      return node.value === ''
        ? 'an empty string'
        : `the string \`${shorten(node.value, maxQuotedLength)}\``;
    case 'bool':
      return withSpelling(`the boolean \`${String(node.value)}\``, node, String(node.value));
    case 'int':
      return withSpelling(`the integer \`${String(node.value)}\``, node, String(node.value));
    case 'float':
      return withSpelling('a float', node, '');
  }
}

function withSpelling(phrase: string, node: Node, canonical: string): string {
  const spelling = textAt(node);
  return spelling === canonical
    ? phrase
    : `${phrase} (written \`${shorten(spelling, maxQuotedLength)}\`)`;
}
