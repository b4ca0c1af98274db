/**
 * Jinja expressions: results measured with real Ansible, positions of errors, limits, and robustness against any input.
 */
import { expect } from 'chai';
import { evaluateCondition, parseCondition, type ConditionResult } from '../src/condition.js';
import {
  evaluate,
  parseExpression,
  parseTemplate,
  render,
  type ExpressionError,
} from '../src/jinja.js';
import type { Scope } from '../src/session.js';
import { filters, tests } from '../src/registry.js';
import { evaluateLine, scopeOf, type Outcome, type Tagged } from './engine.js';
import { type Vector, read, variables, vectors } from './measured.js';

/** Intentional differences between this package and the measured version. */
const deviations: ReadonlyMap<string, { why: string; outcome: unknown }> = new Map([
  [
    'l.count(1)',
    {
      why: 'a bug in the lazy lists of the recorded version; older versions and plain lists count correctly',
      outcome: { value: { int: '1' } },
    },
  ],
  [
    "'[]^$.*+?' | regex_escape(re_type='posix_extended')",
    {
      why: 'supported since ansible-core 2.22',
      outcome: { value: '\\[\\]\\^\\$\\.\\*\\+\\?' },
    },
  ],
  ['f(a=1, a=2)', { why: 'found when parsing, not when compiling', outcome: 'syntax' }],
  ['d[]', { why: 'an empty index is a typo, not an undefined value', outcome: 'syntax' }],
]);

function errorClass(kind: string): string {
  return kind === 'undefined' || kind === 'syntax' ? kind : 'error';
}

function sortedItems(value: Tagged | undefined): readonly string[] | undefined {
  return typeof value === 'object' && value !== null && 'list' in value
    ? value.list.map((item) => JSON.stringify(item)).sort()
    : undefined;
}

function check(vector: Vector, outcome: Outcome): void {
  const { expression } = vector;
  const deviation = deviations.get(expression);
  if (deviation !== undefined) {
    expect(
      'error' in outcome ? outcome.error : outcome,
      `${expression} (${deviation.why})`,
    ).to.deep.equal(deviation.outcome);
  } else if (vector.error !== undefined) {
    expect(
      'error' in outcome ? errorClass(outcome.error) : outcome,
      `${expression}: Ansible says ${vector.message ?? ''}`,
    ).to.equal(vector.error);
  } else if (vector.omit === true) {
    expect(outcome, expression).to.deep.equal({ omit: true });
  } else if (vector.unordered === true) {
    expect('value' in outcome ? sortedItems(outcome.value) : outcome, expression).to.deep.equal(
      sortedItems(vector.value),
    );
  } else {
    expect(outcome, expression).to.deep.equal({ value: vector.value });
  }
}

describe('jinja: vectors measured with ansible-core', () => {
  const sections = new Map<string, Vector[]>();
  for (const vector of vectors)
    sections.set(vector.section, [...(sections.get(vector.section) ?? []), vector]);
  const scope = scopeOf(variables);
  for (const [section, members] of sections) {
    it(`${section} (${members.length})`, () => {
      for (const vector of members) check(vector, evaluateLine(vector.expression, scope));
    });
  }

  it('cover every supported filter and test', () => {
    const text = vectors.map((vector) => vector.expression).join('\n');
    const missing = [
      ...[...filters]
        .filter(
          ([name, member]) =>
            member.refused === undefined &&
            !new RegExp(`(?:\\| *(?:ansible\\.(?:builtin|utils)\\.)?|map\\(')${name}\\b`).test(
              text,
            ),
        )
        .map(([name]) => name),
      ...[...tests]
        .filter(
          ([name, member]) =>
            member.refused === undefined &&
            /^\w+$/.test(name) &&
            !new RegExp(
              `is (?:not )?${name}\\b|(?:select|reject|selectattr|rejectattr)\\([^)]*'${name}'`,
            ).test(text),
        )
        .map(([name]) => name),
    ];
    expect(missing).to.deep.equal([]);
  });

  it('include more than 400 cases, most of which produce a value', () => {
    expect(vectors.length).to.be.greaterThan(400);
    expect(vectors.filter((vector) => vector.value !== undefined).length).to.be.greaterThan(
      vectors.length / 2,
    );
  });
});

