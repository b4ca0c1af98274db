/**
 * Filters hosts by the condition of `hosts --where`. It has the same scope as a condition in
 * `ansible.groups`, including composed variables, and `group_names` also lists constructed groups.
 * If it cannot be evaluated on a host, that host is excluded; with `strict` this is an error.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { helpText } from '../../base/diagnostics/suggestion.js';
import {
  conditionAt,
  evaluateCondition,
  helpOfError,
  type ExpressionError,
  type Raw,
} from '../../formats/jinja/expressions.js';
import { rawOfData } from '../expr/convert.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { spanWithin } from '../../base/source/span-within.js';
import type { Spanned } from '../../base/source/source.js';
import { faultCollector, helpForFailure, isFurther, withoutValues } from './expression-faults.js';
import { hostDescriber } from './host-list.js';
import { composedOf, groupNames, scopeMaker, type HostScope } from './host-scope.js';
import { valuesByAnsibleName } from './received-values.js';
import type { ResolvedHost, ResolvedInventory } from './resolve.js';
import { listNamesOfGroup } from '../model/tag-groups.js';

/** Returns the hosts for which the condition is true, in order; none if it does not parse. */
export function hostsWhere(
  resolved: ResolvedInventory,
  condition: Spanned<string>,
  strict: boolean,
): Outcome<readonly ResolvedHost[]> {
  const { inventory, names, hosts } = resolved;
  const parsed = conditionAt(condition);
  if (!parsed.ok) return { value: [], diagnostics: [invalidCondition(condition, parsed.error)] };
  const faults = faultCollector(strict, false, false);
  const describeHosts = hostDescriber(inventory.hosts);
  const scopeOf = scopeMaker(inventory, names);
  const undecidedHosts: string[] = [];
  const failures: ConditionFailure[] = [];
  const value = hosts.filter((host) => {
    const scope = withAllGroups(scopeOf(host, composedOf(host)), host, resolved);
    const result = evaluateCondition(parsed.value, scope);
    if (result.kind === 'condition') return result.isTrue;
    if (result.kind === 'unknown') undecidedHosts.push(host.host.name);
    if ('error' in result && failsInAnsible(result.error))
      failures.push({
        host: host.host.name,
        error: scope.holdsSecret ? withoutValues(result.error) : result.error,
        cause: result.kind === 'neither' ? result.actualType : '',
        lacked: result.error.kind === 'undefined' ? result.error.subject : undefined,
      });
    faults.failed({ subject: 'the condition', text: condition }, result, host.host.name, scope);
    return false;
  });
  // Drop the collector's warnings: the code below reports skipped hosts itself.
  const diagnostics: Diagnostic[] = faults
    .diagnostics(describeHosts, hosts)
    .filter((fault) => fault.severity === 'error');
  if (!strict)
    for (const skipped of skippedByCause(failures, resolved)) {
      const { error } = skipped.reduce((blamed, failure) =>
        isFurther(failure.error, blamed.error) ? failure : blamed,
      );
      const hostText =
        skipped.length === hosts.length
          ? 'every host'
          : describeHosts(skipped.map(({ host }) => host));
      diagnostics.push(
        diagnostic(
          'resolve/condition-skipped',
          spanWithin(condition, error),
          `the condition fails on ${hostText}: ${error.message}`,
          { help: helpForFailure(condition.value, error) ?? 'with `--strict` this is an error' },
        ),
      );
    }
  if (!strict && undecidedHosts.length > 0)
    diagnostics.push(
      diagnostic(
        'resolve/condition-not-known',
        condition.span,
        `the result of the condition is not known yet on ${describeHosts(undecidedHosts)}`,
        { help: 'apply the upstream first; until then such hosts are excluded' },
      ),
    );
  return { value, diagnostics };
}

function invalidCondition(condition: Spanned<string>, error: ExpressionError): Diagnostic {
  const problem = error.kind === 'unsupported' ? 'cannot be used' : 'is invalid';
  return diagnostic(
    'check/expression',
    spanWithin(condition, error),
    `the condition ${problem}: ${error.message}`,
    { help: helpText(helpOfError(error)) },
  );
}

/**
 * A host on which the condition failed. All evaluation errors share one `cause`, while non-boolean
 * results get a separate `cause` for each type.
 */
interface ConditionFailure {
  readonly host: string;
  readonly error: ExpressionError;
  readonly cause: string;
  /** The undefined variable that it has read. */
  readonly lacked: string | undefined;
}

/** Groups failures by cause. Undefined variables are reported only if they affect every host, or if no host has them. */
function skippedByCause(
  failures: readonly ConditionFailure[],
  resolved: ResolvedInventory,
): readonly (readonly [ConditionFailure, ...ConditionFailure[]])[] {
  const isUnknownName = unknownNameTester(resolved);
  const lacksOnAll =
    failures.length === resolved.hosts.length &&
    failures.every(({ error }) => error.kind === 'undefined');
  const reported = lacksOnAll
    ? failures
    : failures.filter(({ error, lacked }) => error.kind !== 'undefined' || isUnknownName(lacked));
  const causes = new Map<string, [ConditionFailure, ...ConditionFailure[]]>();
  for (const failure of reported) {
    const sameCause = causes.get(failure.cause);
    if (sameCause === undefined) causes.set(failure.cause, [failure]);
    else sameCause.push(failure);
  }
  return [...causes.values()];
}

/** Returns a test for a variable that no host has. That is probably a slip, even if `or` lets some hosts pass without it. */
export function unknownNameTester({
  inventory,
  names,
  hosts,
}: ResolvedInventory): (name: string | undefined) => boolean {
  const listKnown = once(() => {
    const present = new Set(names);
    for (const host of hosts)
      for (const name of valuesByAnsibleName(host, inventory.ansible).keys()) present.add(name);
    return present;
  });
  // The program's own variables, such as the definition of a service, are not among the values.
  return (name) => name !== undefined && !name.startsWith('inventory_') && !listKnown().has(name);
}

/**
 * Whether Ansible would fail too. Limitations of this tool are always reported as errors instead.
 */
function failsInAnsible({ kind }: ExpressionError): boolean {
  return kind !== 'unsupported' && kind !== 'limit';
}

const indexHosts = /* @__PURE__ */ oncePerObject(
  ({ hosts }: ResolvedInventory) => new Map(hosts.map((host) => [host.host.name, host])),
);

/** Wraps a scope so that `group_names` includes the groups that expressions or other sources add. */
function withAllGroups(
  scope: HostScope,
  host: ResolvedHost,
  { inventory, merged }: ResolvedInventory,
): HostScope {
  const inAllSources = merged && indexHosts(merged.whole).get(host.host.name);
  const added =
    inAllSources?.tags.map(({ name }) => name) ??
    host.constructedGroups().flatMap(({ group }) => listNamesOfGroup(group, inventory));
  if (added.length === 0) return scope;
  const groups: Raw = rawOfData(
    [
      ...new Set([...groupNames(host, inventory).filter((name) => name !== 'ungrouped'), ...added]),
    ].sort(byCodePoint),
  );
  return {
    lookup: (name) => (name === 'group_names' ? groups : scope.lookup(name)),
    work: scope.work,
    get holdsSecret() {
      return scope.holdsSecret;
    },
  };
}
