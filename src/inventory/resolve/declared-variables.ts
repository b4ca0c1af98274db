/**
 * Checks each host's merged variables against their declarations. A shared value is checked once
 * per declared type, and a missing variable is reported once for all hosts that lack it. Merged
 * values are not retained.
 * Loads late: only inventories with declared variables need it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { reportUndeclared } from '../check/types.js';
import { describeRecord } from '../model/host-source.js';
import { findRecordAt } from '../model/host-owner.js';
import type { Host, HostDefinition, Inventory } from '../model/inventory.js';
import { variableName } from '../model/safe-name.js';
import { transportNames } from '../model/transport-names.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { listFiles } from './host-files.js';
import { findBoundHosts } from './required-hosts.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo } from '../../base/data/memo.js';
import { findViolations, type TypeViolation } from '../types/check-value.js';
import type { DeclaredVariable } from '../types/declared-variables.js';
import { asReferences, type ReferenceTypeOf } from '../upstream/as-references.js';
import type { LacksLayer } from './broken-layers.js';
import type { DescribeHosts } from './host-list.js';
import { asMistakeOn } from './host-warnings.js';
import type { ComposedVariable, ResolvedHost, ResolvedInventory } from './resolved-host.js';
import type { ValuesBeside, HostBeside } from './values-beside.js';
import type { Variable } from './variables.js';

/** The result of checking one list of variables, which several hosts may share. */
interface Findings {
  readonly missing: ReadonlySet<DeclaredVariable>;
  readonly violations: readonly TypeViolation[];
}

interface CheckOptions {
  readonly declared: readonly DeclaredVariable[];
  readonly closedBy?: Span | undefined;
  readonly inventory: Inventory;
  /** Gets each required variable that only a vault which was not read can supply. */
  readonly onUnverified?: (name: string) => void;
  readonly describeHosts: DescribeHosts;
  readonly referenceTypeOf: ReferenceTypeOf | undefined;
  readonly lacksLayer: LacksLayer;
  readonly beside?: ValuesBeside | undefined;
}

/** A violation, and the hosts that get the value. */
interface Fault {
  readonly violation: TypeViolation;
  readonly hosts: Host[];
}

/**
 * Reports variables of the selected hosts that violate their declarations. If one of a host's layers
 * is broken, its missing variables are not reported. With `whole`, the values that win in `defaults`
 * and in variables files count too.
 */
export function checkDeclaredVariables(
  hosts: readonly ResolvedHost[],
  options: CheckOptions,
  whole?: ResolvedInventory,
): Diagnostic[] {
  const { declared, inventory, referenceTypeOf, lacksLayer, beside } = options;
  const lookUp = variableChecker(declared, referenceTypeOf);
  const viewOf = whole && beside?.view(whole);
  const listOutside = viewOf ? outsideLister(declared, inventory, viewOf) : () => [];
  const bound = findBoundHosts(declared, inventory, hosts);
  const hasLockedVault = (host: ResolvedHost): boolean =>
    [viewOf?.(host).findUnread(), ...listFiles(host.files)].some(
      (file) => file?.isEncrypted && file.unread,
    );
  const shared = new WeakMap<readonly Variable[], Findings>();
  const faults = new Map<string, Fault>();
  const missing = new Map<DeclaredVariable, Host[]>();
  const dropped = new Map<DeclaredVariable, Host[]>();
  for (const resolved of hosts) {
    const { host, composed } = resolved;
    const merged = resolved.variables();
    const findings = memo(shared, merged, () => lookUp(merged));
    const outside = listOutside(resolved);
    const [ofComposed, ofOutside] = [composed, outside].map((values) =>
      values.length === 0 ? undefined : lookUp(values),
    );
    const isPartial = lacksLayer(host, resolved.tags);
    for (const each of [findings, ofComposed, ofOutside])
      for (const violation of each?.violations ?? [])
        if (!isPartial || !violation.isAboutWhole) addFault(faults, violation, host);
    if (isPartial) continue;
    const binds = (variable: DeclaredVariable): boolean =>
      bound.value.get(variable)?.has(resolved) !== false;
    const isSet = (variable: DeclaredVariable): boolean =>
      [ofComposed, ofOutside].some((each) => each?.missing.has(variable) === false) ||
      setByTransport(host, variable);
    for (const variable of findings.missing) {
      if (isSet(variable) || !binds(variable)) continue;
      if (hasLockedVault(resolved)) options.onUnverified?.(variable.name);
      else memo(missing, variable, () => []).push(host);
    }
    const isDropped = (variable: DeclaredVariable): boolean =>
      !findings.missing.has(variable) &&
      binds(variable) &&
      outside.some(({ name }) => name === variable.keys[0]);
    for (const variable of [...(ofOutside?.missing ?? [])].filter(isDropped))
      memo(dropped, variable, () => []).push(host);
  }
  return [
    ...bound.diagnostics,
    ...findUndeclared(options),
    ...report({ missing, dropped }, faults.values(), options),
  ];
}

