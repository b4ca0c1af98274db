/**
 * Resolves the tags, merged variables and services of each selected host. Takes a checked inventory
 * and reads none of its files. All errors on the selected hosts are reported in one run, once per cause.
 */
import type { Span } from '../../base/source/source.js';
import { isConnectionVariable, isHttpapi } from '../model/connection.js';
import { textOf } from '../model/read.js';
import { withDisabled } from '../model/disabled-hosts.js';
import { ownJump } from '../model/jumps.js';
import { findField } from '../model/transport.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { FileDefinitions, Inventory } from '../model/inventory.js';
import type { Node } from '../../formats/yaml/node.js';
import { pushAll } from '../../base/data/arrays.js';
import { memo, once } from '../../base/data/memo.js';
import { mentionsRoute } from '../../base/text/ssh-options.js';
import type { DeclaredVariable } from '../types/declared-variables.js';
import type { ReferenceTypeOf } from '../upstream/as-references.js';
import type { LacksLayer } from './broken-layers.js';
import { findConflicts, findFileConflicts } from './conflicts.js';
import { construct, type Construction, type ConstructOptions } from './construct.js';
import { checkDeclaredVariables } from './declared-variables.js';
import { leaveOutDisabled } from './leave-out-disabled.js';
import { findTransportConflicts } from './transport-conflicts.js';
import { hostDescriber, type DescribeHosts } from './host-list.js';
import { membershipsOf } from './constructed-groups.js';
import { connectHosts, overrideComposedAliases } from './connect-hosts.js';
import type { Path } from './overlay.js';
import { variablePath } from './path-text.js';
import type { ResolvedHost, ResolvedInventory } from './resolved-host.js';
import { resolveMembers, selectHosts } from './merge-hosts.js';
import { separateRoutes, type SshConfiguration } from './route-sockets.js';
import { checkSelection, type Selection, everything } from './select.js';
import { checkAssignments } from './services.js';
import type { ValuesBeside } from './values-beside.js';
import { createMerger } from './variables.js';

export type { ResolvedHost, ResolvedInventory } from './resolved-host.js';
import { hasDefaults } from '../model/has-defaults.js';
import { listDefaultNames } from './defaults.js';

export interface ResolveOptions {
  readonly selection: Selection;
  /** The definitions as they are written. */
  readonly files: readonly FileDefinitions[];
  /** False if no file contains a merge marker. */
  readonly usesMarkers: boolean;
  /** False if a missing file may define more names. */
  readonly complete: boolean;
  /** False if the definitions have errors, which makes the results of expressions unreliable. */
  readonly sound: boolean;
  /** Which hosts lack a layer that could not be built. */
  readonly lacksLayer: LacksLayer;
  /** The variables that the inventory declares. */
  readonly declared: readonly DeclaredVariable[];
  /** The place of `"*": false`. */
  readonly closedBy?: Span | undefined;
  /**
   * Looks up the type of a value that came from a reference; undefined if there are no references.
   */
  readonly referenceTypeOf: ReferenceTypeOf | undefined;
  /** True if the states of upstreams were not read. */
  readonly isStatic: boolean;
  readonly ssh: SshConfiguration;
  /** Undefined if no value of `defaults` or of a variables file can matter. */
  readonly beside?: ValuesBeside | undefined;
  /** Opens these values for jump hosts and routes, which need them even without `beside`. */
  readonly openBeside?: () => ValuesBeside | undefined;
}

/** Resolves the selected hosts of `inventory`. Disabled hosts are checked like the others, and then left out. */
export function resolveInventory(
  inventory: Inventory,
  options: ResolveOptions,
): Outcome<ResolvedInventory> {
  const { selection } = options;
  const omitsDisabled = inventory.allHosts !== undefined;
  const allDefined = withDisabled(inventory);
  const outcome = resolveSelected(allDefined, options, omitsDisabled);
  const unknownNames = options.complete ? checkSelection(selection, inventory) : [];
  const diagnostics = [...unknownNames, ...outcome.diagnostics];
  const resolved = omitsDisabled ? leaveOutDisabled(outcome.value) : outcome.value;

  // With `variables: groups`, the groups that carry shared values depend on all hosts, even on those that are left out.
  const hasSelection =
    selection.hosts.length + selection.tags.length + selection.services.length > 0;
  if (inventory.ansible.variables === 'hosts' || !(hasSelection || omitsDisabled))
    return { value: resolved, diagnostics };
  const resolveAll = once(() =>
    hasSelection
      ? resolveSelected(allDefined, { ...options, selection: everything }, false).value
      : outcome.value,
  );
  return { value: { ...resolved, resolveAll }, diagnostics };
}

