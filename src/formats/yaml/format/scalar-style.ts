/**
 * Chooses how to write a string so that Ansible and any YAML 1.1 or 1.2 parser read it back
 * unchanged.
 */
import { unicodePattern } from '../../../base/text/unicode-pattern.js';
import { plainType } from '../read/plain-scalars.js';

/**
 * Letters, digits, punctuation and spaces, with a first character that cannot be mistaken for
 * syntax.
 */
const plainText = unicodePattern(String.raw`^[\p{L}\p{N}_/.~$\\(^][\p{L}\p{N}\p{M}\p{P}\p{S} ]*$`);
const singleQuotable = unicodePattern(String.raw`^[^'\p{C}\p{Zl}\p{Zp}]*$`);
const syntaxInside = /: |:$| #|^---|^\.\.\.| $/;
/** Strings that some parsers read as a number, date or boolean. */
const numberLike =
  /^[-+]?(?:\.?[0-9][0-9_,]*\.?[0-9_]*(?:[eE][-+]?[0-9]+)?|0[xXoObB][0-9a-fA-F_]+|[0-9][0-9_]*(?::[0-9]{1,2})+(?:\.[0-9_]*)?|\.(?:inf|nan))$/i;
const dateOrKeywordLike = /^(?:[0-9]{4}-[0-9]{1,2}-[0-9]{1,2}.*|[eE][0-9]+|[yYnN])$/;
/** Characters that `JSON.stringify` does not escape but that are invisible or forbidden in YAML. */
const invisible =
  /[\u007f-\u009f\u00ad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb\ufffe\uffff]/g;

/** Whether a string can be written unquoted, as a key or value outside flow collections. */
export function isPlainText(text: string): boolean {
  return (
    plainText.test(text) &&
    !syntaxInside.test(text) &&
    plainType(text) === 'string' &&
    !numberLike.test(text) &&
    !dateOrKeywordLike.test(text)
  );
}

/** Whether a multi-line string can be written as a literal block scalar without hiding anything. */
export function isBlockText(text: string): boolean {
  return (
    /[^\n]\n/.test(text) &&
    !/^\s|[^\S\n]\n|[^\S\n]$|\n\n$/.test(text) &&
    !/\p{Cc}/u.test(text.replaceAll('\n', '')) &&
    text.search(invisible) < 0
  );
}

/** Quotes a string on one line, using single quotes if that avoids escapes. */
export function quoted(text: string): string {
  return /["\\]/.test(text) && singleQuotable.test(text) ? `'${text}'` : doubleQuoted(text);
}

/** The text in double quotes, on one line. */
function doubleQuoted(text: string): string {
  return JSON.stringify(text).replace(
    invisible,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
