/**
 * Creates variables and groups from expressions, host by host (`docs/format.md`, "Variables and
 * groups from expressions"), with the semantics of Ansible's `Constructable`. `compose` runs first;
 * `groups` and then `keyed_groups` see its results. A variable composed from an unknown value is
 * itself unknown. A host joins no group that depends on such a value, which stops `--list`.
 * Loads late: only inventories with expressions need it.
 */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nodeOfResult, nodeOfUnknown } from '../expr/convert.js';
import {
  conditionAt,
  evaluate,
  evaluateCondition,
  expressionAt,
  type Expression,
  type Final,
  type ParseResult,
  type Unknown,
} from '../../formats/jinja/expressions.js';
import type { FileDefinitions, Inventory, NamedExpression } from '../model/inventory.js';
import { isDisabled } from '../model/disabled-hosts.js';
import { constructedGroup } from '../model/safe-name.js';
import { transportNames } from '../model/transport-names.js';
import { findKey, type Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import { carriesTemplate } from '@inventory-script/jinja/template-markers';
import { faultCollector, type ExpressionFault, type FaultCollector } from './expression-faults.js';
import type { DescribeHosts } from './host-list.js';
import { scopeMaker, type Composed, type HostScope } from './host-scope.js';
import { keyedGroupMaker } from './keyed-groups.js';
import {
  groupNamed,
  nameOwners,
  type ConstructedGroup,
  type ConstructedGroups,
  type GroupOrigin,
  type GroupContext,
} from './constructed-groups.js';
import type { ComposedVariable, ResolvedHost } from './resolved-host.js';
import { sensitiveReadFinder } from './sensitive-reads.js';
import { copyFinder, type IsCopy } from './template-copies.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import { widenScopes, type WiderScopes } from './scope-beside.js';
import type { ValuesBeside } from './values-beside.js';
import { findMeantVariable } from './misspelled-reads.js';

export interface Construction {
  /** Host name → its composed variables, sorted by name. Hosts without any are omitted. */
  readonly composed: ReadonlyMap<string, readonly ComposedVariable[]>;
  readonly groups: ConstructedGroups;
  readonly diagnostics: readonly Diagnostic[];
}

const nothingComposed: Composed = new Map();

export interface ConstructOptions {
  readonly files: readonly FileDefinitions[];
  readonly inventory: Inventory;
  /** The names of all merged variables. */
  readonly names: readonly string[];
  readonly hosts: readonly ResolvedHost[];
  readonly describeHosts: DescribeHosts;
  /**
   * True if errors were already reported, so that a failing expression may be just a consequence.
   */
  readonly mayFollow: boolean;
  /** True if upstream states were not read, so that unknown values are expected. */
  readonly isStatic: boolean;
  /** True if Ansible does not get the disabled hosts. */
  readonly omitsDisabled: boolean;
  readonly beside: ValuesBeside | undefined;
}

/** Evaluates all expressions of an inventory on its selected hosts. */
export function construct(options: ConstructOptions): Construction {
  const { inventory, names, hosts, describeHosts, mayFollow, isStatic, omitsDisabled } = options;
  const { compose, groups: conditions, keyedGroups, strict } = inventory.ansible;
  const leftOut = new Set(
    omitsDisabled ? inventory.hosts.filter(isDisabled).map(({ name }) => name) : [],
  );
  const faults = faultCollector(strict, mayFollow, isStatic, (host) => leftOut.has(host));
  const hidden = new Set(
    options.files.flatMap(({ path, isProtected }) => (isProtected ? path : [])),
  );
  const { scopeOf, diagnostics: listDoubts } = openScopes(options, hidden.size > 0);
  const groups = new Map<string, ConstructedGroup>();
  const context: GroupContext = { inventory, groups, ownerOf: nameOwners(inventory), faults };
  const composed = new Map<string, readonly ComposedVariable[]>();
  const isCopy = copyFinder(inventory, names);
  const composeOn = composer(compose, faults, hidden.size > 0 ? () => true : isCopy);
  const addConditional = conditionalGroups(conditions, context);
  const addKeyed = keyedGroups.map((keyed) => keyedGroupMaker(keyed, context, isCopy));
  const findSensitiveReads =
    inventory.upstreams.length === 0 ? undefined : sensitiveReadFinder(inventory.ansible, hidden);
  const mayHoldSecrets = inventory.upstreams.length > 0 || isCopy !== undefined || hidden.size > 0;
  for (let host of hosts) {
    const sensitiveReads = findSensitiveReads?.(host) ?? [];
    for (const fault of sensitiveReads) faults.add(fault, host.host.name);
    if (sensitiveReads.length > 0) continue;
    let scope = scopeOf(host, nothingComposed);
    let composition = nothingComposed;
    // If values can be sensitive, each expression gets its own scope, which records whether the
    // expression read a sensitive value.
    const nextScope = (): HostScope => (mayHoldSecrets ? scopeOf(host, composition) : scope);
    if (compose.length > 0) {
      const values = new Map<string, Final | Unknown>();
      const variables = composeOn(host, nextScope, values);
      if (variables.length > 0) {
        composed.set(host.host.name, variables);
        composition = values;
        if (isCopy !== undefined || hidden.size > 0) host = { ...host, composed: variables };
        scope = scopeOf(host, composition);
      }
    }
    addConditional(host.host.name, nextScope);
    for (const add of addKeyed) add(host, nextScope());
  }
  const findMeant = (name: string): string | undefined => {
    const meant = findMeantVariable(name, options.files, inventory);
    return meant === undefined || options.beside?.isInAnyFile(name) ? undefined : meant;
  };
  const failures = faults.diagnostics(describeHosts, hosts, findMeant);
  return { composed, groups, diagnostics: [...failures, ...listDoubts(describeHosts)] };
}

/** The files of the groups that expressions create do not count, because they depend on the result. */
function openScopes(
  { inventory, names, hosts, beside }: ConstructOptions,
  hasSecrets: boolean,
): WiderScopes {
  const scopeOf = scopeMaker(inventory, names, { hasSecrets });
  if (beside === undefined) return { scopeOf, diagnostics: () => [] };
  const before = { inventory, names, hosts, groups: new Map(), effective: new Set<Node>() };
  return widenScopes(scopeOf, beside.view(before));
}

/** Parses the expressions and skips invalid ones, which were already reported. */
function parseAll(
  named: readonly NamedExpression[],
  parse: (text: NamedExpression['expression']) => ParseResult<Expression>,
): (NamedExpression & { readonly parsed: Expression })[] {
  return named.flatMap((namedExpression) => {
    const result = parse(namedExpression.expression);
    return result.ok ? [{ ...namedExpression, parsed: result.value }] : [];
  });
}

/**
 * Returns a function that computes a host's composed variables, sorted by name, and records their
 * results in `values`. Composed variables cannot refer to each other.
 */
function composer(
  compose: readonly NamedExpression[],
  faults: FaultCollector,
  isCopy: IsCopy | undefined,
): (
  host: ResolvedHost,
  nextScope: () => HostScope,
  values: Map<string, Final | Unknown>,
) => readonly ComposedVariable[] {
  const expressions = parseAll(compose, expressionAt);
  return (host, nextScope, values) => {
    const { name: hostName } = host.host;
    const composedVariables: ComposedVariable[] = [];
    for (const variable of expressions) {
      const scope = nextScope();
      const result = evaluate(variable.parsed, scope);
      if (result.kind === 'unknown') {
        reportTransportClash(variable, host, faults);
        values.set(variable.name, result.unknown);
        composedVariables.push({
          name: variable.name,
          value: nodeOfUnknown(result.unknown, variable.expression),
        });
        continue;
      }
      if (result.kind !== 'value') {
        const described = { subject: `\`${variable.name}\``, text: variable.expression };
        faults.failed(described, result, hostName, scope);
        continue;
      }
      const value = nodeOfResult(result.value, variable.expression.span);
      if (value === undefined) {
        faults.add(notFinite(variable), hostName);
        continue;
      }
      const fault = keyFault(variable, value);
      if (fault !== undefined) {
        faults.add(fault, hostName);
        continue;
      }
      reportTransportClash(variable, host, faults);
      values.set(variable.name, result.value);
      const isSecret = scope.holdsSecret && isCopy?.(variable.expression, host, value) === true;
      composedVariables.push({ name: variable.name, value: isSecret ? asSensitive(value) : value });
    }
    return composedVariables.sort((a, b) => byCodePoint(a.name, b.name));
  };
}

function notFinite({ name, expression }: NamedExpression): ExpressionFault {
  const before = `\`${name}\` evaluates to infinity or NaN on `;
  return { code: 'resolve/expression', span: expression.span, before };
}

/**
 * Rejects map keys that Ansible reserves or could read as a template. Unlike a value, a key cannot
 * be marked as unsafe.
 */
function keyFault({ name, expression }: NamedExpression, value: Node): ExpressionFault | undefined {
  const origin = { code: 'resolve/expression', span: expression.span } as const;
  if (findKey(value, isReservedKey) !== undefined)
    return {
      ...origin,
      before: `\`${name}\` has a key that starts with \`__ansible_\`, which Ansible reserves for its own values, on `,
      help: 'choose another key',
    };
  if (findKey(value, carriesTemplate) === undefined) return undefined;
  return {
    ...origin,
    before: `\`${name}\` has a key that Ansible could read as a template, on `,
    help: 'use keys without `{{`, `{%`, `{#` and `#jinja2:`',
  };
}

function reportTransportClash(
  variable: NamedExpression,
  { host }: ResolvedHost,
  faults: FaultCollector,
): void {
  const { transport } = host.definition;
  const transportSpan = transport && transportNames(transport).get(variable.name);
  if (transportSpan === undefined) return;
  faults.add(
    {
      code: 'resolve/compose-and-transport',
      span: variable,
      before: `both \`compose\` and the transport set \`${variable.name}\` on `,
      related: [{ span: transportSpan, message: 'the transport sets it here' }],
      help: 'keep one of them',
    },
    host.name,
  );
}

/**
 * Returns a function that adds a host to the groups whose conditions hold. Skips a group if its
 * name is taken; that error was already reported.
 */
function conditionalGroups(
  conditions: readonly NamedExpression[],
  { groups, ownerOf, faults }: GroupContext,
): (host: string, nextScope: () => HostScope) => void {
  const expressions = parseAll(conditions, conditionAt).flatMap((namedCondition) => {
    const group = constructedGroup(namedCondition.name);
    if (group === '' || ownerOf(group) !== undefined) return [];
    const origin: GroupOrigin = {
      section: 'groups',
      text: namedCondition.expression.value,
      span: namedCondition.expression.span,
    };
    return [{ ...namedCondition, group, origin }];
  });
  return (host, nextScope) => {
    for (const { name, expression, parsed: condition, group, origin } of expressions) {
      const scope = nextScope();
      const result = evaluateCondition(condition, scope);
      if (result.kind !== 'condition') {
        const described = { subject: `the condition of group \`${name}\``, text: expression };
        faults.failed(described, result, host, scope);
      } else if (result.isTrue) {
        const { hosts } = groupNamed(groups, group);
        if (!hosts.has(host)) hosts.set(host, origin);
      }
    }
  };
}
