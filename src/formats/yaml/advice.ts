/**
 * Builds help messages that come with a fix. Each function derives the message and the edits from
 * the same data, so they cannot disagree. An edit is suggested only if the faulty value appears
 * literally in the source, rather than, say, through a reference.
 */
import type { Advice, Help, Suggestion } from '../../base/diagnostics/suggestion.js';
import { spanOf, textAt, type Span } from '../../base/source/source.js';
import {
  didYouMean,
  knownNames,
  likelyNames,
  type NameCollection,
} from '../../base/text/suggest.js';
import { isPlainText, quoted } from './format/scalar-style.js';

/**
 * Spells the name `intended` in the same style in which `text` spells `actual`. Returns undefined
 * if `text` does not spell `actual`.
 */
type NameStyle = (text: string, actual: string, intended: string) => string | undefined;

/** A whole key or value. Existing quotes are kept, and quotes are added if necessary. */
const asScalar: NameStyle = (text, actual, intended) => {
  if (text === JSON.stringify(actual)) return JSON.stringify(intended);
  if (text === singleQuoted(actual) && !/\p{C}/u.test(intended)) return singleQuoted(intended);
  if (text !== actual) return undefined;
  const isPlain = isPlainText(intended.replace(/^(?:\.\.\/)+/, '')) && !/[,[\]{}?]/.test(intended);
  return isPlain ? intended : quoted(intended);
};

/** A word that cannot be quoted: an alias, a YAML tag, or a part of a type, reference, expression or comment. */
export const asWord: NameStyle = (text, actual, intended) =>
  text === actual && /^[*!]{0,2}[\p{L}\p{N}_./-]+$/u.test(intended) ? intended : undefined;

/** A step of a reference: `.name` or `["name"]`. */
export const asStep: NameStyle = (text, actual, intended) => {
  if (text === `.${actual}`) return /^\w[\w-]*$/.test(intended) ? `.${intended}` : undefined;
  return text === `["${actual}"]` && /^[\w ./-]+$/.test(intended) ? `["${intended}"]` : undefined;
};

function singleQuoted(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

interface AdviceOptions {
  /** Whether the edit may be applied without asking; by default it may not. */
  readonly isCertain?: boolean;
  /** Words that follow the usual sentence, with their punctuation. */
  readonly suffix?: string;
}

interface NameOptions extends AdviceOptions {
  /** By default, a whole key or value. */
  readonly style?: NameStyle | undefined;
  /** Names that are just as likely. */
  readonly rivals?: readonly string[];
}

/** Advises "did you mean `intended`?" for the name `actual`. */
export function suggestName(actual: string, intended: string, options: NameOptions = {}): Advice {
  const { style = asScalar, rivals = [], isCertain = false, suffix = '' } = options;
  return {
    text: didYouMean(intended) + suffix,
    suggestionsAt: (span) =>
      [intended, ...rivals].flatMap((name) =>
        replacing(span, style(textAt(span), actual, name), isCertain),
      ),
  };
}

/** Advises "write `intended`" for the name `actual`. */
export function writeName(actual: string, intended: string, options: NameOptions = {}): Advice {
  return {
    ...suggestName(actual, intended, options),
    text: `write \`${intended}\`${options.suffix ?? ''}`,
  };
}

/** "did you mean …?" with the nearest of `names`, which users chose; undefined if none is near. */
export function nearestName(
  actual: string,
  names: NameCollection,
  style?: NameStyle,
): Advice | undefined {
  return nearestKeyword(actual, names, style, () => false);
}

/**
 * Suggests the nearest of `names`, or lists them all if there are only a few. `names` must not be
 * an iterator.
 */
export function unknownNameHelp(
  actual: string,
  names: NameCollection,
  style?: NameStyle,
): Help | undefined {
  return nearestName(actual, names, style) ?? knownNames(names);
}

/** Like `nearestName`, for words that the format defines. `isKeyword` picks them from mixed `names`. */
export function nearestKeyword(
  actual: string,
  names: NameCollection,
  style?: NameStyle,
  isKeyword: (name: string) => boolean = () => true,
): Advice | undefined {
  const likely = likelyNames(actual, names, isKeyword);
  return likely && suggestName(actual, likely.name, { ...likely, style });
}

/** Like `unknownNameHelp`, for words that the format defines. */
export function unknownKeywordHelp(
  actual: string,
  names: NameCollection,
  style?: NameStyle,
): Help | undefined {
  return nearestKeyword(actual, names, style) ?? knownNames(names);
}

interface WordingOptions extends AdviceOptions {
  /** The words before the corrected text; by default "write". */
  readonly verb?: string;
  /** Text that is shown before the replacement and stays as it is, such as `mode: `. */
  readonly lead?: string;
  /** The span to replace; by default that of the diagnostic. */
  readonly span?: Span;
}

/** "write `replacement`", where `replacement` is YAML. */
export function writeText(replacement: string, options: WordingOptions = {}): Advice {
  const { verb = 'write', lead = '', suffix = '', isCertain = false } = options;
  return {
    text: `${verb} \`${lead}${replacement}\`${suffix}`,
    suggestionsAt: (span) => replacing(options.span ?? span, replacement, isCertain),
  };
}

/** Longer values are not repeated in help. */
const maxQuotedLength = 60;

/** "quote it: `"value"`", for a value that is written without quotes. */
export function quoteValue(value: string, options: WordingOptions = {}): Advice {
  const { text, suggestionsAt } = writeText(quoted(value), { verb: 'quote it:', ...options });
  return {
    text: value.length > maxQuotedLength || /[\r\n]/.test(value) ? 'put the value in quotes' : text,
    suggestionsAt: (span) => (textAt(span) === value ? suggestionsAt(span) : []),
  };
}

/** Combines the edits of several alternatives, most likely first, under one message. */
export function anyOf(text: string, ...alternatives: readonly Advice[]): Advice {
  return {
    text,
    suggestionsAt: (span) => alternatives.flatMap((advice) => advice.suggestionsAt(span)),
  };
}

/**
 * Never replaces multi-line text, because it can contain comments and its indentation matters.
 * Never replaces vault text either, because the suggestion would display it.
 */
function replacing(span: Span, replacement: string | undefined, isCertain: boolean): Suggestion[] {
  const text = textAt(span);
  if (replacement === undefined || text === '' || text === replacement) return [];
  if (/[\r\n]/.test(text + replacement) || text.includes('$ANSIBLE_VAULT')) return [];
  return [{ span: spanOf(span), replacement, isCertain }];
}
