/**
 * Names the expression that fails, for the start of a message such as "in `port + 1` of `url`, a value has the wrong
 * type". Messages are published, so this quotes no code from the value of a secret, and leaves out each string that
 * might be one.
 */
import { isPlainSecret } from '../../base/secrecy/plain-secrets.js';
import { findSecretsInString } from '../../base/secrecy/written-secrets.js';
import { balance, type FileFailure } from '../../formats/jinja/template-files.js';
import { givenName, type Engine } from './engine.js';

const maxLength = 70;

/** Such as "in `port + 1` of `url`, ". Empty if the expression is not known. */
export function nameCulprit(engine: Engine, { culprit, place }: FileFailure): string {
  if (culprit === undefined) return '';
  // `text` is the whole template that has the failing expression, and `place` is the file that was being rendered.
  const { text, start, end } = culprit;
  const code = text.slice(start, end);
  // `givenName` is a variable of this program's own, which would mean nothing to the user.
  if (code === givenName) return '';
  // The variable whose value is that template: `url` in the example.
  const owner = engine.findOwner(text);
  // The owner is named only if the code is in another text than the rendered one, and if its name gives away no secret.
  const isInRenderedText = place?.text === text;
  const showsOwner =
    owner !== undefined && !isInRenderedText && isSpelledOut(engine, owner.name, place?.text);
  if (owner?.isSecret === true)
    return showsOwner ? `in the template of \`${owner.name}\`, ` : 'in the template of a secret, ';
  return `in \`${showFailingCode(code)}\`${showsOwner ? ` of \`${owner.name}\`` : ''}, `;
}

/**
 * Whether a name is written in `code`, or in the template of a variable. Any other name may be computed from a secret.
 */
export function isSpelledOut(engine: Engine, name: string, code?: string): boolean {
  return code?.includes(name) === true || engine.isWritten(name);
}

const stringLiteral = /'(?:[^'\\]|\\.)*'?|"(?:[^"\\]|\\.)*"?/gs;

/** One short line, in which `'…'` stands for a string that is left out. */
export function showFailingCode(code: string): string {
  const words = code.replaceAll(stringLiteral, ' ').match(/[a-z_]\w*/gi) ?? [];
  const namesSecret = words.some(isSecretName) || hasSecretKey(code);
  // `balance` adds the parentheses that the code lacks at its ends.
  const shown = balance(
    code.replaceAll(stringLiteral, (literal, offset: number) => {
      const before = code.slice(Math.max(0, offset - 30), offset);
      const after = code.slice(offset + literal.length, offset + literal.length + 30);
      return isHarmless(literal.slice(1, -1), { before, after, namesSecret }) ? literal : "'…'";
    }),
  );
  // Long code loses its middle. More of its end than of its start is kept, since mostly the last operation fails.
  return shown.length > maxLength ? `${shown.slice(0, 25)}…${shown.slice(26 - maxLength)}` : shown;
}

/** Whether a variable of this name would count as a secret, if it had some plain text as its value. */
function isSecretName(word: string): boolean {
  return isPlainSecret(word, { kind: 'string', value: 'string-1' });
}

/** Whether the code reads a key such as `db['password']`. */
function hasSecretKey(code: string): boolean {
  return [...code.matchAll(/\[\s*['"]([\w-]+)['"]/g)].some(([, key = '']) => isSecretName(key));
}

/** The code on both sides of a string, and whether any of the code names a secret. */
interface Neighbours {
  readonly before: string;
  readonly after: string;
  readonly namesSecret: boolean;
}

/**
 * Matches the code before a string that names a key, an attribute or a plugin, such as `db[`, `map(` or `attribute=`.
 */
const beforeName =
  /(?:[\w\])]\[|\b(?:map|select|reject|selectattr|rejectattr|lookup|query|q)\(|\battribute=)\s*$/;

/** Whether a string in failing code may be shown, because it cannot be a secret. */
function isHarmless(text: string, { before, after, namesSecret }: Neighbours): boolean {
  // A separator, such as `', '`.
  if (/^\W{0,2}$/.test(text)) return true;
  const isShortWord = /^[\w.-]{1,24}$/.test(text);
  if (!isShortWord || findSecretsInString(text).length > 0) return false;
  // In `x in['a']`, the bracket starts a list, and the string is no key.
  if (beforeName.test(before) && !/\b(?:in|if|else|and|or)\[\s*$/.test(before)) return true;
  // As in `'web' in groups`, `size > '10'` or `is version('2.4')`.
  const isCompared =
    /^\s*(?:(?:not\s+)?in\b|[<>])/.test(after) || /(?:[<>]=?|\bversion\()\s*$/.test(before);
  return !namesSecret && (text.length <= 2 || isCompared);
}
