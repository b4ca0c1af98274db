/**
 * Evaluates one item of `keyed_groups`, which names groups after the value of an expression and may
 * give them a parent. Matches Ansible's `Constructable`, including for empty values: a string names
 * one group, a list one per item, and a map one per entry. Any other non-empty value is an error,
 * even without `strict`.
 */
import {
  evaluate,
  expressionAt,
  render,
  templateAt,
  textOfResult,
  type Final,
} from '../../formats/jinja/expressions.js';
import type { KeyedGroup } from '../model/inventory.js';
import { constructedGroup, tagGroup } from '../model/safe-name.js';
import { memo } from '../../base/data/memo.js';
import type { Span, Spanned } from '../../base/source/source.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import type { ExpressionFault, FaultCollector } from './expression-faults.js';
import type { HostScope } from './host-scope.js';
import {
  groupNamed,
  isWithin,
  type GroupOrigin,
  type GroupContext,
  type GroupOwner,
} from './constructed-groups.js';
import { nodeOfResult } from '../expr/convert.js';
import type { ResolvedHost } from './resolved-host.js';
import type { IsCopy } from './template-copies.js';

type AddHost = (host: ResolvedHost, scope: HostScope) => void;

/**
 * Returns a function that adds a host to the groups of `keyed`. Syntax errors were already
 * reported.
 */
export function keyedGroupMaker(
  keyed: KeyedGroup,
  context: GroupContext,
  isCopy: IsCopy | undefined,
): AddHost {
  const { groups, ownerOf, faults } = context;
  const { leadingSeparator } = context.inventory.ansible;
  const parsed = expressionAt(keyed.key);
  const { key, parentGroup } = keyed;
  if (!parsed.ok || (parentGroup !== undefined && !templateAt(parentGroup).ok))
    return () => undefined;
  const lead = keyed.prefix + (keyed.prefix === '' && !leadingSeparator ? '' : keyed.separator);
  const origin: GroupOrigin = { section: 'keyed_groups', text: key.value, span: key.span };
  const parentOrigin: GroupOrigin | undefined = parentGroup && {
    section: 'keyed_groups',
    text: parentGroup.value,
    span: parentGroup.span,
  };
  const groupsByName = new Map<string, string>();
  const groupOf = (name: string): string =>
    memo(groupsByName, name, () => constructedGroup(lead + name));
  return (resolvedHost, scope) => {
    const host = resolvedHost.host.name;
    const result = evaluate(parsed.value, scope);
    if (result.kind !== 'value') {
      faults.failed({ subject: 'the key of this keyed group', text: key }, result, host, scope);
      return;
    }
    const value = scope.holdsSecret ? nodeOfResult(result.value, key.span) : undefined;
    if (value !== undefined && isCopy?.(key, resolvedHost, value) === true) {
      faults.add(secretName(key.span), host);
      return;
    }
    const names = namesOf(result.value, keyed, context, host);
    if (names === undefined) return;
    const parent = parentGroup === undefined ? '' : parentOf(parentGroup, scope, host, context);
    if (parent === undefined) return;
    for (const name of names) {
      const group = groupOf(name);
      const owner = ownerOf(group);
      if (group === '') faults.add(emptyName(key.span), host);
      else if (owner !== undefined) faults.add(collision(group, owner, key.span), host);
      else {
        const { hosts } = groupNamed(groups, group);
        if (!hosts.has(host)) hosts.set(host, origin);
        if (parent !== '' && parentOrigin !== undefined)
          addChild({ parent, group, by: parentOrigin }, host, context);
      }
    }
  };
}

function emptyName(span: Span): ExpressionFault {
  return { code: 'resolve/keyed-group', span, before: 'the name of a keyed group is empty on ' };
}

function isEmpty(value: Final): boolean {
  return value === null || value === '';
}

