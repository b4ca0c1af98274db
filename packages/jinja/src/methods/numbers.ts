/** The methods of int, float, date, datetime and timedelta. */
import type { Definition, Definitions } from '../bind.js';
import { fail } from '../error.js';
import { formatDateTime } from '../datetime.js';
import { strftime } from '../format/strftime.js';
import { isInt, isObject, type DateTime, type Value } from '../values.js';

/** Defines a bitwise method. Ansible allows expressions to call these on ints. */
function bits(description: string, operation: (a: bigint, b: bigint) => bigint): Definition {
  return {
    signature: 'other',
    description,
    run: (_run, self, args) =>
      isInt(self) ? operation(BigInt(self), args.int('other')) : fail('type', 'not an int'),
  };
}

function expectDateTime(value: Value): DateTime {
  return isObject(value) && value.kind === 'datetime' ? value : fail('type', 'not a datetime');
}

const dateMethods: Definitions = {
  isoformat: {
    signature: '',
    description: 'the time in ISO 8601 format',
    run: (_run, self) => formatDateTime(expectDateTime(self)).replace(' ', 'T'),
  },
  strftime: {
    signature: 'format',
    description: 'formatted',
    run: (_run, self, args) => strftime(expectDateTime(self), args.text('format')),
  },
};

export const numberMethods: Readonly<Record<string, Definitions>> = {
  int: {
    __and__: bits('bitwise and', (a, b) => a & b),
    __or__: bits('bitwise or', (a, b) => a | b),
    __xor__: bits('bitwise exclusive or', (a, b) => a ^ b),
    __lshift__: bits('shifted left', (a, b) =>
      b < 0n || b > 10_000n ? fail('value', 'the shift is out of range') : a << b,
    ),
    __rshift__: bits('shifted right', (a, b) =>
      b < 0n ? fail('value', 'negative shift count') : a >> b,
    ),
    bit_length: {
      signature: '',
      description: 'the number of bits',
      run: (_run, self) => {
        const size = isInt(self) ? BigInt(self) : fail('type', 'not an int');
        return size === 0n ? 0n : BigInt((size < 0n ? -size : size).toString(2).length);
      },
    },
    bit_count: {
      signature: '',
      description: 'the number of bits that are set',
      run: (_run, self) => {
        const size = isInt(self) ? BigInt(self) : fail('type', 'not an int');
        return BigInt((size < 0n ? -size : size).toString(2).replaceAll('0', '').length);
      },
    },
  },
  float: {
    is_integer: {
      signature: '',
      description: 'whether it is a whole number',
      run: (_run, self) => Number.isInteger(self),
    },
  },
  date: dateMethods,
  datetime: {
    ...dateMethods,
    timestamp: {
      signature: '',
      description: 'seconds since the epoch',
      run: (_run, self) => {
        const value = expectDateTime(self);
        return value.zone === undefined
          ? fail(
              'unsupported',
              'the timestamp of a time without a time zone depends on the machine',
            )
          : (value.ms * 1000 + value.micros) / 1e6;
      },
    },
  },
  timedelta: {
    total_seconds: {
      signature: '',
      description: 'the whole duration in seconds',
      run: (_run, self) =>
        isObject(self) && self.kind === 'timedelta'
          ? Number(self.micros) / 1e6
          : fail('type', 'not a timedelta'),
    },
  },
};
