/**
 * The attributes of Python's built-in types. Unsupported attributes are listed too, so that using
 * one is an error instead of silently yielding undefined.
 */
import { isObject, type Value } from '../values.js';
import { containerMethods } from './containers.js';
import { numberMethods } from './numbers.js';
import { stringMethods } from './strings.js';
import type { Definition, Definitions } from '../bind.js';

const refused: Readonly<Record<string, readonly string[]>> = {
  str: ['encode', 'isidentifier', 'isprintable', 'maketrans', 'translate'],
  list: ['append', 'clear', 'extend', 'insert', 'pop', 'remove', 'reverse', 'sort'],
  dict: ['clear', 'fromkeys', 'pop', 'popitem', 'setdefault', 'update'],
  tuple: [],
  int: [
    'as_integer_ratio',
    'conjugate',
    'from_bytes',
    'to_bytes',
    'real',
    'imag',
    'numerator',
    'denominator',
    'is_integer',
  ],
  float: ['as_integer_ratio', 'conjugate', 'fromhex', 'hex', 'real', 'imag'],
  range: ['start', 'stop', 'step'],
  datetime: [
    'astimezone',
    'ctime',
    'date',
    'dst',
    'fold',
    'isocalendar',
    'isoweekday',
    'replace',
    'time',
    'timetuple',
    'toordinal',
    'tzinfo',
    'utcoffset',
    'weekday',
  ],
  date: ['ctime', 'isocalendar', 'isoweekday', 'replace', 'timetuple', 'toordinal', 'weekday'],
  timedelta: [],
};

function typeOf(value: Value): keyof typeof refused {
  if (typeof value === 'string') return 'str';
  if (typeof value === 'bigint' || typeof value === 'boolean') return 'int';
  if (typeof value === 'number') return 'float';
  if (!isObject(value)) return '';
  return value.kind === 'datetime' && value.isDate ? 'date' : value.kind;
}

const methods: Readonly<Record<string, Definitions>> = {
  str: stringMethods,
  ...containerMethods,
  ...numberMethods,
};

export function findMethod(self: Value, name: string): Definition | undefined {
  const table = methods[typeOf(self)];
  return table !== undefined && Object.hasOwn(table, name) ? table[name] : undefined;
}

/** Whether no type supports a method with this name, so that every call of it is an error. */
export function isRefusedMethod(name: string): boolean {
  return (
    Object.values(refused).some((names) => names.includes(name)) &&
    !Object.values(methods).some((table) => Object.hasOwn(table, name))
  );
}

export function hasAttribute(value: Value, name: string): boolean {
  return findMethod(value, name) !== undefined || (refused[typeOf(value)]?.includes(name) ?? false);
}

/** Whether `map.name` is a method, and so not the same as `map['name']`. */
export function isMapAttribute(name: string): boolean {
  return Object.hasOwn(methods.dict ?? {}, name) || refused.dict?.includes(name) === true;
}
