/**
 * Checks each host's merged variables against their declarations. A shared value is checked once
 * per declared type, and a missing variable is reported once for all hosts that lack it. Merged
 * values are not retained.
 * Loads late: only inventories with declared variables need it.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { describeRecord } from '../model/host-source.js';
import { findRecordAt } from '../model/host-owner.js';
import type { Host, HostDefinition } from '../model/inventory.js';
import { transportNames } from '../model/transport-names.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo } from '../../base/data/memo.js';
import { findViolations, type TypeViolation } from '../types/check-value.js';
import type { DeclaredVariable } from '../types/declared-variables.js';
import { asReferences, type ReferenceTypeOf } from '../upstream/as-references.js';
import type { LacksLayer } from './broken-layers.js';
import type { DescribeHosts } from './host-list.js';
import type { ResolvedHost } from './resolved-host.js';
import type { Variable } from './variables.js';

/** The result of checking one list of variables, which several hosts may share. */
interface Findings {
  readonly missing: readonly DeclaredVariable[];
  readonly violations: readonly TypeViolation[];
}

interface CheckOptions {
  readonly declared: readonly DeclaredVariable[];
  readonly describeHosts: DescribeHosts;
  readonly referenceTypeOf: ReferenceTypeOf | undefined;
  readonly lacksLayer: LacksLayer;
}

/**
 * Reports variables of the selected hosts that violate their declarations. If one of a host's layers
 * is broken, its missing variables are not reported.
 */
export function checkDeclaredVariables(
  hosts: readonly ResolvedHost[],
  { declared, describeHosts, referenceTypeOf, lacksLayer }: CheckOptions,
): Diagnostic[] {
  const lookUp = variableChecker(declared, referenceTypeOf);
  const shared = new WeakMap<readonly Variable[], Findings>();
  const faults = new Map<string, { readonly violation: TypeViolation; readonly names: string[] }>();
  const missing = new Map<DeclaredVariable, Host[]>();
  const add = (violation: TypeViolation, { name, definition }: Host, isPartial: boolean): void => {
    if (isPartial && violation.isAboutWhole) return;
    const { span, message } = violation.diagnostic;
    const key = `${span.start} ${span.source.path} ${message}`;
    const recorded = faults.get(key);
    if (recorded === undefined)
      faults.set(key, { violation: withRecord(violation, definition), names: [name] });
    else recorded.names.push(name);
  };
  for (const resolved of hosts) {
    const { host, composed } = resolved;
    const merged = resolved.variables();
    const findings = memo(shared, merged, () => lookUp(merged));
    const composedFindings = composed.length === 0 ? undefined : lookUp(composed);
    const stillMissing = composedFindings && new Set(composedFindings.missing);
    const isPartial = lacksLayer(host, resolved.tags);
    for (const violation of findings.violations) add(violation, host, isPartial);
    for (const violation of composedFindings?.violations ?? []) add(violation, host, isPartial);
    if (isPartial) continue;
    for (const variable of findings.missing) {
      if (stillMissing?.has(variable) === false || setByTransport(host, variable)) continue;
      memo(missing, variable, () => []).push(host);
    }
  }
  return [
    ...[...missing].map(([variable, affectedHosts]) =>
      reportMissing(variable, affectedHosts, describeHosts),
    ),
    ...[...faults.values()].map((fault) => reportFault(fault, describeHosts)),
  ];
}

/**
 * Returns a function that checks a list of variables. Results are cached per value and declaration.
 */
function variableChecker(
  declared: readonly DeclaredVariable[],
  referenceTypeOf: ReferenceTypeOf | undefined,
): (variables: readonly { readonly name: string; readonly value: Node }[]) => Findings {
  const byName = new Map<string, DeclaredVariable[]>();
  for (const declaration of declared)
    byName.set(declaration.keys[0], [...(byName.get(declaration.keys[0]) ?? []), declaration]);
  const required = declared.filter((variable) => variable.required);
  const violationsByVariable = new Map(
    declared.map((variable) => [variable, new WeakMap<Node, readonly TypeViolation[]>()]),
  );
  const judge = (variable: DeclaredVariable, node: Node): readonly TypeViolation[] => {
    const values = violationsByVariable.get(variable);
    let violations = values?.get(node);
    if (violations === undefined) {
      violations = findViolations(
        referenceTypeOf === undefined ? node : asReferences(node, referenceTypeOf),
        variable.type,
        { name: variable.name, declared: { label: `\`${variable.name}\``, span: variable.span } },
      );
      values?.set(node, violations);
    }
    return violations;
  };
  return (variables) => {
    const set = new Set<DeclaredVariable>();
    const violations: TypeViolation[] = [];
    for (const { name, value } of variables) {
      for (const variable of byName.get(name) ?? []) {
        const nestedValue = valueAt(value, variable.keys);
        if (nestedValue !== undefined) set.add(variable);
        if (nestedValue !== undefined && nestedValue !== 'open')
          for (const violation of judge(variable, nestedValue)) violations.push(violation);
      }
    }
    return { missing: required.filter((variable) => !set.has(variable)), violations };
  };
}

/**
 * Looks up a path whose first key is the variable itself. Returns `open` if the path leads into an
 * unknown value or a template.
 */
function valueAt(value: Node, [, ...keys]: readonly string[]): Node | 'open' | undefined {
  let node: Node | undefined = value;
  for (const key of keys) {
    if (node.kind !== 'map')
      return node.kind === 'unknown' || (node.kind === 'string' && holdsTemplate(node.value))
        ? 'open'
        : undefined;
    node = findEntry(node, key)?.value;
    if (node === undefined) return undefined;
  }
  return node;
}

function setByTransport(
  { definition: { transport } }: Host,
  { keys: [name, ...rest] }: DeclaredVariable,
): boolean {
  return rest.length === 0 && transport !== undefined && transportNames(transport).has(name);
}

function reportMissing(
  { name, span }: DeclaredVariable,
  hosts: readonly Host[],
  describeHosts: DescribeHosts,
): Diagnostic {
  const hostText = describeHosts(hosts.map((host) => host.name));
  const related = hosts
    .slice(0, 1)
    .map(({ definition }) => ({ span: definition.name, message: 'missing on this host' }));
  return diagnostic(
    'resolve/required-variable',
    span,
    `missing required variable \`${name}\` on ${hostText}`,
    { related, help: "set it in the inventory's `vars`, in a tag, or on the host" },
  );
}

/** Adds the record to a violation in an `each` entry, which is the same place for all its hosts. */
function withRecord(violation: TypeViolation, definition: HostDefinition): TypeViolation {
  const { diagnostic: fault } = violation;
  const record = findRecordAt(definition, fault.span);
  if (record === undefined) return violation;
  const related = [...fault.related, { span: record, message: `for ${describeRecord(record)}` }];
  return { ...violation, diagnostic: { ...fault, related } };
}

/** Names the hosts only if the violation concerns a whole merged value, which can differ between hosts. */
function reportFault(
  { violation, names }: { readonly violation: TypeViolation; readonly names: readonly string[] },
  describeHosts: DescribeHosts,
): Diagnostic {
  const { diagnostic, isAboutWhole } = violation;
  return isAboutWhole
    ? { ...diagnostic, message: `${diagnostic.message}, on ${describeHosts(names)}` }
    : diagnostic;
}
