/**
 * Finds the part of an expression that names a group. In each of these it is `X`:
 *
 *     groups[X]          X in group_names                       group_names | intersect(X)
 *     groups.get(X)      X in hostvars[host].group_names        X | map('extract', groups)
 *     X in groups        query('inventory_hostnames', X)        selectattr('group_names', 'contains', X)
 */
import type { JinjaToken } from '../../formats/jinja/scan-jinja.js';
import {
  patternOfArgument,
  patternsOfExpression,
  split,
  textOf,
} from '../jinja/lookup-reads.js';
import type { NamePattern } from '../jinja/name-pattern.js';

export type Tokens = readonly JinjaToken[];

export type Operand =
  /** An expression that gives a name or a list of names, or the one word after `groups.`. */
  | { readonly kind: 'names'; readonly tokens: Tokens }
  /** An expression that gives a pattern of hosts. */
  | { readonly kind: 'hosts'; readonly tokens: Tokens }
  /** The read takes all groups whose names fit. */
  | { readonly kind: 'selection'; readonly patterns: readonly NamePattern[] };

export const anyName: NamePattern = ['', ''];

/** A longer expression may give any name. This keeps the work linear. */
const maxTokens = 200;

const holdsNames = /^(?:groups|group_names|inventory_tags)$/;