/** `dropped` are the required keys that the map of a file lacks. */
function report(
  {
    missing,
    dropped,
  }: Record<'missing' | 'dropped', ReadonlyMap<DeclaredVariable, readonly Host[]>>,
  faults: Iterable<Fault>,
  { describeHosts, beside }: CheckOptions,
): Diagnostic[] {
  const help = 'a variables file replaces the whole map: set the key there too';
  return [
    ...[...missing].map(([variable, lacking]) => reportMissing(variable, lacking, describeHosts)),
    ...[...dropped].map(([variable, lacking]) =>
      asFileMistake({ ...reportMissing(variable, lacking, describeHosts), help }, lacking),
    ),
    ...[...faults].map((fault) => {
      const finding = reportFault(fault, describeHosts);
      const isInFile = beside?.isVarsFile(finding.span.source) && finding.severity === 'error';
      return isInFile ? asFileMistake(finding, fault.hosts) : finding;
    }),
  ];
}

function addFault(faults: Map<string, Fault>, violation: TypeViolation, host: Host): void {
  const { span, message } = violation.diagnostic;
  const { hosts } = memo(faults, `${span.start} ${span.source.path} ${message}`, () => ({
    violation: withRecord(violation, host.definition),
    hosts: [],
  }));
  if (hosts.at(-1) !== host) hosts.push(host);
}

/** Returns a function that lists the declared variables which a host gets from `defaults` or from a file. */
function outsideLister(
  declared: readonly DeclaredVariable[],
  { ansible }: Inventory,
  viewOf: (host: ResolvedHost) => HostBeside,
): (host: ResolvedHost) => readonly ComposedVariable[] {
  const names = [...new Set(declared.map(({ keys }) => keys[0]))];
  return (host) => {
    const view = viewOf(host);
    return names.flatMap((name) => {
      const winner = view.findPossibleWinner(variableName(name, ansible));
      return winner ? { name, value: winner.value } : [];
    });
  };
}

/** With `"*": false`, the variables files may set only declared names too. Each name is reported once. */
function findUndeclared({
  declared,
  closedBy,
  inventory: { ansible },
  beside,
}: CheckOptions): Diagnostic[] {
  if (closedBy === undefined || beside === undefined) return [];
  const names = new Set(declared.map(({ keys }) => variableName(keys[0], ansible)));
  const entries = beside
    .listFiles()
    .flatMap(({ vars }) => vars.entries.filter(({ key }) => !names.has(key)));
  const secrets = [entries.map(({ value }) => spanOf(value))];
  return Array.from(groupedBy(entries, ({ key }) => key).values(), ([entry]) => ({
    ...asFileMistake(reportUndeclared(entry, names, closedBy), []),
    secrets,
  }));
}

/** Drops suggested edits, because `--fix` changes only the inventory. */
function asFileMistake(
  { span, message, related, help }: Diagnostic,
  hosts: readonly Host[],
): Diagnostic {
  return asMistakeOn(diagnostic('ansible/vars-file-type', span, message, { related, help }), hosts);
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
    return { missing: new Set(required.filter((variable) => !set.has(variable))), violations };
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
function reportFault({ violation, hosts }: Fault, describeHosts: DescribeHosts): Diagnostic {
  const { diagnostic, isAboutWhole } = violation;
  return isAboutWhole
    ? {
        ...diagnostic,
        message: `${diagnostic.message}, on ${describeHosts(hosts.map(({ name }) => name))}`,
      }
    : diagnostic;
}
