/**
 * Finds the *derived* values, which change through a template, and attaches each to the first change that it reads. If
 * `domain` changes, `url: "http://{{ domain }}/"` is evaluated on both sides and listed below that change. Only the
 * variables that a change may reach are evaluated.
 *
 * A result that is secret or not known is listed if it reads a change. It is never compared, because that would reveal
 * something about the secret.
 *
 * This module is loaded on demand, since only inventories with templates need it.
 */
import { compareResults, visitTemplatePairs } from '../../analysis/templates/compare-results.js';
import type { Path } from '../../analysis/templates/convert-value.js';
import { createEvaluator } from '../../analysis/templates/evaluator.js';
import { createParsed, type ParsedTemplates } from '../../analysis/templates/parse-template.js';
import {
  toTemplateInventory,
  variablesOfHost,
} from '../../analysis/templates/resolved-variables.js';
import type { TemplateScope } from '../../analysis/templates/scopes.js';
import { isStandInName } from '../../base/text/stand-in-names.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Node } from '../../formats/yaml/node.js';
import { createFileInterpreter, type FileInterpreter } from '../../formats/jinja/template-files.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { HostPair } from '../inventory/match-hosts.js';
import type { Change, Side, SideKey } from '../model/model.js';
import { createCauseFinder } from './causes.js';
import { findChangeAt, indexChanges } from './change-index.js';
import type { ChangeIndex } from '../model/model.js';
import type { Start } from './open-reads.js';
import { createCollector, type Collector } from './collect.js';
import { chargingOmitted, createAllowance, type Allowance } from './allowance.js';
import type { EvaluatedSide } from '../model/model.js';
import { followReaders, type Readers } from './reach.js';
import { once, oncePerObject } from '../../base/data/memo.js';
import { withoutMembership } from '../../analysis/templates/stand-in-host.js';
import { mapBoth, type Both } from '../model/both.js';

export interface DerivedRequest {
  readonly old: Side;
  readonly new: Side;
  readonly pairs: readonly HostPair[];
  /** For each name, the variables whose templates read it. */
  readonly readers: Readers;
  /**
   * Set if the sides have only the hosts of one play. It gives all hosts of a side, for `hostvars` and `groups`. A
   * template may then also differ for a reason that is not among the changes, so no change is blamed by default.
   */
  readonly viewAll?: (key: SideKey) => ResolvedInventory;
  /** Pass the same one to requests that are to share the limit on their results. */
  readonly allowance?: Allowance;
  readonly parsed?: ParsedTemplates;
}

/** The variables of a host that follow from its name and its groups. */
const membershipVariables = [
  'group_names',
  'inventory_hostname',
  'inventory_hostname_short',
  'inventory_tags',
  'inventory_services',
  'ansible_host',
];

/** Returns the changes, with `derived` on those that reach a template. */
export function withDerivedValues(
  changes: readonly Change[],
  request: DerivedRequest,
): readonly Change[] {
  const { ansible } = request.new.resolved.inventory;
  const index = indexChanges(changes, (name) => variableName(name, ansible));
  // `structure` has the changes of hosts, tags, groups, services and options.
  const changesGroups = index.structure.length > 0;
  const { readers, viewAll } = request;
  const changedNames = [...index.variables.keys(), ...(changesGroups ? membershipVariables : [])];
  // First, the text of the templates tells which variables are worth evaluating. `followReaders` maps each variable
  // that reads one of the names, at any depth, to that name.
  const readersOfOtherHosts = followReaders(readers, [
    'hostvars',
    ...(changesGroups ? ['groups'] : []),
  ]);
  // A template that reads `vars` may read any changed variable.
  const readersOfChanges = followReaders(readers, [...changedNames, 'vars']);
  // The variables that have a template. One that has changed itself is evaluated too, to show its results.
  const templatedNames = new Set([...readers.values()].flatMap((names) => [...names]));
  // The variables to evaluate. A host without a change of its own can differ only through what it reads of other hosts.
  // If `domain` changes on web1:
  //     url: "http://{{ domain }}/"           is evaluated only on web1
  //     peer: "{{ hostvars.web1.domain }}"    is evaluated on every host
  const namesOnAnyHost = [...readersOfOtherHosts.keys()].sort(byCodePoint);
  const namesOnChangedHosts = [
    ...new Set([
      ...namesOnAnyHost,
      ...readersOfChanges.keys(),
      ...changedNames.filter((name) => templatedNames.has(name)),
    ]),
  ].sort(byCodePoint);
  if (namesOnChangedHosts.length === 0) return changes;
  // Then these variables are evaluated on each host, on both sides.
  const interpreter = createFileInterpreter();
  const sides = openSides(request, interpreter);
  const findCause = createCauseFinder({
    ...mapBoth(sides, ({ evaluator }) => evaluator.inventory),
    index,
    roots: readersOfChanges,
    mayReach: (name) =>
      readersOfChanges.has(name) || readersOfOtherHosts.has(name) || name.startsWith('inventory_'),
  });
  // The allowance limits the total size of the results that are kept.
  const collector = createCollector(
    chargingOmitted(request.allowance ?? createAllowance(), interpreter),
    sides,
  );
  const fallback = viewAll ? undefined : (index.structure[0] ?? changes[0]);
  const search: DerivedSearch = { index, findCause, collector, sides, fallback };
  const soleChanges = indexSoleChanges(changes);
  for (const pair of request.pairs) {
    const { name: host } = pair.new.host;
    // A host with several changes is a key of `soleChanges` too.
    const names = changesGroups || soleChanges.has(host) ? namesOnChangedHosts : namesOnAnyHost;
    if (names.length === 0) continue;
    const scopes = mapBoth(sides, (side, key) => side.openScope(pair[key]));
    for (const name of names) {
      const mayHaveOtherCause =
        changesGroups || viewAll !== undefined || readersOfOtherHosts.has(name);
      // If only one change can reach the variable, it is the cause, and the search for one is spared.
      const onlyCause = mayHaveOtherCause ? undefined : soleChanges.get(host);
      const [before, after] = [scopes.old.variables.get(name), scopes.new.variables.get(name)];
      visitTemplatePairs([name], before, after, (path, oldPart, newPart) => {
        collectIfChanged({ search, pair, scopes, onlyCause }, path, oldPart, newPart);
      });
    }
  }
  return changes.map(collector.attach);
}

