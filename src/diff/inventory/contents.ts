/** Compares the content of a file that a service uses. */
import { secretValue } from './compared-values.js';
import type { Aspect, Change, TemplateFile } from '../model/model.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { createChange } from './create-change.js';

/** Gives one change if the file at `keys` in a service differs. Its text is left out if it `isSensitive` or opaque. */
export function compareContents(
  service: string,
  keys: readonly string[],
  files: Both<TemplateFile | undefined>,
  isSensitive: boolean,
): Change[] {
  const { old, new: current } = files;
  const isSame = old && current ? Buffer.compare(old.bytes, current.bytes) === 0 : old === current;
  if (isSame) return [];
  const isSecret = isSensitive || isOpaque(old) || isOpaque(current);
  const aspects = mapBoth(files, (file, side): Aspect | undefined => {
    if (file === undefined) return undefined;
    const { source } = file;
    const start = findFirstDifference(source.text, files[otherOf(side)]?.source.text ?? '');
    return {
      value: isSecret ? secretValue : { kind: 'text', text: source.text },
      span: { source, start, end: start },
    };
  });
  return [createChange('service', service, keys, aspects)];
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
