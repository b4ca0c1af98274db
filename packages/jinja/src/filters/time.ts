/** Filters for times that do not need a clock or the time zone of the machine. */
import {
  refusalOf,
  literalString,
  type BoundArguments,
  type Definitions,
  type StaticCall,
} from '../bind.js';
import { truthy } from '../compare.js';
import { fail } from '../error.js';
import { strftime, strptime } from '../format/strftime.js';
import type { Run } from '../run.js';
import { typeName, type DateTime, type Value } from '../values.js';
import { parseFloatValue } from './numbers.js';
import { expectedType } from '../problems.js';

const withoutTime =
  '`strftime` without a time is not available: it uses the current time, but an inventory must always give the same result';
const inLocalTime = '`strftime` in local time depends on the machine; pass `utc=true`';

/** Reports a call that would need a clock or time zone, or uses an unsupported directive. */
function strftimeRefusal({ constants, names, input }: StaticCall): string | undefined {
  if (!names.has('second') || constants.get('second') === null) return withoutTime;
  const utc = constants.get('utc');
  if (!names.has('utc') || (utc !== undefined && !truthy(utc))) return inLocalTime;
  const epoch: DateTime = { kind: 'datetime', ms: 0, micros: 0, zone: '+00:00' };
  return typeof input === 'string' ? refusalOf(() => strftime(epoch, input)) : undefined;
}

function toDateTime(_run: Run, value: Value, args: BoundArguments): Value {
  return typeof value === 'string'
    ? strptime(value, args.text('format', '%Y-%m-%d %H:%M:%S'))
    : fail('type', `strptime() argument 1 must be str, not ${typeName(value)}`, {
        problem: expectedType('a string', value),
      });
}

function format(_run: Run, value: Value, args: BoundArguments): Value {
  if (typeof value !== 'string')
    return fail('type', `a time format must be a str, not ${typeName(value)}`);
  const second = args.or('second', null);
  if (second === null) return fail('unsupported', withoutTime);
  if (!args.flag('utc')) return fail('unsupported', inLocalTime);
  const seconds = parseFloatValue(second);
  if (seconds === undefined || !Number.isFinite(seconds) || Math.abs(seconds) > 2.5e11)
    return fail('value', 'Invalid value for epoch value');
  const micros = Math.round(seconds * 1e6);
  const ms = Math.floor(micros / 1000);
  const moment: DateTime = { kind: 'datetime', ms, micros: micros - ms * 1000, zone: '+00:00' };
  return strftime(moment, value);
}

export const timeFilters: Definitions = {
  to_datetime: {
    signature: 'format?',
    description: 'the datetime parsed from a string',
    refusedCall: (call) => {
      const format = literalString(call, 'format');
      return format === undefined ? undefined : refusalOf(() => strptime('', format));
    },
    run: toDateTime,
  },
  strftime: {
    signature: 'second? utc?',
    description: 'a formatted time, given in seconds since the epoch',
    refusedCall: strftimeRefusal,
    run: format,
  },
};