/** Maps each host whose variables change to its one change, or to undefined if it has several. */
function indexSoleChanges(changes: readonly Change[]): ReadonlyMap<string, Change | undefined> {
  const byHost = new Map<string, Change | undefined>();
  for (const change of changes.filter(({ subject }) => subject === 'variable'))
    for (const host of change.hosts ?? []) byHost.set(host, byHost.has(host) ? undefined : change);
  return byHost;
}

/**
 * Creates an evaluator for each side. Both share the limits, and use the paths of the new side, so that `inventory_dir`
 * is equal.
 */
function openSides(request: DerivedRequest, interpreter: FileInterpreter): Both<EvaluatedSide> {
  const { resolved: newer, documents } = request.new;
  // The files of the inventory. Only an inventory in one of Ansible's own formats has `ordinaryGroups`.
  const files =
    newer.ordinaryGroups === undefined
      ? [newer.inventory.path]
      : documents.map(({ source }) => source.path);
  const { parsed = createParsed() } = request;
  return mapBoth(request, ({ resolved, controller }, key): EvaluatedSide => {
    const viewAll = once(() => request.viewAll?.(key) ?? resolved);
    const whole = { listAll: viewAll, viewAll, files, controller };
    const evaluator = createEvaluator(toTemplateInventory(whole), { interpreter, parsed });
    return {
      evaluator,
      openScope: (host) =>
        evaluator.openScope(host.host.name, {
          ...variablesOfHost(resolved, host),
          // With made-up hosts, `groups`, `hostvars` and the like would mislead, so reading them gives an unknown
          // result.
          ...(hasStandIns(resolved.inventory) && withoutMembership(host.host.name)),
        }),
    };
  });
}

/** Whether an inventory has made-up hosts in the place of unknown ones. */
const hasStandIns = oncePerObject(({ hosts }: ResolvedInventory['inventory']) =>
  hosts.some(({ name }) => isStandInName(name)),
);

interface DerivedSearch {
  readonly index: ChangeIndex;
  readonly findCause: (start: Start) => Change | undefined;
  readonly collector: Collector;
  readonly sides: Both<EvaluatedSide>;
  /** The cause of a difference that no read explains, such as the new name of a group that this tool generates. */
  readonly fallback: Change | undefined;
}

interface SearchOnHost {
  readonly search: DerivedSearch;
  readonly pair: HostPair;
  readonly scopes: Both<TemplateScope>;
  /** Set if no other change can reach the variable on this host. */
  readonly onlyCause: Change | undefined;
}

/** Evaluates one template on both sides, and records it under its cause if the results differ, or may differ. */
function collectIfChanged(host: SearchOnHost, path: Path, old: Node, current: Node): void {
  const { search, pair, scopes, onlyCause } = host;
  const { sides, index, findCause } = search;
  const before = sides.old.evaluator.evaluate(scopes.old, old, path);
  const after = sides.new.evaluator.evaluate(scopes.new, current, path);
  const verdict = compareResults(before, after);
  if (verdict === 'same') return;
  // Any other verdict means that a result is secret or unknown, and so only may differ.
  const isCertain = verdict === 'different';
  const editOfTemplate = findChangeAt(index, scopes.new.host, path);
  // The edit of the template itself is listed already. Without known results, there is nothing to add to it.
  if (editOfTemplate !== undefined && !isCertain) return;
  // The cause is the edit of the template itself, or else a change that the template is seen to read. Only a certain
  // difference may be blamed on a change without such a read.
  const cause =
    editOfTemplate ??
    (isCertain ? onlyCause : undefined) ??
    findCause({ evaluator: sides.new.evaluator, scope: scopes.new, node: current, path }) ??
    findCause({ evaluator: sides.old.evaluator, scope: scopes.old, node: old, path }) ??
    (isCertain ? search.fallback : undefined);
  if (cause === undefined) return;
  search.collector.add(cause, {
    old: { pair, path, node: old, evaluation: before },
    new: { pair, path, node: current, evaluation: after },
  });
}
