/**
 * Binds call arguments to parameters by Python's rules. Each filter, test and method declares a
 * signature such as `old new count?`, where `?` marks an optional parameter, `*` accepts extra
 * positional arguments, and `**` accepts extra keyword arguments.
 */
import { toFloat } from './floats.js';
import { truthy } from './compare.js';
import { fail, failWithSafeMessage, JinjaError } from './error.js';
import { spendText } from './limits.js';
import { str } from './repr.js';
import { requireDefined, type Arguments, type Run } from './run.js';
import { isInt, isNumber, isUndefined, typeName, type Scalar, type Value } from './values.js';
import { typeInWords } from './problems.js';

export interface BoundArguments {
  /** Returns the argument, or undefined if it was omitted. */
  passed(name: string): Value | undefined;
  /** Returns the argument, or `missing` if it was omitted. An explicit null is returned as is. */
  or(name: string, missing: Value): Value;
  value(name: string): Value;
  /** Returns the argument, and fails unless it is a str. */
  text(name: string, missing?: string): string;
  /** Returns the argument converted with `str()`. */
  asText(name: string, missing?: string): string;
  int(name: string, missing?: bigint): bigint;
  float(name: string, missing?: number): number;
  /** Returns the argument's truth value, which defaults to false. */
  flag(name: string, missing?: boolean): boolean;
  readonly rest: readonly Value[];
  readonly named: ReadonlyMap<string, Value>;
}

/** The parts of a call that are known before evaluation, keyed by parameter name. */
export interface StaticCall {
  readonly constants: ReadonlyMap<string, Scalar>;
  /** The names of all passed arguments, whether constant or computed. */
  readonly names: ReadonlySet<string>;
  /** The value that the filter or test is applied to, if it is a constant. */
  readonly input: Scalar | undefined;
}

/** A filter, test, method or global function. */
export interface Definition {
  readonly signature: string;
  readonly description: string;
  /** Whether the implementation accepts undefined arguments. */
  readonly undefinedArguments?: boolean;
  /** If set, the reason why inventories cannot use this definition. Checked before evaluation. */
  readonly refused?: string;
  /** Returns the reason why a particular call is unsupported, if any. Checked before evaluation. */
  readonly refusedCall?: (call: StaticCall) => string | undefined;
  readonly run: (run: Run, value: Value, args: BoundArguments) => Value;
}

export type Definitions = Readonly<Record<string, Definition>>;

interface Parameters {
  readonly names: readonly string[];
  readonly required: number;
  readonly rest: boolean;
  readonly open: boolean;
}

/** A call's arguments, split into declared parameters, `*` and `**`. */
interface AssignedArguments {
  readonly values: readonly (Value | undefined)[];
  readonly rest: readonly Value[];
  readonly named: ReadonlyMap<string, Value>;
}

/** Returns a keyword argument collected by `**`, or `missing` if it was omitted. */
export function namedOr({ named }: BoundArguments, name: string, missing: Value): Value {
  const argument = named.get(name);
  return argument === undefined ? missing : argument;
}

/** Returns an argument if it is a string literal. */
export function literalString({ constants }: StaticCall, name: string): string | undefined {
  const constant = constants.get(name);
  return typeof constant === 'string' ? constant : undefined;
}

/** Runs `action`, and returns the error message if it hits an unsupported feature. */
export function refusalOf(action: () => unknown): string | undefined {
  try {
    action();
    return undefined;
  } catch (error) {
    if (error instanceof JinjaError)
      return error.kind === 'unsupported' ? error.message : undefined;
    throw error;
  }
}

/** The names of the parameters that accept positional arguments. */
export function parameterNames(signature: string): readonly string[] {
  return parameters(signature).names;
}

const parsed = new Map<string, Parameters>();

function parameters(signature: string): Parameters {
  const cached = parsed.get(signature);
  if (cached !== undefined) return cached;
  const words = signature.split(' ').filter((word) => word !== '');
  const named = words.filter((word) => !word.startsWith('*'));
  const result: Parameters = {
    names: named.map((word) => word.replace('?', '')),
    required: named.filter((word) => !word.endsWith('?')).length,
    rest: words.includes('*'),
    open: words.includes('**'),
  };
  parsed.set(signature, result);
  return result;
}

/** Returns the first undefined argument. Ansible returns that value instead of making the call. */
export function firstUndefined(args: Arguments): Value | undefined {
  const argument = args.positional.find(isUndefined);
  if (argument !== undefined || args.named.size === 0) return argument;
  return [...args.named.values()].find(isUndefined);
}