describe('jinja: expressions from real constructed inventories', () => {
  interface Reference {
    readonly variables: Readonly<Record<string, unknown>>;
    readonly cases: readonly { readonly expression: string; readonly ansible: string }[];
  }
  const reference = read('reference.json') as Reference;
  const scope = scopeOf(tagged(reference.variables));
  for (const { expression, ansible } of reference.cases) {
    if (ansible.startsWith('ERR')) continue;
    it(expression, () => {
      const outcome = evaluateLine(expression, scope);
      expect(outcome).to.deep.equal({ value: tagged(JSON.parse(ansible)) });
    });
  }
});

function tagged(value: unknown): Tagged {
  if (typeof value === 'number')
    return Number.isInteger(value) ? { int: String(value) } : { float: String(value) };
  if (Array.isArray(value)) return { list: value.map(tagged) };
  if (typeof value === 'object' && value !== null)
    return { dict: Object.entries(value).map(([key, inner]) => [key, tagged(inner)] as const) };
  return value as null | boolean | string;
}

/** The error of an expression, or undefined. */
function errorOf(text: string, scope: Scope = scopeOf(variables)): ExpressionError | undefined {
  const parsed = parseExpression(text);
  if ('error' in parsed) return parsed.error;
  const result = evaluate(parsed.expression, scope);
  return result.kind === 'error' || result.kind === 'undefined' ? result.error : undefined;
}

describe('jinja: errors point into the expression', () => {
  // The expected position is between ‹ and ›.
  const table: readonly (readonly [string, string])[] = [
    ['name | ‹ipmath›', 'unknown filter `ipmath`'],
    ['name | ‹uper›', 'unknown filter `uper`'],
    ['name is ‹nope2›', 'unknown test `nope2`'],
    ['1 + ‹nope›', "'nope' is undefined"],
    ['‹nope›', "'nope' is undefined"],
    ['‹nope›.a.b', "'nope' is undefined"],
    ['name ~ ‹d.zz›', "object of type 'dict' has no attribute 'zz'"],
    ["[1, ‹d['zz']›]", "object of type 'dict' has no attribute 'zz'"],
    ['n > 0 and ‹1 / 0› > 1', 'division by zero'],
    ["'x' if ‹nope› else 'y'", "'nope' is undefined"],
    ["‹1 + 'a'›", "unsupported operand type(s) for +: 'int' and 'str'"],
    ['‹n < name›', "'<' not supported between instances of 'int' and 'str'"],
    [
      "n == 1 or name | ‹regex_search›('(')",
      'regular expression: missing ), unterminated subpattern at position 0',
    ],
    [
      "‹lookup('env', 'HOME')›",
      '`lookup` is not available: an inventory can only use its own data',
    ],
    [
      'l | ‹random›',
      "`random` is not available: without a seed it is random, and with one it needs Python's generator; write it as a template in `vars`, which Ansible evaluates in the play",
    ],
    ['foo‹(›1', '`(` is not closed'],
    ['a ‹)›', 'unexpected `)`'],
    ['a ‹b›', 'unexpected `b`'],
    ["name == ‹'abc›", 'the string is not closed'],
    ['a ‹@› b', 'unexpected character `@`'],
    ['‹›1 +‹›', 'expected an expression, got the end of the expression'],
    ['‹templated_undefined›', "'nope' is undefined, in the template `{{ nope }}`"],
    ['‹templated_error› + 1', 'division by zero, in the template `{{ 1 / 0 }}`'],
    ['‹loop_a›', 'the template `{{ loop_b }}` refers to itself'],
    ["name | ‹replace›('a')", '`replace` requires the argument `new`'],
    ['name | ‹upper›(1)', '`upper` takes at most 0 arguments, got 1'],
    ["name | ‹default›('x', nope=1)", 'unknown argument `nope` for `default`'],
  ];
  for (const [marked, message] of table) {
    it(marked, () => {
      const text = marked.replace(/[‹›]/g, '');
      const error = errorOf(text);
      expect(error?.message).to.equal(message);
      if (marked.startsWith('‹›')) return;
      expect(text.slice(error?.start, error?.end)).to.equal(/‹(.*)›/.exec(marked)?.[1]);
    });
  }

  it('identifies the unknown filter or test', () => {
    expect(errorOf('name | uper')?.unknownPlugin).to.deep.equal({ kind: 'filter', name: 'uper' });
    expect(errorOf("name is matc('x')")?.unknownPlugin).to.deep.equal({
      kind: 'test',
      name: 'matc',
    });
    expect(errorOf("name | community.general.json_query('x')")?.help).to.equal(
      'the only supported filters and tests from collections are `ipaddr`, `ipv4`, `ipv6` and `ipwrap`',
    );
  });

  it('does not resolve names inherited from Object.prototype', () => {
    const lines = [
      "'1.0' is version('1.0', 'constructor')",
      "'1.0' is version('1.0', 'eq', version_type='toString')",
      "'a' | comment('constructor')",
      "'&constructor;' | striptags",
      "'a' | hash('constructor')",
      "'1 valueOf' | human_to_bytes",
      "'a' | constructor",
      "'a'.constructor()",
      "'%(constructor)s' % {}",
      "'{constructor}'.format()",
    ];
    for (const line of lines) {
      const parsed = parseExpression(line);
      if ('error' in parsed) continue;
      const { kind } = evaluate(parsed.expression, { lookup: () => undefined });
      expect(kind, line).to.be.oneOf(['error', 'undefined']);
    }
  });

  it('points into a template', () => {
    const parsed = parseTemplate('a {{ b | nope3 }} c');
    expect(
      'error' in parsed && 'a {{ b | nope3 }} c'.slice(parsed.error.start, parsed.error.end),
    ).to.equal('nope3');
    const validParse = parseTemplate('a {{ zz }} c');
    if ('error' in validParse) throw new Error(validParse.error.message);
    const result = render(validParse.template, scopeOf(variables));
    expect(
      result.kind === 'undefined' && 'a {{ zz }} c'.slice(result.error.start, result.error.end),
    ).to.equal('zz');
  });
});