/** Resolves the selected hosts, including the disabled ones. `omitsDisabled` is true if the caller then drops those. */
function resolveSelected(
  original: Inventory,
  options: ResolveOptions,
  omitsDisabled: boolean,
): Outcome<ResolvedInventory> {
  const { selection, usesMarkers } = options;
  const diagnostics: Diagnostic[] = [];
  const collect = <T>(outcome: Outcome<T>): T => {
    pushAll(diagnostics, outcome.diagnostics);
    return outcome.value;
  };
  const effective = new Set<Node>();
  const duplicates = new Map<Node, Set<Node>>();
  const merger = createMerger(original, usesMarkers, {
    marked: (node) => void effective.add(node),
    duplicate: (survivor, dropped) =>
      void memo(duplicates, survivor, () => new Set<Node>()).add(dropped),
    badAppend: badAppendReporter(diagnostics),
  });
  const { names } = merger;
  const allNames = hasDefaults(original) ? [...names, ...listDefaultNames(original)] : names;

  // 1. Complete the transports, as with the arguments for jump hosts.
  const connecting = { ...options, names: allNames, omitsDisabled };
  const isConnected = needsConnecting(original, allNames);
  const inventory = isConnected ? collect(connectHosts(original, connecting)) : original;

  // 2. Give each selected host its tags, services and variables. The variables are merged on demand,
  // but only a merge shows what markers such as `!append` do, so with markers they are merged here.
  const members = selectHosts(inventory, selection);
  const mergedHosts = resolveMembers(members, selection, merger);
  if (usesMarkers) for (const host of mergedHosts) host.variables();
  addDuplicateMarkers(effective, duplicates);

  // 3. Check that the tags and services of each host agree.
  const describeHosts = hostDescriber(inventory.hosts);
  for (const section of ['vars', 'defaults'] as const)
    pushAll(diagnostics, findFileConflicts(section, inventory[section]));
  pushAll(diagnostics, findConflicts(inventory, members, describeHosts));
  if ([...inventory.tags.values()].some((tag) => tag.transportLayer))
    pushAll(diagnostics, findTransportConflicts(members, describeHosts));
  pushAll(diagnostics, checkAssignments(members, inventory, describeHosts));

  // 4. Evaluate `compose`, `groups` and `keyed_groups`.
  const construction = constructIfNeeded({
    inventory,
    names,
    files: options.files,
    hosts: mergedHosts,
    describeHosts,
    mayFollow: !options.sound || hasErrors(diagnostics),
    isStatic: options.isStatic,
    beside: options.beside,
    omitsDisabled,
  });
  pushAll(diagnostics, construction.diagnostics);
  const constructedHosts = withConstructed(mergedHosts, construction);
  const hosts = inventory.ansible.compose.some(({ name }) => isConnectionVariable(name))
    ? collect(overrideComposedAliases(inventory, constructedHosts, selection))
    : constructedHosts;

  // 5. Give each route its socket. The `group_vars` of a constructed group may have the route.
  const merged = { inventory, hosts, names, groups: construction.groups, effective };
  const hasRoutes = isConnected || mayHaveOtherRoutes(options);
  const value = hasRoutes ? collect(separateRoutes(merged, connecting)) : merged;

  // 6. Check the final values against the declared variables, and against `defaults` and the variables files.
  if (options.sound && !hasErrors(diagnostics) && options.beside)
    for (const marker of collect(options.beside.check(value, describeHosts))) effective.add(marker);
  if (options.declared.length === 0) return { value, diagnostics };
  return { value: collect(checkDeclared(value, options, describeHosts)), diagnostics };
}

