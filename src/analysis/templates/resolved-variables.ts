/**
 * Hands the hosts of a resolved inventory to the evaluator of templates. For `{{ port }}` the evaluator asks the
 * `HostVariables` of one host (`variablesOfHost`), and for `{{ groups.db }}` or `{{ hostvars.db1.port }}` the
 * `TemplateInventory` (`toTemplateInventory`). The variables of a host are merged only when a template reads them.
 */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { listFiles, type HostFiles } from '../../inventory/resolve/host-files.js';
import { findVariable } from '../../inventory/resolve/host-scope.js';
import { ownValues } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import { foldValue } from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { isHiddenByAnsible } from '../../ansible/layers/own-names.js';
import { carrierNames } from '../../ansible/output/host-carriers.js';
import { readBack } from '../../ansible/output/read-back.js';
import { gapsOfHost } from '../../ansible/output/unknown-paths.js';
import type { HostVariables, TemplateInventory } from './template-inventory.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { adviseToOpen } from '../../inventory/vars-files/read-vars-file.js';
import type { ResultNote } from './notes.js';
import { lastOfEach } from '../../base/data/distinct.js';

/** Sentences about what a play may do to a variable, whose `value` is that of the host. */
export type ListPlayNotes = (name: string, value: Node | undefined) => readonly ResultNote[];

/** Maps the name of each variable to its position, by which a host finds its value. */
const indexNames = /* @__PURE__ */ oncePerObject(
  (names: readonly string[]) => new Map(names.map((name, rank) => [name, rank])),
);

/** The variables of a host of `resolved`. They are merged when the first one is read. */
export function variablesOfHost(
  resolved: Pick<ResolvedInventory, 'names' | 'inventory'>,
  host: ResolvedHost,
  listPlayNotes?: ListPlayNotes,
): HostVariables {
  const { inventory } = resolved;
  let merged: readonly Variable[] | undefined;
  let connectionAndComposed: ReadonlyMap<string, Node> | undefined;
  let generated: Map<string, Node | undefined> | undefined;
  let layers: readonly Layer[] | undefined;
  const listLayers = (): readonly Layer[] => (layers ??= layersOf(host, inventory));
  const findMerged = (name: string): Node | undefined => {
    const rank = indexNames(resolved.names).get(name);
    return rank === undefined
      ? undefined
      : findVariable((merged ??= host.variables()), rank)?.value;
  };
  /**
   * Three sources are asked in turn: the settings of the host's connection and the results of `compose`, then the
   * merged variables, and last the `inventory_…` variables that this program generates.
   */
  const get = (name: string): Node | undefined => {
    if (host.composed.length > 0 || name.startsWith('ansible_')) {
      const value = (connectionAndComposed ??= ownValues(host)).get(name);
      if (value !== undefined) return value;
    }
    // Where a host has `find`, that gives one variable without merging all.
    const value = (host.variables.find ?? findMerged)(name);
    if (value !== undefined || !name.startsWith('inventory_')) return value;
    generated ??= new Map();
    return memo(generated, name, () =>
      name === 'inventory_unknown'
        ? findInventoryUnknown(host, inventory)
        : foldValue(listLayers(), name),
    );
  };
  const unreadFileNotes = host.files === undefined ? [] : describeUnread(host.files.sources);
  const listNotes = (name: string): readonly ResultNote[] => {
    // A variables file cannot change the groups.
    const ofFiles = name === 'groups' || name === 'group_names' ? [] : unreadFileNotes;
    const ofPlays = listPlayNotes?.(name, get(name)) ?? [];
    return ofPlays.length === 0 ? ofFiles : [...ofFiles, ...ofPlays];
  };
  return {
    get,
    listLayers,
    // Whether the host sets a name such as `inventory_hostname`, and its value beats the one that Ansible gives it.
    replacesMagic: (name) =>
      hasName(resolved, host, name) && !isHiddenByAnsible(name, 'task', listLayers),
    hasUnreadFiles: unreadFileNotes.length > 0,
    listNotes: unreadFileNotes.length > 0 || listPlayNotes !== undefined ? listNotes : undefined,
  };
}

/**
 * The value of `inventory_unknown`, which lists the values that a host still awaits from another inventory. It changes
 * when that inventory is applied, so it is unknown itself, and a review still shows the tasks that wait for it.
 * Undefined if the host awaits nothing.
 */
function findInventoryUnknown(
  host: ResolvedHost,
  inventory: ResolvedInventory['inventory'],
): Node | undefined {
  // The host counts both as `--list` prints it, and with its `group_vars` and `host_vars`.
  const awaitedValues = [host.files?.listed ?? [], host]
    .flat()
    .flatMap((view) => gapsOfHost(view, inventory))
    .flatMap((gap) => gap.nodes)
    // `gapsOfHost` lists all unknown values. Those with an `obstacle` are unknown for another reason than a wait.
    .filter(({ obstacle }) => obstacle === undefined);
  const references = lastOfEach(
    awaitedValues.flatMap((node) => node.references),
    ({ name }) => name,
  );
  const [first] = awaitedValues;
  const text = references.map(({ name }) => name).join();
  return first && { ...first, references, text };
}

/**
 * False if the host certainly lacks the variable. Unless the host has a list of its own names, the result is true for
 * the variables of all hosts in `resolved`.
 */
export function hasName(
  resolved: Pick<ResolvedInventory, 'names'>,
  { variables, files }: ResolvedHost,
  name: string,
): boolean {
  return variables.find && files ? files.names.has(name) : indexNames(resolved.names).has(name);
}

/** A note for each variables file of a host that could not be read. */
const describeUnread = /* @__PURE__ */ oncePerObject(
  (sources: HostFiles['sources']): ResultNote[] =>
    listFiles({ sources })
      .filter(({ unread }) => unread !== undefined)
      .map(({ vars: { source }, isEncrypted }) => ({
        kind: 'unread-file',
        subject: source.name,
        text: isEncrypted
          ? `\`${source.name}\` is encrypted, and may set other values; ${adviseToOpen(source)}`
          : `\`${source.name}\` cannot be read, and may set other values`,
      })),
);

/** Each function is called at most once, and only if a template needs it. */
export interface WholeInventory extends Pick<
  TemplateInventory,
  'files' | 'playbookDir' | 'controller'
> {
  /** All hosts, with or without their variables files. */
  readonly listAll: () => ResolvedInventory;
  /** All hosts with their variables files, but without the layers of a play. */
  readonly viewAll: () => ResolvedInventory;
}

/** What templates see of the whole inventory, through `groups` and `hostvars`. */
export function toTemplateInventory(
  { listAll, viewAll, ...settings }: WholeInventory,
  listPlayNotes?: ListPlayNotes,
): TemplateInventory {
  const view = once(viewAll);
  const hosts = once(() => new Map(view().hosts.map((host) => [host.host.name, host])));
  return {
    ...settings,
    // The groups as Ansible reads them from the output of `--list`. That includes the *carriers*, the groups that this
    // program adds to hand one value to many hosts.
    read: once(() => {
      const all = listAll();
      const listed = all.listed ?? all;
      return readBack(listed, carrierNames(listed));
    }),
    variablesOf: (name) => {
      const host = hosts().get(name);
      return host === undefined
        ? { get: () => undefined }
        : variablesOfHost(view(), host, listPlayNotes);
    },
  };
}
