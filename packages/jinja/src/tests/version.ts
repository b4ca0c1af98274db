/** Ansible's `version` test: loose, strict, semantic and PEP 440 versions. */
import type { BoundArguments, Definition, Definitions } from '../bind.js';
import { compareText, truthy } from '../compare.js';
import { fail } from '../error.js';
import { ownEntry } from '../own-entry.js';
import { str } from '../repr.js';
import type { Run } from '../run.js';
import type { Value } from '../values.js';
import { comparePep440 } from './pep440.js';

/**
 * Returns a negative number if `a` is older than `b`, zero if equal, and otherwise a positive one.
 */
type Comparison = (a: string, b: string) => number;
type Part = bigint | string;

function looseParts(version: string): Part[] {
  return version
    .split(/(\d+|[a-z]+|\.)/)
    .filter((part) => part !== '' && part !== '.')
    .map((part) => (/^\d+$/.test(part) ? BigInt(part) : part));
}

function looseVersions(a: string, b: string): number {
  const [left, right] = [looseParts(a), looseParts(b)];
  for (let index = 0; index < Math.min(left.length, right.length); index += 1) {
    const [x = '', y = ''] = [left[index], right[index]];
    if (x === y) continue;
    if (typeof x === 'bigint' && typeof y === 'bigint') return x < y ? -1 : 1;
    if (typeof x === 'string' && typeof y === 'string') return compareText(x, y);
    return fail(
      'type',
      "Version comparison failed: '<' not supported between instances of 'str' and 'int'",
      {
        problem: 'one version has letters where the other has a number',
        help: 'try another `version_type`, such as `semver` or `pep440`',
      },
    );
  }
  return left.length - right.length;
}

function strictVersion(version: string): {
  numbers: readonly number[];
  pre: readonly [string, number] | undefined;
} {
  const match = /^(\d+)\.(\d+)(?:\.(\d+))?(?:([ab])(\d+))?\n?$/.exec(version);
  if (match === null)
    return fail('value', `Version comparison failed: invalid version number '${version}'`, {
      problem: 'a version does not have the required form',
    });
  const [, major, minor, patch = '0', letter, number] = match;
  return {
    numbers: [Number(major), Number(minor), Number(patch)],
    pre: letter === undefined ? undefined : [letter, Number(number)],
  };
}

function strictVersions(a: string, b: string): number {
  const [left, right] = [strictVersion(a), strictVersion(b)];
  for (const [index, number] of left.numbers.entries()) {
    const difference = number - (right.numbers[index] ?? 0);
    if (difference !== 0) return difference;
  }
  if (left.pre === undefined) return right.pre === undefined ? 0 : 1;
  if (right.pre === undefined) return -1;
  return compareText(left.pre[0], right.pre[0]) || left.pre[1] - right.pre[1];
}

const semantic =
  /^(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)(?:-((?:0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*)(?:\.(?:0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*))*))?(?:\+[0-9a-zA-Z-]+(?:\.[0-9a-zA-Z-]+)*)?$/;

function semanticVersion(version: string): { core: readonly bigint[]; pre: readonly string[] } {
  const match = semantic.exec(version);
  if (match === null)
    return fail('value', `Version comparison failed: invalid semantic version '${version}'`, {
      problem: 'a version does not have the required form',
    });
  return { core: match.slice(1, 4).map(BigInt), pre: match[4]?.split('.') ?? [] };
}

function semanticVersions(a: string, b: string): number {
  const [left, right] = [semanticVersion(a), semanticVersion(b)];
  for (const [index, number] of left.core.entries()) {
    const rightNumber = right.core[index] ?? 0n;
    if (number !== rightNumber) return number < rightNumber ? -1 : 1;
  }
  if (left.pre.length === 0 || right.pre.length === 0) return right.pre.length - left.pre.length;
  for (const [index, x] of left.pre.entries()) {
    const y = right.pre[index];
    if (y === undefined) return 1;
    const difference = compareIdentifier(x, y);
    if (difference !== 0) return difference;
  }
  return left.pre.length - right.pre.length;
}

/** Numbers come before words. */
function compareIdentifier(a: string, b: string): number {
  const isNumber = /^\d+$/.test(a);
  if (isNumber !== /^\d+$/.test(b)) return isNumber ? -1 : 1;
  return isNumber ? Number(BigInt(a) - BigInt(b)) : compareText(a, b);
}

const kinds: Readonly<Record<string, Comparison>> = {
  loose: looseVersions,
  strict: strictVersions,
  semver: semanticVersions,
  semantic: semanticVersions,
  pep440: comparePep440,
};

const operators: Readonly<Record<string, (order: number) => boolean>> = {
  eq: (order) => order === 0,
  lt: (order) => order < 0,
  le: (order) => order <= 0,
  gt: (order) => order > 0,
  ge: (order) => order >= 0,
  ne: (order) => order !== 0,
};

const operatorNames: Readonly<Record<string, string>> = {
  '==': 'eq',
  '=': 'eq',
  eq: 'eq',
  '<': 'lt',
  lt: 'lt',
  '<=': 'le',
  le: 'le',
  '>': 'gt',
  gt: 'gt',
  '>=': 'ge',
  ge: 'ge',
  '!=': 'ne',
  '<>': 'ne',
  ne: 'ne',
};

function version(run: Run, value: Value, args: BoundArguments): Value {
  if (args.or('strict', null) !== null && args.or('version_type', null) !== null)
    return fail('value', "Cannot specify both 'strict' and 'version_type'");
  if (!truthy(value))
    return fail('value', 'Input version value cannot be empty', {
      problem: 'a version is empty or null',
    });
  if (!truthy(args.value('version')))
    return fail('value', 'Version parameter to compare against cannot be empty', {
      problem: 'a version is empty or null',
    });
  const name = versionType(args);
  const compareVersions =
    ownEntry(kinds, name) ??
    fail('value', `Invalid version type (${name})`, `known: ${Object.keys(kinds).join(', ')}`);
  const operator = args.asText('operator', 'eq');
  const satisfiesOperator =
    operators[ownEntry(operatorNames, operator) ?? ''] ??
    fail('value', `Invalid operator type (${operator})`, {
      problem: 'there is no such operator for versions',
      help: `known: ${Object.keys(operatorNames).join(', ')}`,
    });
  return satisfiesOperator(compareVersions(str(run, value), args.asText('version')));
}

function versionType(args: BoundArguments): string {
  const strict = args.or('strict', null);
  if (strict !== null && truthy(strict)) return 'strict';
  const kind = args.or('version_type', null);
  return kind !== null && truthy(kind) ? args.asText('version_type') : 'loose';
}

const versionTest: Definition = {
  signature: 'version operator? strict? version_type?',
  description: 'the result of comparing two versions',
  run: version,
};

export const versionTests: Definitions = { version: versionTest, version_compare: versionTest };
