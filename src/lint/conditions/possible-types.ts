/** What an expression may give, as far as it matters to a condition, and what Ansible's own names hold. */
import { isSetOnTop } from '../../ansible/layers/own-names.js';
import type { Span } from '../../base/source/source.js';

export interface Possible {
  /** `other` is any type but a boolean. */
  readonly type:
    | ('text' | 'number' | 'list' | 'map' | 'none' | 'other')
    | ('boolean' | 'undefined' | 'unknown');
  /** Undefined if it can be either. */
  readonly isTrue?: boolean | undefined;
  /** What it holds under a key. Without a key: any of its items. */
  readonly at?: (key?: string) => readonly Possible[];
  /** The variable that gives it. */
  readonly from?:
    | { readonly name: string; readonly span: Span; readonly isDefault: boolean }
    | undefined;
  /** Why it is true by mistake: it is quoted in the condition, a word such as `no`, or an expression without `{{ }}`. */
  readonly mistake?: 'quoted' | 'false-word' | 'expression' | undefined;
  /** True for the whole result of a task. */
  readonly isResult?: boolean;
  /** True for a string such as `yes` or `False`. */
  readonly isFlag?: boolean;
  /** True if older versions give it another type: they make text of numbers, and booleans of some texts. */
  readonly wasConverted?: boolean;
  /** Set for the left side of `and` or `or`, which is the result only if it is empty, or only if it is not. */
  readonly onlyIf?: 'empty' | 'filled';
  /** True if no value in the project fulfils `onlyIf`. */
  readonly isDoubtful?: boolean;
  /** True if a value that may be a boolean could always replace it. */
  readonly mayLose?: boolean;
}

export const unknown: readonly Possible[] = [{ type: 'unknown' }];

export function isBroken({ type }: Possible): boolean {
  return type !== 'boolean' && type !== 'undefined' && type !== 'unknown';
}

export function ofText(text: string): Possible {
  const flag = /^(?:(false|no|off)|true|yes|on)$/i.exec(text.trim());
  const isCode = /\w [=!]= \S|\w is (?:not )?defined\b|\| ?bool\b/.test(text);
  const mistake = flag?.[1] === undefined ? isCode && 'expression' : 'false-word';
  return { type: 'text', isTrue: text !== '', isFlag: flag !== null, ...(mistake && { mistake }) };
}

/** What `possibles` hold under a key, or under any key. */
export function lookInto(possibles: readonly Possible[], key?: string): readonly Possible[] {
  return limited(
    possibles.flatMap(({ type, at, from, mayLose }) => {
      const parts = type === 'undefined' ? [{ type }] : (at?.(key) ?? unknown);
      return parts.map((part) => ({ from, ...part, ...(mayLose && { mayLose }) }));
    }),
  );
}

export const maxPossibles = 500;

/** Keeps the work linear if values refer to each other many times. */
export function limited(possibles: readonly Possible[]): readonly Possible[] {
  return possibles.length > maxPossibles ? unknown : possibles;
}

/** Returns a function that finds a name in lists of names that are separated by spaces. */
export function typeTable(
  names: Partial<Record<Possible['type'], string>>,
): (name?: string) => readonly Possible[] | undefined {
  const types = new Map(
    (Object.entries(names) as [Possible['type'], string][]).flatMap(([type, words]) =>
      words.split(/\s+/).map((word) => [word, [{ type }]] as const),
    ),
  );
  return (name = '') => types.get(name);
}

const ofResult = typeTable({
  text: 'stdout stderr content',
  list: 'files',
  number: 'rc matched',
  map: 'stat',
  other: 'msg status',
});

export const registered: Possible = {
  type: 'map',
  isTrue: true,
  isResult: true,
  at(key) {
    if (key === 'results') return [{ type: 'list', at: () => [registered] }];
    if (key?.endsWith('_lines') === true) return [{ type: 'list', at: () => [{ type: 'text' }] }];
    return ofResult(key) ?? unknown;
  },
};

const ofAnsible = typeTable({
  text: 'inventory_hostname inventory_hostname_short ansible_limit',
  list: 'group_names play_hosts ansible_play_hosts ansible_play_hosts_all ansible_play_batch',
  number: 'ansible_verbosity',
  map: 'ansible_facts',
});

/** Undefined for a name that only the project can set. */
export function findOwnType(name: string): readonly Possible[] | undefined {
  if (name === 'groups') return [{ type: 'map', at: () => [{ type: 'list' }] }];
  if (name === 'ansible_env') return [{ type: 'map', at: () => [{ type: 'text' }] }];
  const isOwn = isSetOnTop(name, 'task') || /^(?:ansible_|omit$)/.test(name);
  return ofAnsible(name) ?? (isOwn ? unknown : undefined);
}
