/** The arguments of a call as plain data: with their holes in brackets, and without their secrets. */
import { textOfArgument } from '../../analysis/host-files/arguments.js';
import { inBrackets, type Argument, type Segment } from '../../analysis/host-files/model.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import type { KeyedValue } from '../../base/secrecy/plain-secrets.js';
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { showCode, toParts, textOfParts } from '../render/show-content.js';
import { onOneLine } from '../../base/text/shorten.js';

export type Shown =
  | string
  | number
  | boolean
  | null
  | readonly Shown[]
  | { readonly [key: string]: Shown };

/** A value in the form in which secrets are recognised by their keys and neighbours. */
interface Inspected extends KeyedValue {
  readonly items?: readonly Inspected[];
  readonly entries?: readonly { readonly key: string; readonly value: Inspected }[];
}

function inspect(argument: Argument): Inspected {
  if (argument.kind === 'list') return { kind: 'list', items: argument.items.map(inspect) };
  if (argument.kind === 'map')
    return {
      kind: 'map',
      entries: Array.from(argument.entries, ([key, value]) => ({ key, value: inspect(value) })),
    };
  const typed = typedValue(argument.segments);
  if (typeof typed === 'boolean') return { kind: 'bool', value: typed };
  return {
    kind: 'unsafe',
    value: argument.segments
      .map((segment) => ('text' in segment ? segment.text : 'hole-1'))
      .join(''),
  };
}

/** The leaves that are secrets as a whole because of where they stand, as after `password:`. */
export function findSecretLeaves(
  argument: Argument,
  keys: readonly string[] = [],
): ReadonlySet<Argument> {
  const leaves = new Set<Argument>();
  const visit = (part: Argument, hidden: Inspected | undefined): void => {
    if (part.kind === 'list')
      for (const [index, item] of part.items.entries()) visit(item, hidden?.items?.[index]);
    else if (part.kind === 'map')
      for (const [index, value] of [...part.entries.values()].entries())
        visit(value, hidden?.entries?.[index]?.value);
    else if (hidden === undefined || isRedacted(hidden)) leaves.add(part);
  };
  visit(argument, hidePlainSecrets(inspect(argument), keys));
  // `debconf` says in another argument that its answer is a password.
  const entries = argument.kind === 'map' ? argument.entries : undefined;
  const answer = entries?.get('value') ?? entries?.get('answer');
  if (answer && textOfArgument(entries?.get('vtype')) === 'password') visit(answer, undefined);
  return leaves;
}

/** `keys` are the path to the argument. They can mark it as a secret, as `password` does. */
export function showArgument(
  argument: Argument,
  reveals: boolean,
  keys: readonly string[] = [],
): Shown {
  const secrets = reveals ? undefined : findSecretLeaves(argument, keys);
  const show = (part: Argument, name = ''): Shown => {
    if (part.kind === 'list') return part.items.map((item) => show(item));
    if (part.kind === 'map')
      return Object.fromEntries(
        Array.from(part.entries, ([key, value]) => [key, show(value, key)]),
      );
    return secrets?.has(part) === true
      ? showSecret(part.segments)
      : showLeaf(part.segments, reveals, isCommandKey(name));
  };
  return show(argument, keys.at(-1));
}

/** Like `showArgument`, but as one line of text. */
export function argumentText(
  argument: Argument,
  reveals: boolean,
  keys?: readonly string[],
): string {
  return shownText(showArgument(argument, reveals, keys));
}

function showSecret([only, second]: readonly Segment[]): string {
  return inBrackets(
    only && 'written' in only && second === undefined ? showCode(only.written, true) : 'secret',
  );
}

/** Whether an argument of this name is shell code. */
export function isCommandKey(key: string): boolean {
  return /^(?:_raw_params|cmd|job)$/.test(key);
}

function showLeaf(segments: readonly Segment[], reveals: boolean, isCommand: boolean): Shown {
  const parts = toParts(segments, reveals, isCommand);
  const typed = parts.every(({ kind }) => kind === 'text') ? typedValue(segments) : undefined;
  return typed === undefined ? textOfParts(parts) : typed;
}

/** The number, boolean or null that an argument consists of. Undefined for a text. */
export function typedValue([only, second]: readonly Segment[]):
  | number
  | boolean
  | null
  | undefined {
  if (only?.kind !== 'value' || second !== undefined) return undefined;
  const { value } = only;
  if (typeof value === 'bigint')
    return Number.isSafeInteger(Number(value)) ? Number(value) : undefined;
  return value === null || typeof value === 'boolean' || typeof value === 'number'
    ? value
    : undefined;
}

/** On one line, as in `[nginx, curl]`. */
export function shownText(value: Shown): string {
  if (Array.isArray(value)) return `[${(value as readonly Shown[]).map(shownText).join(', ')}]`;
  if (value === null || typeof value !== 'object') return onOneLine(String(value));
  return `{${Object.entries(value)
    .map(([key, part]) => `${key}: ${shownText(part)}`)
    .join(', ')}}`;
}

/** The arguments that say what a call is about, most telling first. */
export const subjectKeys: readonly string[] = [
  '_raw_params',
  'cmd',
  'dest',
  'path',
  'name',
  'pkg',
  'url',
];
