/** Formats values like Python's `str()` and `repr()`, with a limited size. */
import { failWithSafeMessage, failTooDeep } from './error.js';
import { checkText, limits, spendCharacters, spendText } from './limits.js';
import { formatDateTime, formatDuration, reprDateTime } from './datetime.js';
import { force, requireDefined, vaultErrorMessage, type Run } from './run.js';
import {
  isBlank,
  isDict,
  isObject,
  isSequence,
  type DateTime,
  type Duration,
  type Raw,
  type Value,
} from './values.js';

/** `str(value)`. */
export function str(run: Run, value: Value): string {
  if (typeof value === 'string') return value;
  if (isObject(value) && value.kind === 'datetime') return formatDateTime(value);
  if (isObject(value) && value.kind === 'timedelta') return formatDuration(value);
  return isBlank(value) ? '' : repr(run, value);
}

/** `repr(value)`. */
export function repr(run: Run, value: Value): string {
  const text = reprValue(run, value);
  // The items of a container have been counted already.
  if (!isSequence(value) && !isDict(value)) spendText(run.budget, text);
  return text;
}

function reprValue(run: Run, value: Value): string {
  if (typeof value === 'string') return quoteText(value);
  if (typeof value === 'bigint') return value.toString();
  if (typeof value === 'number') return floatText(value);
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (value === null) return 'None';
  return deeper(run, () => reprObject(run, value));
}

function reprObject(run: Run, value: Value): string {
  if (!isObject(value)) return repr(run, value);
  switch (value.kind) {
    case 'list':
      return `[${reprItems(run, value.items)}]`;
    case 'tuple':
      return `(${reprItems(run, value.items)}${value.items.length === 1 ? ',' : ''})`;
    case 'dict': {
      const fields = [...value.entries.values()].map(
        (entry) => `${repr(run, entry.key)}: ${element(run, entry.value)}`,
      );
      return `{${joinWithinLimit(run, fields)}}`;
    }
    case 'range': {
      const step = value.step === 1n ? '' : `, ${value.step}`;
      return `range(${value.start}, ${value.stop}${step})`;
    }
    case 'datetime':
      return reprDateTime(value) ?? refuseRepr(value);
    case 'timedelta':
      return refuseRepr(value);
    case 'callable':
      return failWithSafeMessage(
        'unsupported',
        `\`${value.name}\` is a method; call it with \`()\``,
      );
    case 'blank':
      return 'Undefined';
    case 'omit':
      return '<<Omit>>';
    case 'vault':
      return failWithSafeMessage('unsupported', vaultErrorMessage);
    case 'undefined':
    case 'unknown':
      return repr(run, requireDefined(force(run, value)));
  }
}

function refuseRepr({ kind }: DateTime | Duration): never {
  return failWithSafeMessage(
    'unsupported',
    `printing a ${kind} inside a list or map is not supported`,
  );
}

function reprItems(run: Run, raws: readonly Raw[]): string {
  return joinWithinLimit(
    run,
    raws.map((raw) => element(run, raw)),
  );
}

function element(run: Run, raw: Raw): string {
  return repr(run, requireDefined(force(run, raw)));
}

function joinWithinLimit(run: Run, parts: readonly string[]): string {
  let length = 0;
  for (const part of parts) length += part.length + 2;
  checkText(length);
  spendCharacters(run.budget, 2 * parts.length);
  return parts.join(', ');
}

/** Runs `action` one level deeper; too many levels are an error. */
export function deeper<T>(run: Run, action: () => T): T {
  run.depth += 1;
  if (run.depth > limits.valueDepth)
    failTooDeep('the value or expression is nested too deeply', true);
  try {
    return action();
  } finally {
    run.depth -= 1;
  }
}

/** Formats a float as Python does: with as few digits as possible, but never like an int. */
export function floatText(value: number): string {
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  if (Object.is(value, -0)) return '-0.0';
  const [mantissa = '', exponentText = '0'] = value.toExponential().split('e');
  const exponent = Number(exponentText);
  if (exponent < -4 || exponent >= 16) {
    const sign = exponent < 0 ? '-' : '+';
    return `${mantissa}e${sign}${String(Math.abs(exponent)).padStart(2, '0')}`;
  }
  const plain = exponent < -6 || exponent >= 21 ? value.toFixed(20) : fixedText(mantissa, exponent);
  return plain.includes('.') ? plain : `${plain}.0`;
}

function fixedText(mantissa: string, exponent: number): string {
  const negative = mantissa.startsWith('-');
  const digits = mantissa.replace(/[-.]/g, '');
  const sign = negative ? '-' : '';
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
  const integerPart = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  const fraction = digits.slice(exponent + 1);
  return `${sign}${integerPart}${fraction === '' ? '' : `.${fraction}`}`;
}

const escapes: Readonly<Record<string, string>> = {
  '\\': '\\\\',
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
};
const unprintable = /[\\\n\r\t]|[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Cn}\p{Zl}\p{Zp}]|(?! )\p{Zs}/gu;

/** Quotes a string like Python's `repr`. */
export function quoteText(text: string): string {
  const quote = text.includes("'") && !text.includes('"') ? '"' : "'";
  const body = text.replace(
    unprintable,
    (char) => escapes[char] ?? escapeCode(char.codePointAt(0) ?? 0),
  );
  return quote + (quote === "'" ? body.replaceAll("'", "\\'") : body) + quote;
}

/** Escapes all non-ASCII characters, like Python's `ascii`. */
export function asciiOnly(text: string): string {
  return text.replace(/[^\0-\x7f]/gu, (char) => escapeCode(char.codePointAt(0) ?? 0));
}

function escapeCode(code: number): string {
  const hex = code.toString(16);
  if (code < 0x100) return `\\x${hex.padStart(2, '0')}`;
  return code < 0x10000 ? `\\u${hex.padStart(4, '0')}` : `\\U${hex.padStart(8, '0')}`;
}