describe('jinja: conditions are true or false', () => {
  const messageOf = (result: Exclude<ConditionResult, { kind: 'condition' }>): string =>
    result.kind === 'unknown' ? 'unknown' : result.error.message;
  const table: readonly (readonly [string, boolean | string])[] = [
    ['n == 3', true],
    ['n > 5', false],
    ['nope is defined', false],
    ['name is match("web")', true],
    ['yes_bool', true],
    ['empty | bool', false],
    ['[1] | zip([2, templated_undefined]) | list == [(1, 2)]', true],
    ['[2, nope] | zip([1]) | list == [(2, 1)]', "'nope' is undefined"],
    ['[1] | zip_longest([2, nope]) | list == []', "'nope' is undefined"],
    ['n', 'expected the condition to be true or false, got a number'],
    ['name', 'expected the condition to be true or false, got a string'],
    ['l', 'expected the condition to be true or false, got a list'],
    ['nothing', 'expected the condition to be true or false, got none'],
    ['n and name', 'expected the condition to be true or false, got a string'],
    ['omit', 'expected the condition to be true or false, got `omit`'],
    ['', 'the condition is empty'],
    [' ', 'the condition is empty'],
    ['nope', "'nope' is undefined"],
    ['{{ yes_bool }}', 'expected `:`, got `}`'],
  ];
  for (const [text, expected] of table) {
    it(`${JSON.stringify(text)}: ${expected.toString()}`, () => {
      const parsed = parseCondition(text);
      const result =
        'error' in parsed
          ? { kind: 'error' as const, error: parsed.error }
          : evaluateCondition(parsed.expression, scopeOf(variables));
      expect(result.kind === 'condition' ? result.isTrue : messageOf(result)).to.equal(expected);
      if (text.startsWith('{{'))
        expect('error' in result && result.error.help).to.equal(
          'remove the `{{ }}`: a condition is already an expression',
        );
    });
  }
});

describe('a slice inside brackets', () => {
  it('is the key, and not a slice of the outer value', () => {
    const parsed = parseExpression("{'we': 1}['web'[:2]]");
    const result =
      'expression' in parsed && evaluate(parsed.expression, { lookup: () => undefined });
    expect(result).to.deep.equal({ kind: 'value', value: 1n });
  });
});