/** The operands of the token at `index`, if that token reads groups. `tokens` are those of one `{{ }}` or `{% %}`. */
export function findGroupOperands(tokens: Tokens, index: number): readonly Operand[] {
  const { kind, text = '', keys = [] } = tokens[index] ?? {};
  const after = (offset: number): Tokens => tokens.slice(index + offset, index + maxTokens);
  if (kind === 'string' && /^["'][\w.]*inventory_hostnames["']$/.test(text))
    return split(after(2), /^,$/)
      .parts.filter((term) => term[1]?.text !== '=')
      .map((term) => ({ kind: 'hosts', tokens: term }));
  if (kind === 'string' && /["'.]group_names["']$/.test(text) && tokens[index + 1]?.text === ',')
    return asNames(findArgument(after(1), /^,["'](?:contains|superset)["'],$/));
  // These keys also stand for `vars['groups']`, `lookup('vars', 'groups')` and `hostvars[host].groups`.
  const [name, ...rest] = keys;
  if (kind === 'operator' || !holdsNames.test(String(name))) return [];
  if (rest.length === 0) {
    const before = tokens.slice(Math.max(0, index - maxTokens), index);
    return readAround(String(name), before, after(kind === 'string' ? 2 : 1));
  }
  // The item of `{% for name in group_names %}`.
  const isItem = kind === 'local' && rest.length === 1 && rest[0] === null;
  return isItem ? asNames(findArgument(after(1), /^(?:[=!]=|(?:not)?in)$/)) : [];
}

function asNames(tokens: Tokens | undefined): readonly Operand[] {
  return tokens === undefined ? [] : [{ kind: 'names', tokens }];
}

function readAround(variable: string, before: Tokens, following: Tokens): readonly Operand[] {
  const key = variable === 'groups' ? findKey(following) : undefined;
  const operand = key ?? findLeft(withoutOwner(before)) ?? findRight(following);
  if (operand !== undefined) return asNames(operand);
  // A host's own list of groups has no group without hosts.
  const whole: readonly Operand[] =
    variable === 'groups' ? [{ kind: 'selection', patterns: [anyName] }] : [];
  return readSelected(following) ?? whole;
}

/** The key in `[KEY]`, `.get(KEY)` or `.KEY`. */
function findKey(following: Tokens): Tokens | undefined {
  const [first, second] = following;
  if (first?.text === '.' && second?.kind === 'property') return [second];
  const start = [1, 3].find((end) => /^(?:\[|\.get\()$/.test(textOf(following.slice(0, end))));
  if (start === undefined) return undefined;
  const { parts, isClosed } = split(following.slice(start), /^,$/);
  return isClosed ? parts[0] : undefined;
}

/** Removes the `hostvars[host].` or `vars[` with which the tokens end. */
function withoutOwner(before: Tokens): Tokens {
  if (!/^[.[]$/.test(before.at(-1)?.text ?? '')) return before;
  const owner = findOperandAtEnd(before.slice(0, -1));
  return /^(?:host)?vars$/.test(owner[0]?.text ?? '') ? before.slice(0, -owner.length - 1) : before;
}

const takesLeft =
  /^(?:(?:is)?(?:not)?in\(?|\|(?:intersect|difference|extract)\(|is(?:not)?(?:subset|superset)\(|\|(?:map|select|reject)\(["'](?:extract|in)["'],)$/;

/** The `X` of `X in groups` or `X | intersect(group_names)`. `before` ends before the list of groups. */
function findLeft(before: Tokens): Tokens | undefined {
  const length = [5, 4, 3, 2, 1].find((count) => takesLeft.test(textOf(before.slice(-count))));
  if (length === undefined) return undefined;
  const lead = before.slice(0, -length);
  const operand = findOperandAtEnd(lead);
  return lead.at(-operand.length - 1)?.text === 'for' ? undefined : operand;
}

function findOperandAtEnd(tokens: Tokens): Tokens {
  let depth = 0;
  const start = tokens.findLastIndex(({ kind, text }) => {
    if (/^[)\]}]$/.test(text)) depth++;
    if (/^[([{]$/.test(text)) return depth-- === 0;
    return depth === 0 && (kind === 'keyword' || /^[,=]$/.test(text));
  });
  return tokens.slice(start + 1);
}

const takesRight =
  /^(?:\.keys\(\))?(?:\|(?:list|sort|d(?:efault)?\(\[\]\)))*(?:\|(?:intersect|difference)\(|is(?:not)?(?:contains|subset|superset)\(|\|(?:select|reject)\(["'](?:in|eq|equalto|==)["'],|[=!]=)$/;

/** The `X` of `group_names | intersect(X)`. `following` starts after the list of groups. */
function findRight(following: Tokens): Tokens | undefined {
  return findArgument(following, takesRight);
}

const maxLead = 20;

/** The operand after `lead`, if the tokens start with that. */
function findArgument(following: Tokens, lead: RegExp): Tokens | undefined {
  const start = following
    .slice(0, maxLead)
    .findIndex((_, index) => lead.test(textOf(following.slice(0, index + 1))));
  if (start < 0) return undefined;
  return split(following.slice(start + 1), /^(?:,|and|or|if|else)$/).parts[0];
}

/** What `| select('match', EXPRESSION)` lets through. */
function readSelected(following: Tokens): readonly Operand[] | undefined {
  const start = following.findIndex(({ text }) => text === ',') + 1;
  const call = textOf(following.slice(0, start));
  if (!/^(?:\.keys\(\))?(?:\|list|\|sort)*\|select\(["'](?:match|search|regex)["'],$/.test(call))
    return undefined;
  const [expression = [], ...options] = split(following.slice(start), /^,$/).parts;
  const patterns =
    options.length > 0 ? [anyName] : patternsOfExpression(patternOfArgument(expression));
  return [{ kind: 'selection', patterns }];
}

/** The expressions that `A if CONDITION else B`, `A or B` and `[A, B]` choose from, without outer parentheses. */
export function listBranches(expression: Tokens): readonly Tokens[] {
  const inside = /^[([]$/.test(expression[0]?.text ?? '')
    ? split(expression.slice(1), /^$/).parts[0]
    : undefined;
  if (inside?.length === expression.length - 2)
    return split(inside, /^,$/)
      .parts.filter((item) => item.length > 0)
      .flatMap(listBranches);
  const branches = split(expression, /^else$/).parts.flatMap(
    (branch) => split(split(branch, /^if$/).parts[0] ?? [], /^or$/).parts,
  );
  return branches[0]?.length === expression.length ? branches : branches.flatMap(listBranches);
}
