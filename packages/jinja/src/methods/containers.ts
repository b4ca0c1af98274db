/**
 * The methods of list, tuple, dict and range that do not modify the value; methods that do are not available
 * (`names.ts`).
 */
import type { BoundArguments, Definition, Definitions } from '../bind.js';
import { equals, hashKey } from '../compare.js';
import { fail } from '../error.js';
import { force, items, pair, requireDefined, type Run } from '../run.js';
import { isDict, list, type Dict, type Value } from '../values.js';

function dictMethod(
  signature: string,
  description: string,
  run: (self: Dict, args: BoundArguments, run: Run) => Value,
): Definition {
  return {
    signature,
    description,
    run: (context, value, args) =>
      isDict(value) ? run(value, args, context) : fail('type', 'not a dict'),
  };
}

const dictMethods: Definitions = {
  copy: dictMethod('', 'a copy', (self) => self),
  get: dictMethod('key default?', 'the value of a key, or a default', (self, args, run) => {
    const entry = self.entries.get(hashKey(run, args.value('key')));
    return entry === undefined ? args.or('default', null) : force(run, entry.value);
  }),
  items: dictMethod('', 'the pairs of keys and values', (self, _args, run) =>
    list(
      [...self.entries.values()].map((entry) =>
        pair(entry.key, requireDefined(force(run, entry.value))),
      ),
    ),
  ),
  keys: dictMethod('', 'the keys', (self, _args, run) =>
    list([...self.entries.values()].map((entry) => force(run, entry.key))),
  ),
  values: dictMethod('', 'the values', (self, _args, run) =>
    list([...self.entries.values()].map((entry) => requireDefined(force(run, entry.value)))),
  ),
};

const sequenceMethods: Definitions = {
  count: {
    signature: 'value',
    description: 'the number of times a value occurs',
    run: (run, self, args) =>
      BigInt(
        items(run, self, true).filter((item) => equals(run, item, args.value('value'))).length,
      ),
  },
  index: {
    signature: 'value start? end?',
    description: 'the first index of a value',
    run: (run, self, args) => {
      const elements = items(run, self, true);
      const bound = (name: string, missing: number): number => {
        const position = Number(args.int(name, BigInt(missing)));
        return position < 0 ? Math.max(0, position + elements.length) : position;
      };
      const end = bound('end', elements.length);
      const index = elements.findIndex(
        (item, position) =>
          position >= bound('start', 0) && position < end && equals(run, item, args.value('value')),
      );
      return index < 0
        ? fail('value', 'the value is not in the list', { problem: 'the list lacks this item' })
        : BigInt(index);
    },
  },
};

export const containerMethods: Readonly<Record<string, Definitions>> = {
  dict: dictMethods,
  list: {
    ...sequenceMethods,
    copy: { signature: '', description: 'a copy', run: (_run, self) => requireDefined(self) },
  },
  tuple: sequenceMethods,
  range: sequenceMethods,
};
