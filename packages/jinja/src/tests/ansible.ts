/** Ansible's tests that depend only on their arguments. */
import type { BoundArguments, Definition, Definitions } from '../bind.js';
import { contains, equals, hashKey, truthy } from '../compare.js';
import { fail } from '../error.js';
import { compileRegex, firstMatch } from '../regex/regex.js';
import { patternRefusal } from '../filters/regex.js';
import { splitUrl } from '../filters/urls.js';
import { getItem } from '../access.js';
import { strip } from '../methods/text.js';
import { str } from '../repr.js';
import { failBlank, force, items, requireDefined, type Run } from '../run.js';
import {
  isBlank,
  isDict,
  isList,
  isObject,
  isUndefined,
  typeName,
  type Dict,
  type Value,
} from '../values.js';
import { expectedType } from '../problems.js';

type MatchMode = 'search' | 'match' | 'fullmatch';

function matches(run: Run, value: Value, args: BoundArguments, mode: MatchMode): boolean {
  const regex = compileRegex(args.text('pattern', ''), {
    ignorecase: args.flag('ignorecase'),
    multiline: args.flag('multiline'),
  });
  return firstMatch(regex, str(run, value), run.budget, mode) !== undefined;
}

function regex(run: Run, value: Value, args: BoundArguments): Value {
  const mode = args.text('match_type', 'search');
  if (mode !== 'search' && mode !== 'match' && mode !== 'fullmatch')
    return fail(
      'value',
      'Invalid match_type specified. Expected one of: search, match, fullmatch.',
    );
  return matches(run, value, args, mode);
}

const trueWords: readonly string[] = ['y', 'yes', 'on', '1', 'true', 't'];
const falseWords: readonly string[] = ['n', 'no', 'off', '0', 'false', 'f'];

function isTrue(run: Run, value: Value, args: BoundArguments): boolean {
  if (!args.flag('convert_bool') || typeof value !== 'string') return truthy(value);
  const word = strip(str(run, value).toLowerCase(), undefined);
  return trueWords.includes(word) || (!falseWords.includes(word) && value !== '');
}

function setOf(run: Run, value: Value): Set<unknown> {
  return new Set(items(run, value).map((item) => hashKey(run, item)));
}

function subset(run: Run, a: Value, b: Value): boolean {
  const superset = setOf(run, b);
  return [...setOf(run, a)].every((key) => superset.has(key));
}

/** Defines a test that inspects the status field `name` of a task result. */
function taskResult(
  name: string,
  predicate: (result: Dict, field: (key: string) => Value) => boolean,
  status = name,
): Definition {
  return {
    signature: '',
    description: `a task result with the status \`${status}\``,
    run: (run, value) => {
      if (!isDict(value))
        return fail('type', `The '${name}' test expects a dictionary`, {
          problem: expectedType('the result of a task', value),
        });
      return predicate(value, (key) => {
        const entry = value.entries.get(key);
        return entry === undefined ? null : requireDefined(force(run, entry.value));
      });
    },
  };
}

const failed = taskResult('failed', (_result, field) => truthy(field('failed')));
const succeeded = taskResult('failed', (_result, field) => !truthy(field('failed')), 'succeeded');
const skipped = taskResult('skipped', (_result, field) => truthy(field('skipped')));

const changed: Definition = {
  signature: '',
  description: 'a task result with the status `changed`',
  run: (run, value) => {
    if (!isDict(value))
      return fail('type', "The 'changed' test expects a dictionary", {
        problem: expectedType('the result of a task', value),
      });
    const status = getItem(run, value, 'changed');
    if (!isUndefined(status)) return truthy(status);
    const results = getItem(run, value, 'results');
    if (!isList(results)) return false;
    const elements = items(run, results);
    if (elements.length === 0) return fail('value', 'list index out of range');
    return (
      isDict(elements[0] ?? null) &&
      elements.some((element) => {
        const elementStatus = getItem(run, element, 'changed');
        return !isUndefined(elementStatus) && truthy(elementStatus);
      })
    );
  },
};

const timedOut = taskResult('timedout', (_result, field) => {
  const period = field('timedout');
  if (!truthy(period)) return false;
  return isDict(period)
    ? truthy(periodOf(period))
    : fail('type', `'${typeName(period)}' object is not a dictionary`);
});

function periodOf(timedout: Dict): Value {
  const raw = timedout.entries.get('period')?.value ?? null;
  return isObject(raw) && raw.kind === 'template'
    ? fail('unsupported', 'templates in a task result are not supported')
    : raw;
}

