/** Words for what is wrong in a failing expression. They name types and never values, so they cannot leak a secret. */
import { JinjaError } from './error.js';
import { typeName, type Raw } from './values.js';

const wordsByType: Readonly<Record<string, string>> = {
  NoneType: 'null',
  str: 'a string',
  bool: 'a boolean',
  int: 'a number',
  float: 'a decimal number',
  list: 'a list',
  tuple: 'a tuple',
  dict: 'a map',
  range: 'a range',
  date: 'a date',
  datetime: 'a time',
  timedelta: 'a duration',
  function: 'a function',
  builtin_function_or_method: 'a method',
  Undefined: 'an undefined value',
  UndefinedMarker: 'an undefined value',
};

/** The type of a value as someone who writes YAML calls it, such as "a map". */
export function typeInWords(value: Raw): string {
  return wordsByType[typeName(value)] ?? 'a value';
}

/** For example, "a string is needed, not null". */
export function expectedType(expected: string, value: Raw): string {
  return `${expected} is needed, not ${typeInWords(value)}`;
}

/** Gives words to the error of a filter, test or method that has none that are safe to show. */
export function explainCall(error: unknown, name: string, args: readonly Raw[]): void {
  // An error that has its culprit comes from an item or argument, not from the call.
  if (!(error instanceof JinjaError) || error.culprit !== undefined || error.isSafeToShow) return;
  if (error.kind !== 'type' && error.kind !== 'value') return;
  const types = args.slice(0, 4).map(typeInWords).join(', ');
  const refused = `${error.kind === 'type' ? 'type' : 'value'}${args.length === 1 ? '' : 's'}`;
  error.problem ??=
    args.length === 0
      ? `\`${name}\` needs other arguments`
      : `\`${name}\` does not accept the ${refused} that it gets (${types})`;
}
