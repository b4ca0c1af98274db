/** Jinja2's own tests. */
import type { Definition, Definitions } from '../bind.js';
import { contains, equals } from '../compare.js';
import { fail } from '../error.js';
import { isLower, isUpper } from '../methods/text.js';
import type { CompareOperator } from '../nodes.js';
import { binary, compare } from '../operators.js';
import { str } from '../repr.js';
import { isIterable } from '../run.js';
import { isBlank, isDict, isNumber, isObject, isUndefined, type Value } from '../values.js';

function simpleTest(description: string, predicate: (value: Value) => boolean): Definition {
  return { signature: '', description, run: (_run, value) => predicate(value) };
}

function comparisonTest(operator: CompareOperator): Definition {
  return {
    signature: 'other',
    description: `the value ${operator} another`,
    run: (run, value, args) => compare(run, operator, value, args.value('other')),
  };
}

function remainder(name: string, expected: bigint): Definition {
  return {
    signature: '',
    description: name,
    run: (run, value) => equals(run, binary(run, '%', value, 2n), expected),
  };
}

/** A failed call is neither defined nor undefined: it is an error. */
function definedTest(defined: boolean): Definition {
  return {
    signature: '',
    description: defined ? 'there is a value' : 'there is no value',
    undefinedArguments: true,
    run: (_run, value) => {
      if (isUndefined(value) && value.failure !== undefined) return value;
      return (isUndefined(value) || isBlank(value)) !== defined;
    },
  };
}

const sized = (value: Value): boolean =>
  typeof value === 'string' ||
  (isObject(value) && ['list', 'tuple', 'dict', 'range', 'blank'].includes(value.kind));

const sameasRefusal = '`sameas` on strings and numbers depends on the Python version; use `==`';

function isSameObject(a: Value, b: Value): boolean {
  if (
    isObject(a) ||
    isObject(b) ||
    a === null ||
    b === null ||
    typeof a === 'boolean' ||
    typeof b === 'boolean'
  )
    return a === b;
  return fail('unsupported', sameasRefusal);
}

const operators = {
  equals: comparisonTest('=='),
  notEquals: comparisonTest('!='),
  less: comparisonTest('<'),
  lessOrEqual: comparisonTest('<='),
  greater: comparisonTest('>'),
  greaterOrEqual: comparisonTest('>='),
};

export const jinjaTests: Definitions = {
  defined: definedTest(true),
  undefined: definedTest(false),
  odd: remainder('an odd number', 1n),
  even: remainder('an even number', 0n),
  divisibleby: {
    signature: 'num',
    description: 'a multiple of a number',
    run: (run, value, args) => equals(run, binary(run, '%', value, args.value('num')), 0n),
  },
  none: simpleTest('None', (value) => value === null),
  boolean: simpleTest('a bool', (value) => typeof value === 'boolean'),
  true: simpleTest('True itself', (value) => value === true),
  false: simpleTest('False itself', (value) => value === false),
  integer: simpleTest('an int, but not a bool', (value) => typeof value === 'bigint'),
  float: simpleTest('a float', (value) => typeof value === 'number'),
  number: simpleTest('an int, float or bool', isNumber),
  string: simpleTest('a str', (value) => typeof value === 'string'),
  mapping: simpleTest('a dict', isDict),
  sequence: simpleTest('has a length and items', sized),
  iterable: simpleTest('can be iterated', isIterable),
  callable: simpleTest(
    'can be called',
    (value) => isBlank(value) || (isObject(value) && value.kind === 'callable'),
  ),
  escaped: simpleTest('marked as safe HTML', () => false),
  lower: {
    signature: '',
    description: 'in lower case',
    run: (run, value) => isLower(str(run, value)),
  },
  upper: {
    signature: '',
    description: 'in upper case',
    run: (run, value) => isUpper(str(run, value)),
  },
  sameas: {
    signature: 'other',
    description: 'the same Python object',
    refusedCall: ({ constants }) =>
      ['string', 'number', 'bigint'].includes(typeof constants.get('other'))
        ? sameasRefusal
        : undefined,
    run: (_run, value, args) => isSameObject(value, args.value('other')),
  },
  in: {
    signature: 'seq',
    description: 'one of the items',
    run: (run, value, args) => contains(run, args.value('seq'), value),
  },
  filter: {
    signature: '',
    description: 'the name of a filter',
    run: (run, value) => typeof value === 'string' && run.plugins.has('filter', value),
  },
  test: {
    signature: '',
    description: 'the name of a test',
    run: (run, value) => typeof value === 'string' && run.plugins.has('test', value),
  },
  '==': operators.equals,
  eq: operators.equals,
  equalto: operators.equals,
  '!=': operators.notEquals,
  ne: operators.notEquals,
  '<': operators.less,
  lt: operators.less,
  lessthan: operators.less,
  '<=': operators.lessOrEqual,
  le: operators.lessOrEqual,
  '>': operators.greater,
  gt: operators.greater,
  greaterthan: operators.greater,
  '>=': operators.greaterOrEqual,
  ge: operators.greaterOrEqual,
};
