/** Compares the content of a file that a service uses. */
import { secretValue } from './compared-values.js';
import { actionOf, type Aspect, type Change, type TemplateFile } from '../model/model.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';

/** The change of one file of the service `name`, if there is one. */
export function compareContents(
  { name, keys, isSensitive }: Pick<Change, 'name' | 'keys'> & { readonly isSensitive: boolean },
  left: TemplateFile | undefined,
  right: TemplateFile | undefined,
): Change[] {
  if (isSame(left, right)) return [];
  const isSecret = isSensitive || isOpaque(left) || isOpaque(right);
  return [
    {
      subject: 'service',
      action: actionOf(left, right),
      name,
      keys,
      old: left && describe(left, right, isSecret),
      new: right && describe(right, left, isSecret),
      hosts: undefined,
      cause: undefined,
    },
  ];
}

function describe(
  { source }: TemplateFile,
  other: TemplateFile | undefined,
  isSecret: boolean,
): Aspect {
  const start = other === undefined ? 0 : findFirstDifference(source.text, other.source.text);
  const value = isSecret ? secretValue : ({ kind: 'text', text: source.text } as const);
  return { value, span: { source, start, end: start } };
}

function isSame(left: TemplateFile | undefined, right: TemplateFile | undefined): boolean {
  return left === undefined || right === undefined
    ? left === right
    : Buffer.compare(left.bytes, right.bytes) === 0;
}

/** Whether a file is encrypted, or is not text. */
function isOpaque(file: TemplateFile | undefined): boolean {
  return file !== undefined && (isVaultText(file.source.text) || file.bytes.includes(0));
}

/** The start of the first line of `text` that differs. */
function findFirstDifference(text: string, other: string): number {
  let length = 0;
  while (length < text.length && text[length] === other[length]) length++;
  return length === 0 ? 0 : text.lastIndexOf('\n', length - 1) + 1;
}