function checkDeclared(
  resolved: ResolvedInventory,
  options: ResolveOptions,
  describeHosts: DescribeHosts,
): Outcome<ResolvedInventory> {
  const names = new Set<string>();
  const checking = {
    ...options,
    describeHosts,
    inventory: resolved.inventory,
    onUnverified: (name: string) => names.add(name),
  };
  const diagnostics = checkDeclaredVariables(resolved.hosts, checking, resolved);
  return {
    value: names.size === 0 ? resolved : { ...resolved, unverified: [...names] },
    diagnostics,
  };
}

/** Whether Ansible's settings or the variables files may have a jump. */
function mayHaveOtherRoutes({ ssh, openBeside }: ResolveOptions): boolean {
  const { sshArgs, commonArgs, extraArgs } = ssh.readSettings();
  return (
    mentionsRoute([sshArgs, commonArgs, extraArgs].join(' ')) ||
    openBeside?.()?.findSshFiles() !== undefined
  );
}

/** Whether any host may have a jump host, `httpapi`, or a transport that meets one of the variables `names`. */
function needsConnecting({ hosts, ansible }: Inventory, names: readonly string[]): boolean {
  const ansibleNames = names.filter((name) => name.startsWith('ansible_'));
  const connectionNames = ansibleNames.filter(isConnectionVariable);
  const composed = ansible.compose.map(({ name }) => name).filter(isConnectionVariable);
  if ([...connectionNames, ...composed].some(holdsArguments)) return true;
  return hosts.some(({ definition }) => {
    const { transport } = definition;
    if (transport === undefined) return false;
    const isPlugin = transport.type === 'plugin';
    if ((isPlugin ? ansibleNames : connectionNames).length > 0) return true;
    if (isPlugin && isHttpapi(textOf(transport.connection))) return true;
    if (isPlugin && transport.options?.entries.some(({ key }) => holdsArguments(key))) return true;
    return (ownJump(definition) ?? findField(transport, 'extra_args')) !== undefined;
  });
}

function holdsArguments(variable: string): boolean {
  return variable.endsWith('_args');
}

/** Adds to the `effective` markers each one that was dropped as a duplicate of one of them. */
function addDuplicateMarkers(
  effective: Set<Node>,
  duplicates: ReadonlyMap<Node, ReadonlySet<Node>>,
): void {
  // The loop also visits the markers that it adds.
  for (const node of effective)
    for (const dropped of duplicates.get(node) ?? []) effective.add(dropped);
}

const emptyConstruction: Construction = { composed: new Map(), groups: new Map(), diagnostics: [] };

/** Evaluates the expressions. The engine is loaded only if there are any. */
function constructIfNeeded(options: ConstructOptions): Construction {
  const { compose, groups, keyedGroups } = options.inventory.ansible;
  return compose.length + groups.length + keyedGroups.length === 0
    ? emptyConstruction
    : construct(options);
}

/** Adds composed variables and constructed groups to the hosts. */
function withConstructed(
  hosts: readonly ResolvedHost[],
  { composed, groups }: Construction,
): readonly ResolvedHost[] {
  if (composed.size + groups.size === 0) return hosts;
  return hosts.map((resolvedHost) => {
    const { name } = resolvedHost.host;
    return {
      ...resolvedHost,
      composed: composed.get(name) ?? [],
      constructedGroups: () => membershipsOf(groups, name),
    };
  });
}

/** Returns a listener that reports each `!append` on a value that is no list, once for all hosts. */
function badAppendReporter(
  diagnostics: Diagnostic[],
): (lower: Node, higher: Node, path: Path) => void {
  const reported = new Set<Node>();
  return (lower, higher, path) => {
    if (reported.has(higher)) return;
    reported.add(higher);
    diagnostics.push(
      diagnostic(
        'resolve/append-to-non-list',
        higher,
        `\`!append\` at \`${variablePath(path)}\` needs a list to append to`,
        {
          related: [{ span: lower, message: 'the inherited value is set here' }],
          help: 'remove `!append` to replace the value, or make the inherited value a list',
        },
      ),
    );
  };
}