/** Converts the value of the key to group names. Returns undefined if it is empty or invalid. */
function namesOf(
  value: Final,
  keyed: KeyedGroup,
  { inventory, faults }: GroupContext,
  host: string,
): readonly string[] | undefined {
  const { key, separator, trailingSeparator } = keyed;
  const fallback = keyed.defaultValue?.value;
  const refuse = (before: string): readonly string[] | undefined => {
    faults.add(
      {
        code: 'resolve/keyed-group',
        span: key.span,
        before,
        help: 'use an expression that returns a string, a list or a map',
      },
      host,
    );
    return undefined;
  };
  if (isEmpty(value) && fallback !== undefined) return [fallback];
  if (!isTruthy(value)) {
    const isCollection = typeof value === 'object' && value !== null;
    if (inventory.ansible.strict && !isCollection)
      refuse('the key of this keyed group is empty on ');
    return undefined;
  }
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null)
    return refuse(
      `the key of this keyed group is ${typeof value === 'boolean' ? 'true' : 'a number'} on `,
    );
  const names: string[] = [];
  const add = (...parts: readonly Final[]): boolean => {
    const texts = parts.map(textOfResult);
    names.push(texts.join(''));
    return !texts.includes(undefined);
  };
  switch (value.kind) {
    case 'vault':
      faults.add(secretName(key.span), host);
      return undefined;
    case 'list':
      return value.items.every((item) => add(isEmpty(item) ? (fallback ?? item) : item))
        ? names
        : refuse(
            'the key of this keyed group contains a value that is not usable in a group name, on ',
          );
    case 'dict':
      return [...value.entries.values()].every((entry) => {
        const isBare = isEmpty(entry.value) && fallback === undefined && !trailingSeparator;
        const item = isEmpty(entry.value) ? (fallback ?? entry.value) : entry.value;
        return isBare ? add(entry.key) : add(entry.key, separator, item);
      })
        ? names
        : refuse(
            'the key of this keyed group contains a value that is not usable in a group name, on ',
          );
  }
}

/** The error for a sensitive key, which a group name would reveal. */
function secretName(span: Span): ExpressionFault {
  return {
    code: 'resolve/keyed-group',
    span,
    before: 'the key of this keyed group is sensitive on ',
    help: 'use a key that is not sensitive: group names are visible to everyone',
  };
}

/** Whether Python treats the value as true. */
function isTruthy(value: Final): boolean {
  if (typeof value !== 'object' || value === null) return Boolean(value);
  return (
    value.kind === 'vault' ||
    (value.kind === 'list' ? value.items.length > 0 : value.entries.size > 0)
  );
}

/**
 * Returns the name of the parent group, or '' if there is none. A tag name refers to that tag's
 * group. Returns undefined if the parent cannot be determined; the host then joins no group.
 */
function parentOf(
  parent: Spanned<string>,
  scope: HostScope,
  host: string,
  { inventory: { tags, ansible }, faults }: GroupContext,
): string | undefined {
  const named = (name: string): string =>
    tags.has(name) ? tagGroup(name, ansible) : constructedGroup(name);
  if (!holdsTemplate(parent.value)) return named(parent.value);
  const template = templateAt(parent);
  if (!template.ok) return undefined;
  const result = render(template.value, scope);
  if (result.kind === 'omit') return '';
  if (result.kind !== 'value') {
    const described = { subject: 'the parent of this keyed group', text: parent };
    faults.failed(described, result, host, scope);
    return undefined;
  }
  if (!isTruthy(result.value)) return '';
  if (typeof result.value === 'string') return named(result.value);
  faults.add(
    {
      code: 'resolve/keyed-group',
      span: parent.span,
      before: 'the parent of this keyed group is not a string on ',
    },
    host,
  );
  return undefined;
}

/** Makes `group` a child of `parent`; `by` is the expression that requests it. */
interface Parenthood {
  readonly parent: string;
  readonly group: string;
  readonly by: GroupOrigin;
}

/** Makes a group a child of another. The parent `all` is ignored, since it contains every group. */
function addChild(
  { parent, group, by }: Parenthood,
  host: string,
  { groups, ownerOf, faults }: GroupContext,
): void {
  const parentGroup = groups.get(parent);
  if (parent === 'all' || parentGroup?.children.has(group) === true) return;
  const owner = ownerOf(parent);
  if (owner !== undefined && owner.kind !== 'tag')
    faults.add(collision(parent, owner, by.span), host);
  else if (isWithin(groups, group, parent)) {
    const reverseOrigin = groups.get(group)?.children.get(parent);
    faults.add(
      {
        code: 'resolve/group-cycle',
        span: by.span,
        before:
          group === parent
            ? `the group \`${group}\` would be its own parent on `
            : `the groups \`${parent}\` and \`${group}\` would form a cycle on `,
        related:
          reverseOrigin === undefined
            ? []
            : [{ span: reverseOrigin.span, message: `\`${group}\` is made the parent here` }],
      },
      host,
    );
  } else groupNamed(groups, parent).children.set(group, by);
}

function collision(
  group: string,
  owner: GroupOwner,
  span: Span,
): { readonly code: 'resolve/group-collision' } & Parameters<FaultCollector['add']>[0] {
  return {
    code: 'resolve/group-collision',
    span,
    before: `the group \`${group}\` belongs to ${owner.phrase}, but this keyed group would use the same name for `,
    related:
      owner.span === undefined
        ? []
        : [{ span: owner.span, message: `${owner.phrase} is defined here` }],
    help: 'give these groups a different `prefix`',
  };
}
