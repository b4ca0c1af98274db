/**
 * The global functions and names of Ansible expressions. Functions that depend on files, the clock
 * or random numbers are not available.
 */
import type { Definition, Definitions } from './bind.js';
import { dictFrom } from './compare.js';
import { fail, failRefused } from './error.js';
import { failBlank, items, requireDefined } from './run.js';
import { isBlank, isDict, isInt, isObject, omit, undefinedValue, type Value } from './values.js';
import { lookUpVars } from './vars-lookup.js';
import { expectedType } from './problems.js';

function refused(name: string, reason: string): Definition {
  return {
    signature: '* **',
    description: 'not available',
    refused: reason,
    run: () => failRefused(name, reason),
  };
}

function lookup(name: string): Definition {
  const reason = 'is not available: an inventory can only use its own data';
  return {
    ...refused(name, reason),
    run: (run, _self, args) => {
      const value = lookUpVars(run, args, name !== 'lookup');
      return value === undefined ? failRefused(name, reason) : value;
    },
  };
}

const functions: Definitions = {
  range: {
    signature: '*',
    description: 'the numbers from `start` up to, but not including, `stop`',
    run: (_run, _self, args) => {
      const bounds = args.rest.map((argument) => {
        const value = requireDefined(argument);
        return isInt(value)
          ? BigInt(value)
          : fail('type', 'range() expects ints', {
              problem: expectedType('a whole number', value),
            });
      });
      const [first, second, step = 1n] = bounds;
      if (first === undefined || bounds.length > 3)
        return fail('type', 'range() needs 1 to 3 arguments');
      if (step === 0n) return fail('value', 'range() arg 3 must not be zero');
      return second === undefined
        ? { kind: 'range', start: 0n, stop: first, step }
        : { kind: 'range', start: first, stop: second, step };
    },
  },
  dict: {
    signature: 'source? **',
    description: 'a dict made of pairs and keyword arguments',
    run: (run, _self, args) => {
      const source = args.passed('source');
      const resolved = source === undefined ? undefined : requireDefined(source);
      const pairs: [Value, Value][] = [];
      if (resolved !== undefined && isBlank(resolved)) return failBlank(resolved);
      if (resolved !== undefined && isDict(resolved))
        for (const entry of resolved.entries.values())
          pairs.push([
            entry.key,
            requireDefined(
              isObject(entry.value) && entry.value.kind === 'template'
                ? run.resolve(entry.value)
                : entry.value,
            ),
          ]);
      else if (resolved !== undefined) {
        for (const item of items(run, resolved)) {
          const [key, value, ...extra] = items(run, item);
          if (key === undefined || value === undefined || extra.length > 0)
            return fail('value', 'dict() expects pairs of a key and a value');
          pairs.push([key, value]);
        }
      }
      for (const [key, value] of args.named) pairs.push([key, value]);
      return dictFrom(run, pairs);
    },
  },
  undef: {
    signature: 'hint?',
    description: 'an undefined value',
    run: (_run, _self, args) => {
      const hint = args.value('hint');
      return hint === null || hint === ''
        ? undefinedValue('Mandatory variable has not been overridden', { isSafeToShow: true })
        : undefinedValue(args.text('hint'), { problem: 'the value must be overridden' });
    },
  },
  lookup: lookup('lookup'),
  query: lookup('query'),
  q: lookup('q'),
  now: refused(
    'now',
    'is not available: it returns the current time, but an inventory must always give the same result',
  ),
  lipsum: refused(
    'lipsum',
    'is not available: it returns random values, but an inventory must always give the same result',
  ),
  cycler: refused('cycler', 'is not supported'),
  joiner: refused('joiner', 'is not supported'),
  namespace: refused('namespace', 'is not supported'),
};

export const globals: ReadonlyMap<string, Value> = new Map<string, Value>([
  ...Object.keys(functions).map((name): [string, Value] => [
    name,
    { kind: 'callable', name, self: undefined },
  ]),
  ['omit', omit],
]);

export function findFunction(name: string): Definition | undefined {
  return Object.hasOwn(functions, name) ? functions[name] : undefined;
}