export function bind(run: Run, name: string, signature: string, args: Arguments): BoundArguments {
  const expected = parameters(signature);
  const { names, required, rest } = expected;
  const { positional } = args;
  for (const argument of positional) spendText(run.budget, argument);
  if (args.named.size > 0)
    for (const argument of args.named.values()) spendText(run.budget, argument);
  if (positional.length > names.length && !rest) {
    failWithSafeMessage(
      'type',
      `\`${name}\` takes at most ${names.length} argument${names.length === 1 ? '' : 's'}, got ${positional.length}`,
    );
  }
  const values: (Value | undefined)[] =
    positional.length <= names.length ? [...positional] : positional.slice(0, names.length);
  const extras =
    args.named.size === 0 ? args.named : bindKeywords(name, expected, values, args.named);
  for (let index = 0; index < required; index += 1) {
    if (values[index] === undefined)
      failMissingArguments(
        name,
        names.slice(0, required).filter((_name, position) => values[position] === undefined),
      );
  }
  return new Call(run, name, names, {
    values,
    rest: positional.length > names.length ? positional.slice(names.length) : noValues,
    named: extras,
  });
}

const noValues: readonly Value[] = [];

function bindKeywords(
  name: string,
  expected: Parameters,
  values: (Value | undefined)[],
  named: ReadonlyMap<string, Value>,
): ReadonlyMap<string, Value> {
  const extras = new Map<string, Value>();
  for (const [key, value] of named) {
    const index = expected.names.indexOf(key);
    if (index >= 0 && values[index] !== undefined)
      fail('type', `\`${name}\` got argument \`${key}\` twice`, {
        problem: `\`${name}\` gets an argument twice`,
      });
    if (index >= 0) values[index] = value;
    else if (expected.open) extras.set(key, value);
    else
      fail('type', `unknown argument \`${key}\` for \`${name}\``, {
        problem: `\`${name}\` gets an argument that it does not have`,
        help:
          expected.names.length === 0
            ? undefined
            : `expected one of ${expected.names.map((parameter) => `\`${parameter}\``).join(', ')}`,
      });
  }
  return extras;
}

function failMissingArguments(name: string, names: readonly string[]): never {
  return failWithSafeMessage(
    'type',
    `\`${name}\` requires the argument${names.length === 1 ? '' : 's'} ${names.map((name) => `\`${name}\``).join(', ')}`,
  );
}

/** A class, because an object is created for every call, and shared methods are cheaper than closures. */
class Call implements BoundArguments {
  readonly rest: readonly Value[];
  readonly named: ReadonlyMap<string, Value>;
  private readonly values: readonly (Value | undefined)[];

  constructor(
    private readonly run: Run,
    private readonly callee: string,
    private readonly names: readonly string[],
    assignment: AssignedArguments,
  ) {
    this.values = assignment.values;
    this.rest = assignment.rest;
    this.named = assignment.named;
  }

  passed(name: string): Value | undefined {
    return this.values[this.names.indexOf(name)];
  }

  or(name: string, missing: Value): Value {
    const argument = this.passed(name);
    return argument === undefined ? missing : argument;
  }

  value(name: string): Value {
    return requireDefined(this.or(name, null));
  }

  text(name: string, missingValue?: string): string {
    const argument = this.passed(name);
    if (argument === undefined && missingValue !== undefined) return missingValue;
    return typeof argument === 'string' ? argument : this.failWrongType(name, 'a str');
  }

  asText(name: string, missingValue?: string): string {
    return this.passed(name) === undefined && missingValue !== undefined
      ? missingValue
      : str(this.run, this.value(name));
  }

  int(name: string, missingValue?: bigint): bigint {
    const argument = this.passed(name);
    if (argument === undefined && missingValue !== undefined) return missingValue;
    return argument !== undefined && isInt(argument)
      ? BigInt(argument)
      : this.failWrongType(name, 'an int');
  }

  float(name: string, missingValue?: number): number {
    const argument = this.passed(name);
    if (argument === undefined && missingValue !== undefined) return missingValue;
    return argument !== undefined && isNumber(argument)
      ? toFloat(argument)
      : this.failWrongType(name, 'a number');
  }

  flag(name: string, missingValue = false): boolean {
    return this.passed(name) === undefined ? missingValue : truthy(this.value(name));
  }

  private failWrongType(name: string, expectedType: string): never {
    return failWithSafeMessage(
      'type',
      `argument \`${name}\` of \`${this.callee}\` must be ${expectedType}, not ${typeName(this.value(name))}`,
      {
        problem: `the argument \`${name}\` of \`${this.callee}\` cannot be ${typeInWords(this.value(name))}`,
      },
    );
  }
}
