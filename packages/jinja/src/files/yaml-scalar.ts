/** How libyaml spells a scalar for PyYAML, before long lines are folded. */
import { failWithSafeMessage } from '../error.js';
import { floatText } from '../repr.js';
import type { Scalar } from '../values.js';

export interface Spelling {
  readonly quote: '' | "'" | '"';
  /** The escaped text between the quotes. It has line breaks only in single quotes. */
  readonly body: string;
}

/** What YAML 1.1 would not read back as a string. */
const otherTypes = [
  /^(?:|~|<<|=|[Nn]ull|NULL|[Yy]es|YES|[Nn]o|NO|[Tt]rue|TRUE|[Ff]alse|FALSE|[Oo]n|ON|[Oo]ff|OFF)$/,
  /^[-+]?(?:0b[01_]+|0x[\da-fA-F_]+|0[0-7_]*|[1-9][\d_]*(?::[0-5]?\d)*)$/,
  /^(?:[-+]?\d[\d_]*\.[\d_]*|\.\d[\d_]*)(?:[eE][-+]\d+)?$/,
  /^(?:[-+]?\d[\d_]*(?::[0-5]?\d)+\.[\d_]*|[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN))$/,
  /^\d{4}-\d\d-\d\d$/,
  /^\d{4}-\d\d?-\d\d?(?:[Tt]| +)\d\d?:\d\d:\d\d(?:\.\d*)?(?: *(?:Z|[-+]\d\d?(?::\d\d)?))?$/,
];
const syntax = /^(?:[ #,[\]{}&*!|>'"%@`]|---|\.\.\.|[-?](?: |$))|:(?: |$)| #| $|\n/;
const flowSyntax = /[,?:[\]{}]/;
const needsEscapes = /[\t\r]| \n|\n /;
const escapes: Readonly<Record<string, string>> = { '\t': 't', '\r': 'r', '\n': 'n' };
const unusualCharacter = /[^\t\r\n -~\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd]/;

export function spellScalar(value: Scalar, isInFlow: boolean): Spelling {
  if (typeof value === 'number') return { quote: '', body: spellFloat(value) };
  if (typeof value !== 'string') return { quote: '', body: String(value) };
  if (unusualCharacter.test(value))
    failWithSafeMessage(
      'unsupported',
      'writing control characters or emoji as YAML is not supported',
    );
  if (needsEscapes.test(value))
    return {
      quote: '"',
      body: value.replace(/["\\\t\r\n]/g, (char) => `\\${escapes[char] ?? char}`),
    };
  const needsQuotes =
    syntax.test(value) ||
    (isInFlow && flowSyntax.test(value)) ||
    otherTypes.some((type) => type.test(value));
  return needsQuotes
    ? { quote: "'", body: value.replaceAll("'", "''") }
    : { quote: '', body: value };
}

function spellFloat(value: number): string {
  const text = floatText(value);
  return text.includes('.')
    ? text
    : text.replace(/e|inf|nan/, (part) => (part === 'e' ? '.0e' : `.${part}`));
}