function isUri(value: Value, schemes: readonly Value[] | undefined, run: Run): boolean {
  if (typeof value !== 'string')
    return !isObject(value) && !truthy(value) && (schemes ?? []).length === 0;
  const parts = splitUrl(value);
  return (
    parts !== undefined &&
    (schemes === undefined ||
      schemes.length === 0 ||
      schemes.some((scheme) => equals(run, scheme, parts.scheme)))
  );
}

function schemesOf(run: Run, args: BoundArguments): readonly Value[] | undefined {
  const schemes = args.or('schemes', null);
  return schemes === null ? undefined : items(run, schemes);
}

function isUrl(run: Run, value: Value, args: BoundArguments): boolean {
  if (typeof value !== 'string' || !isUri(value, schemesOf(run, args), run)) return false;
  const parts = splitUrl(value);
  return parts !== undefined && (parts.netloc !== '' || parts.scheme === 'file');
}

const subsetTest: Definition = {
  signature: 'other',
  description: 'all items are in the other list',
  run: (run, value, args) => subset(run, value, args.value('other')),
};
const supersetTest: Definition = {
  signature: 'other',
  description: 'contains all items of the other list',
  run: (run, value, args) => subset(run, args.value('other'), value),
};
const nan: Definition = {
  signature: '',
  description: 'not a number',
  run: (_run, value) => (isBlank(value) ? failBlank(value) : Number.isNaN(value)),
};

export const ansibleTests: Definitions = {
  match: {
    signature: 'pattern? ignorecase? multiline?',
    description: 'a regular expression matches at the start',
    refusedCall: patternRefusal('pattern'),
    run: (run, value, args) => matches(run, value, args, 'match'),
  },
  search: {
    signature: 'pattern? ignorecase? multiline?',
    description: 'contains a match of a regular expression',
    refusedCall: patternRefusal('pattern'),
    run: (run, value, args) => matches(run, value, args, 'search'),
  },
  regex: {
    signature: 'pattern? ignorecase? multiline? match_type?',
    description: 'contains a match of a regular expression',
    refusedCall: patternRefusal('pattern'),
    run: regex,
  },
  contains: {
    signature: 'value',
    description: 'contains a value',
    run: (run, value, args) => contains(run, value, args.value('value')),
  },
  truthy: { signature: 'convert_bool?', description: 'true in Python', run: isTrue },
  falsy: {
    signature: 'convert_bool?',
    description: 'false in Python',
    run: (run, value, args) => !isTrue(run, value, args),
  },
  any: {
    signature: '',
    description: 'some item is true',
    run: (run, value) => items(run, value).some(truthy),
  },
  all: {
    signature: '',
    description: 'every item is true',
    run: (run, value) => items(run, value).every(truthy),
  },
  subset: subsetTest,
  issubset: subsetTest,
  superset: supersetTest,
  issuperset: supersetTest,
  nan,
  isnan: nan,
  abs: { signature: '', description: 'an absolute path', run: (_run, value) => isAbsolute(value) },
  is_abs: {
    signature: '',
    description: 'an absolute path',
    run: (_run, value) => isAbsolute(value),
  },
  uri: {
    signature: 'schemes?',
    description: 'a URI',
    run: (run, value, args) => isUri(value, schemesOf(run, args), run),
  },
  url: { signature: 'schemes?', description: 'a URL with a host', run: isUrl },
  urn: { signature: '', description: 'a URN', run: (run, value) => isUri(value, ['urn'], run) },
  failed,
  failure: failed,
  succeeded,
  success: succeeded,
  successful: succeeded,
  changed,
  change: changed,
  skipped,
  skip: skipped,
  timedout: timedOut,
  unreachable: taskResult('unreachable', (_result, field) => truthy(field('unreachable'))),
  reachable: taskResult(
    'unreachable',
    (_result, field) => !truthy(field('unreachable')),
    'reachable',
  ),
  started: taskResult(
    'started',
    (result, field) => !result.entries.has('started') || truthy(field('started')),
  ),
  finished: taskResult(
    'finished',
    (result, field) => !result.entries.has('finished') || truthy(field('finished')),
  ),
  vault_encrypted: {
    signature: '',
    description: 'encrypted with ansible-vault',
    run: (_run, value) => isObject(value) && value.kind === 'vault',
  },
};

function isAbsolute(value: Value): boolean {
  return typeof value === 'string'
    ? value.startsWith('/')
    : fail('type', `expected str, bytes or os.PathLike object, not ${typeName(value)}`);
}
