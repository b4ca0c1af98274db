/**
 * Finds the values that change through a template, and attaches each to the first change that it
 * reads. Only variables that a change may reach are evaluated. A result that is secret or not known
 * is listed if it reads a change, and is never compared: that would reveal something about the secret.
 * Loads late: only inventories with templates need it.
 */
import { compareResults, visitTemplatePairs } from '../../analysis/templates/compare-results.js';
import type { Path } from '../../analysis/templates/convert-value.js';
import { createEvaluator } from '../../analysis/templates/evaluator.js';
import type { ParsedTemplates } from '../../analysis/templates/parse-template.js';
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

export interface DerivedRequest {
  readonly old: Side;
  readonly new: Side;
  readonly pairs: readonly HostPair[];
  readonly readers: Readers;
  /**
   * Set if the sides have only the hosts of one play. It gives all hosts of a side, for `hostvars`
   * and `groups`. The changes are then not all that can reach a template.
   */
  readonly viewAll?: (key: SideKey) => ResolvedInventory;
  /** Pass the same one to requests that are to share the limit on their results. */
  readonly allowance?: Allowance;
  readonly parsed?: ParsedTemplates;
}

/** The variables of a host that follow from its name and its groups. */
const ofMembership = [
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
  const hasStructure = index.structure.length > 0;
  const changed = [...index.variables.keys(), ...(hasStructure ? ofMembership : [])];
  const ofOthers = followReaders(request.readers, [
    'hostvars',
    ...(hasStructure ? ['groups'] : []),
  ]);
  const roots = followReaders(request.readers, [...changed, 'vars']);
  const edited = new Set([...request.readers.values()].flatMap((names) => [...names]));
  const everywhere = [...ofOthers.keys()].sort(byCodePoint);
  const ofTouched = [
    ...new Set([...everywhere, ...roots.keys(), ...changed.filter((name) => edited.has(name))]),
  ].sort(byCodePoint);
  if (ofTouched.length === 0) return changes;
  const interpreter = createFileInterpreter();
  const sides = openSides(request, interpreter);
  const [old, current] = [sides.old.evaluator.inventory, sides.new.evaluator.inventory];
  const mayReach = (name: string): boolean =>
    roots.has(name) || ofOthers.has(name) || name.startsWith('inventory_');
  const findCause = createCauseFinder({ index, old, new: current, roots, mayReach });
  const collector = createCollector({
    allowance: chargingOmitted(request.allowance ?? createAllowance(), interpreter),
    evaluated: sides,
  });
  const touched = listOwnChanges(changes);
  const run: Run = {
    index,
    findCause,
    collector,
    sides,
    fallback: request.viewAll ? undefined : (index.structure[0] ?? changes[0]),
  };
  for (const pair of request.pairs) {
    const own = touched.get(pair.new.host.name);
    const names = own === undefined && !hasStructure ? everywhere : ofTouched;
    if (names.length === 0) continue;
    const scopes = { old: sides.old.openScope(pair.old), new: sides.new.openScope(pair.new) };
    for (const name of names) {
      const onlyCause =
        hasStructure || request.viewAll || ofOthers.has(name) ? undefined : (own ?? undefined);
      const [before, after] = [scopes.old.variables.get(name), scopes.new.variables.get(name)];
      visitTemplatePairs([name], before, after, (path, oldPart, newPart) => {
        collectIfChanged({ run, pair, scopes, onlyCause }, path, oldPart, newPart);
      });
    }
  }
  return changes.map(collector.attach);
}

/** For each host whose variables change: its change, or null if it has several. */
function listOwnChanges(changes: readonly Change[]): ReadonlyMap<string, Change | null> {
  const own = new Map<string, Change | null>();
  for (const change of changes)
    for (const host of change.subject === 'variable' ? (change.hosts ?? []) : [])
      own.set(host, own.has(host) ? null : change);
  return own;
}

/** Both sides share the limits, and the paths of the newer one, so that `inventory_dir` is equal. */
function openSides(
  request: DerivedRequest,
  interpreter: FileInterpreter,
): Readonly<Record<SideKey, EvaluatedSide>> {
  const { resolved: newer, documents } = request.new;
  const files =
    newer.ordinaryGroups === undefined
      ? [newer.inventory.path]
      : documents.map(({ source }) => source.path);
  const { parsed = { trees: new Map(), paths: new Map() } } = request;
  const open = (key: SideKey): EvaluatedSide => {
    const { resolved } = request[key];
    const viewAll = once(() => request.viewAll?.(key) ?? resolved);
    const whole = { listAll: viewAll, viewAll, files, controller: request[key].controller };
    const evaluator = createEvaluator(toTemplateInventory(whole), { interpreter, parsed });
    return {
      evaluator,
      openScope: (host) =>
        evaluator.openScope(host.host.name, {
          ...variablesOfHost(resolved, host),
          ...(hasStandIns(resolved.inventory) && withoutMembership(host.host.name)),
        }),
    };
  };
  return { old: open('old'), new: open('new') };
}

const hasStandIns = oncePerObject(({ hosts }: ResolvedInventory['inventory']) =>
  hosts.some(({ name }) => isStandInName(name)),
);

interface Run {
  readonly index: ChangeIndex;
  readonly findCause: (start: Start) => Change | undefined;
  readonly collector: Collector;
  readonly sides: Readonly<Record<SideKey, EvaluatedSide>>;
  /** The cause of a difference that no read explains, such as the new name of a carrier group. */
  readonly fallback: Change | undefined;
}

interface HostRun {
  readonly run: Run;
  readonly pair: HostPair;
  readonly scopes: Readonly<Record<SideKey, TemplateScope>>;
  /** Set if no other change can reach the variable on this host. */
  readonly onlyCause: Change | undefined;
}

function collectIfChanged(host: HostRun, path: Path, old: Node, current: Node): void {
  const { run, pair, scopes, onlyCause } = host;
  const { sides, index, findCause } = run;
  const before = sides.old.evaluator.evaluate(scopes.old, old, path);
  const after = sides.new.evaluator.evaluate(scopes.new, current, path);
  const verdict = compareResults(before, after);
  if (verdict === 'same') return;
  const isCertain = verdict === 'different';
  const edit = findChangeAt(index, scopes.new.host, path);
  // An edited template is listed already, so only a result adds something.
  if (edit !== undefined && !isCertain) return;
  const cause =
    edit ??
    (isCertain ? onlyCause : undefined) ??
    findCause({ evaluator: sides.new.evaluator, scope: scopes.new, node: current, path }) ??
    findCause({ evaluator: sides.old.evaluator, scope: scopes.old, node: old, path }) ??
    (isCertain ? run.fallback : undefined);
  if (cause === undefined) return;
  run.collector.add(cause, {
    old: { pair, path, node: old, evaluation: before },
    new: { pair, path, node: current, evaluation: after },
  });
}
