/** Ansible's regular expression filters, which use Python's syntax. */
import {
  namedOr,
  refusalOf,
  literalString,
  type BoundArguments,
  type Definition,
  type Definitions,
} from '../bind.js';
import { fail } from '../error.js';
import {
  allMatches,
  compileRegex,
  firstMatch,
  substitute,
  type Match,
  type Regex,
} from '../regex/regex.js';
import { str } from '../repr.js';
import { requireDefined, type Run } from '../run.js';
import { list, tuple, typeName, type Value } from '../values.js';
import { truthy } from '../compare.js';

function compileWithFlags(args: BoundArguments, pattern: string): Regex {
  return compileRegex(pattern, {
    ignorecase: args.flag('ignorecase'),
    multiline: args.flag('multiline'),
  });
}

function regexReplace(run: Run, value: Value, args: BoundArguments): Value {
  const regex = compileWithFlags(args, args.text('pattern', ''));
  const mandatoryCount = args.int('mandatory_count', 0n);
  const count = Number(args.int('count', 0n));
  const text = str(run, value);
  const result = substitute(
    regex,
    text,
    { replacement: args.text('replacement', ''), maxMatches: Math.max(0, count) },
    run.budget,
  );
  if (mandatoryCount !== 0n && mandatoryCount !== BigInt(result.count)) {
    return fail(
      'value',
      `expected the pattern to match ${mandatoryCount} times, got ${result.count}`,
    );
  }
  return count < 0 ? text : result.text;
}

function regexFindAll(run: Run, value: Value, args: BoundArguments): Value {
  const regex = compileWithFlags(args, args.text('regex'));
  const { matches } = allMatches(regex, str(run, value), run.budget);
  return list(matches.map(findAllItem));
}

/** The result of Python's `findall` for one match: the whole match, its only group, or a tuple of its groups. */
function findAllItem({ groups: [fullMatch = '', ...groups] }: Match): Value {
  if (groups.length === 0) return fullMatch;
  const captures = groups.map((group) => group ?? '');
  const [only] = captures;
  return captures.length === 1 && only !== undefined ? only : tuple(captures);
}

function regexSearch(run: Run, value: Value, args: BoundArguments): Value {
  const pattern = args.text('regex');
  const flag = (name: string): boolean => truthy(namedOr(args, name, false));
  const regex = compileRegex(pattern, {
    ignorecase: flag('ignorecase'),
    multiline: flag('multiline'),
  });
  const groupReferences = args.rest.map((argument) => groupArgument(requireDefined(argument)));
  const match = firstMatch(regex, str(run, value), run.budget);
  if (match === undefined) return null;
  if (groupReferences.length === 0) return match.groups[0] ?? null;
  return list(
    groupReferences.map((name) => {
      const index =
        typeof name === 'number' ? name : (regex.names.get(name) ?? fail('value', 'no such group'));
      return index <= regex.groups ? (match.groups[index] ?? null) : fail('value', 'no such group');
    }),
  );
}

function groupArgument(value: Value): number | string {
  if (typeof value !== 'string')
    return fail('type', `expected a group reference of type str, got ${typeName(value)}`);
  const named = /^\\g<(\S+)>/.exec(value);
  if (named !== null) return named[1] ?? '';
  const number = /^\\(\d+)/.exec(value);
  return number === null
    ? fail('value', 'Unknown argument', 'refer to a group as `\\\\1` or `\\\\g<name>`')
    : Number(number[1]);
}

const special = new Set(Array.from('()[]{}?*+-|^$\\.&~# \t\n\r\v\f'));

function regexEscape(run: Run, value: Value, args: BoundArguments): Value {
  const text = str(run, value);
  const kind = args.text('re_type', 'python');
  if (kind === 'python')
    return Array.from(text, (char) => (special.has(char) ? `\\${char}` : char)).join('');
  if (kind === 'posix_basic') return text.replace(/[\].[^$*\\]/g, '\\$&');
  if (kind === 'posix_extended') return text.replace(/[\^$.*+?[\]|(){}\\]/g, '\\$&');
  return fail('value', `Invalid regex type (${kind})`);
}

/** Creates a check that reports unsupported features in a pattern that is passed as a literal. */
export function patternRefusal(parameter: string): NonNullable<Definition['refusedCall']> {
  return (call) => {
    const pattern = literalString(call, parameter);
    return pattern === undefined
      ? undefined
      : refusalOf(() => compileRegex(pattern, { ignorecase: false, multiline: false }));
  };
}

export const regexFilters: Definitions = {
  regex_replace: {
    signature: 'pattern? replacement? ignorecase? multiline? count? mandatory_count?',
    description: 'the text with all matches replaced',
    refusedCall: patternRefusal('pattern'),
    run: regexReplace,
  },
  regex_findall: {
    signature: 'regex multiline? ignorecase?',
    description: 'all matches',
    refusedCall: patternRefusal('regex'),
    run: regexFindAll,
  },
  regex_search: {
    signature: 'regex * **',
    description: 'the first match, or its groups',
    refusedCall: patternRefusal('regex'),
    run: regexSearch,
  },
  regex_escape: {
    signature: 're_type?',
    description: 'the text with special characters escaped',
    run: regexEscape,
  },
};
