/**
 * `to_yaml` and `to_nice_yaml`, with the bytes of ansible-core 2.22 if its PyYAML has libyaml.
 * This file reads the arguments and the value; `yaml-layout.ts` writes the text.
 */
import { namedOr, type BoundArguments, type Definitions } from '../bind.js';
import { sorted, truthy } from '../compare.js';
import { fail, failWithSafeMessage } from '../error.js';
import { deeper } from '../repr.js';
import { force, requireDefined, vaultErrorMessage, type Run } from '../run.js';
import { isDict, isNumber, isObject, isSequence, typeName } from '../values.js';
import type { Entry, Raw, Value } from '../values.js';
import { layOutYaml, type YamlNode } from './yaml-layout.js';

/** `allow_unicode` is not among them: Ansible sets it itself, and fails if a template does too. */
const options = new Set(['indent', 'width', 'sort_keys', 'default_flow_style', 'explicit_start']);

interface Reader {
  readonly run: Run;
  readonly sortsKeys: boolean;
  /** If null, a list or dict is in flow style if it has only scalars. */
  readonly isFlow: boolean | null;
  readonly seen: Set<Value>;
}

function toYaml(run: Run, value: Value, args: BoundArguments, isNice: boolean): string {
  for (const name of args.named.keys())
    if (!options.has(name)) fail('unsupported', `the YAML option \`${name}\` is not supported`);
  const option = (name: string, missing: Value): Value =>
    requireDefined(namedOr(args, name, missing));
  const indent = toInt('indent', isNice ? args.or('indent', 4n) : option('indent', null));
  const width = toInt('width', option('width', null));
  const flowStyle = option('default_flow_style', isNice ? false : null);
  const reader: Reader = {
    run,
    sortsKeys: truthy(option('sort_keys', true)),
    isFlow: flowStyle === null ? null : truthy(flowStyle),
    seen: new Set(),
  };
  // libyaml replaces values that it finds unreasonable, and takes a negative width as no limit.
  const step = indent >= 2 && indent <= 9 ? indent : 2;
  const columns = width > 2 * step ? width : 80;
  return layOutYaml(run.budget, readNode(reader, value), {
    step,
    width: width < 0 ? Infinity : columns,
    marksStart: truthy(option('explicit_start', false)),
  });
}

function toInt(name: string, value: Value): number {
  if (value === null) return 0;
  const number = isNumber(value) ? Number(value) : NaN;
  return Number.isInteger(number) && Math.abs(number) < 2 ** 31
    ? number
    : failWithSafeMessage('unsupported', `the YAML option \`${name}\` must be an int of 32 bits`);
}

function readNode(reader: Reader, raw: Raw): YamlNode {
  const { run, seen } = reader;
  const value = requireDefined(force(run, raw));
  if (!isObject(value)) return value;
  if (value.kind === 'vault') return failWithSafeMessage('unsupported', vaultErrorMessage);
  if (!isSequence(value) && !isDict(value)) return failUnsupported(`a ${typeName(value)} value`);
  // Ansible writes an anchor for `[users, users]`, but none if the repetition comes from an alias
  // or a template in a file of variables. Our values do not tell these apart.
  if (seen.has(value)) return failUnsupported('a list or dict that occurs twice');
  seen.add(value);
  const entries = isDict(value) ? orderEntries(reader, [...value.entries.values()]) : undefined;
  const raws = isDict(value) ? (entries ?? []).map((entry) => entry.value) : value.items;
  const items = deeper(run, () => raws.map((item) => readNode(reader, item)));
  return {
    keys: entries?.map(({ key }) =>
      isObject(key) || Number.isNaN(key) ? failUnsupported(`such a ${typeName(key)} key`) : key,
    ),
    items,
    isFlow:
      items.length === 0 ||
      (reader.isFlow ?? items.every((item) => item === null || typeof item !== 'object')),
  };
}

/** Keys that Python cannot compare with each other stay in their order. */
function orderEntries({ run, sortsKeys }: Reader, entries: readonly Entry[]): readonly Entry[] {
  const areComparable =
    entries.every(({ key }) => typeof key === 'string') ||
    entries.every(({ key }) => isNumber(key));
  return sortsKeys && areComparable ? sorted(run, entries, ({ key }) => key) : entries;
}

function failUnsupported(what: string): never {
  return failWithSafeMessage('unsupported', `writing ${what} as YAML is not supported`);
}

export const yamlFilters: Definitions = {
  to_yaml: {
    signature: '* **',
    description: 'as YAML',
    run: (run, value, args) => toYaml(run, value, args, false),
  },
  to_nice_yaml: {
    signature: 'indent? * **',
    description: 'as YAML in block style',
    run: (run, value, args) => toYaml(run, value, args, true),
  },
};
