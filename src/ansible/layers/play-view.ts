/**
 * What a play sees: the hosts of an inventory, each with its layers in Ansible's order. They are the
 * inventory's own, the `group_vars` and `host_vars` beside it and beside the playbook, and those of
 * the play itself. Only the files of the given hosts are read. If there is nothing to add, the hosts
 * are returned as they are. The diagnostics are warnings about what cannot be read.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { type Outcome, type Diagnostic, diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf } from '../../base/source/source.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import type {
  VarsFile,
  HostFiles,
  ValueSource,
  FileLayer,
} from '../../inventory/resolve/host-files.js';
import type { Layer, RankedGroup } from '../../inventory/resolve/layer.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { PlaySettings } from '../vars-files/play-settings.js';
import {
  type HostPlan,
  openPlayFolders,
  listPlannedFiles,
  type PlayFolders,
} from '../vars-files/precedence.js';
import {
  addLinks,
  type GroupLinks,
  rankGroups,
  rankOfAll,
} from '../../inventory/vars-files/group-ranks.js';
import { listExtraVars } from '../vars-files/extra-vars.js';
import { decryptVarsFile } from '../vars-files/decrypt-vars-file.js';
import { type VarsPath, readVarsFile } from '../../inventory/vars-files/read-vars-file.js';
import { addValues } from './host-values.js';
import { carrierPrefix } from '../output/carriers.js';
import { carrierPriority } from '../output/host-carriers.js';
import type { OpenInventory, OtherLayers } from './open-inventory.js';
import { reduceLayers } from './reduce-layers.js';
import { warnAboutSettings } from './setting-warnings.js';
import { findSpellings } from './spellings.js';
import { hasDefaults } from '../../inventory/model/has-defaults.js';

export interface PlayRequest {
  /** The folder of the playbook. By default, it is guessed. */
  readonly playbookDir?: string | undefined;
  /** The groups that a host has joined through `group_by` or `add_host`. */
  readonly addedGroups?: (host: string) => readonly string[];
  /** The groups that `group_by` has given children. */
  readonly addedLinks?: readonly GroupLinks[];
  /** The layers of a play and its roles. Hosts with the same layers should get the same object. */
  readonly playLayers?: (host: string) => PlayLayers | undefined;
}

/** Lowest first, below and above all that the inventory and its variables folders set. */
export interface PlayLayers {
  readonly below: readonly Layer[];
  readonly above: readonly Layer[];
}

/** What users say about their plays. */
export interface PlayOptions extends PlayRequest {
  readonly playbookDir: string | undefined;
  readonly openKeyring: () => Keyring;
}

/** Encrypted files stay unread. `resolved` has some or all hosts of the inventory. */
export function viewAsPlay(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  request: PlayRequest = {},
): Outcome<ResolvedInventory> {
  return finish(inventory, planPlay(inventory, resolved, request), request);
}

/** Like `viewAsPlay`, but decrypts what it can. The keyring is opened only for an encrypted file. */
export async function viewAsPlayDecrypted(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  options: PlayOptions,
): Promise<Outcome<ResolvedInventory>> {
  const plan = planPlay(inventory, resolved, options);
  for (const [planned, file] of plan.files) {
    if (!file.isEncrypted || inventory.varsFiles.has(planned.path)) continue;
    const decrypted = await decryptVarsFile(inventory.files, file, options.openKeyring());
    inventory.varsFiles.set(planned.path, decrypted);
    plan.files.set(planned, decrypted);
  }
  return finish(inventory, plan, options);
}

interface PlayPlan {
  readonly resolved: ResolvedInventory;
  readonly settings: PlaySettings;
  readonly hosts: ReadonlyMap<string, HostPlan>;
  readonly files: Map<VarsPath, VarsFile>;
  readonly warnings: readonly Diagnostic[];
  /** Those of `-e`. An encrypted file among them is read as one for all hosts is. */
  readonly extraVars: readonly (Layer['vars'] | VarsPath)[];
}

function planPlay(
  inventory: OpenInventory,
  shown: ResolvedInventory,
  { playbookDir, addedGroups, addedLinks = [], playLayers }: PlayRequest,
): PlayPlan {
  const { varsFiles } = inventory;
  const { system } = inventory.files;
  const withoutFiles = shown.hosts.map((host) => host.files?.listed ?? host);
  const resolved = shown.listed === undefined ? shown : { ...shown.listed, hosts: withoutFiles };
  const settings = inventory.readSettings(playbookDir);
  const folders = inventory.files.keep(inventory, `folders ${playbookDir ?? ''}`, () =>
    openPlayFolders(system, settings),
  );
  const extraVars = listExtraVars(inventory.files).map((one) =>
    typeof one === 'string' ? ({ kind: 'group_vars', owner: '', path: one } as const) : one,
  );
  const hasLayers =
    extraVars.length > 0 ||
    folders.all.length > 0 ||
    isReadByAnsible(inventory) ||
    playLayers !== undefined ||
    (inventory.loaded !== undefined && hasDefaults(inventory.loaded.inventory)) ||
    (inventory.listLayersForMembers !== undefined &&
      (settings.mergesMaps || addedGroups !== undefined || addedLinks.length > 0));
  const names = withoutFiles.map(({ host }) => host.name);
  const hosts = hasLayers
    ? folders.planHosts(
        names,
        rankGroups(addLinks(inventory.listGroups(), addedLinks), addedGroups),
      )
    : new Map<string, HostPlan>();
  const files = new Map<VarsPath, VarsFile>();
  for (const planned of [...listPlannedFiles(hosts), ...extraVars.filter((one) => 'path' in one)]) {
    const file = varsFiles.get(planned.path) ?? readVarsFile(inventory.files, planned);
    if (file.unread === undefined) varsFiles.set(planned.path, file);
    files.set(planned, file);
  }
  const warnings = [
    ...warnAboutSettings(inventory, settings, folders.all.length > 0),
    ...reportUnlisted(system, folders),
  ];
  return { resolved, settings, hosts, files, warnings, extraVars };
}

function isReadByAnsible({ format, merged }: OpenInventory): boolean {
  return format === 'ansible' || merged !== undefined;
}

function reportUnlisted(system: System, { all }: PlayFolders): readonly Diagnostic[] {
  return all
    .flatMap(({ unlisted }) => unlisted)
    .map((path) => {
      const name = displayName(system, path);
      const message = `\`${name}\` cannot be listed, and its files may override values`;
      return diagnostic('ansible/unread-vars-file', startOf({ path, name, text: '' }), message);
    });
}

function finish(
  inventory: OpenInventory,
  plan: PlayPlan,
  { playLayers }: PlayRequest,
): Outcome<ResolvedInventory> {
  const { resolved, hosts, files, settings } = plan;
  const unread = [...files.values()].flatMap((file) => file.unread ?? []);
  const refusal =
    hosts.size > 0 && settings.refusal
      ? [{ ...settings.refusal, severity: 'warning' as const }]
      : [];
  const diagnostics = [...refusal, ...inventory.warnings, ...plan.warnings, ...unread];
  if (hosts.size === 0) return { value: resolved, diagnostics };
  const arrange = createArranger(inventory, settings, files);
  const groupsOf = inventory.listLayersForMembers && rankGroups(inventory.listGroups());
  const { respell, nameInAnsible } = findSpellings(resolved.inventory);
  const isTyped = inventory.format === 'typed';
  // Any host of an ordinary inventory may set any variable itself, so they share one list of names.
  const allNames = new Map(isTyped ? [] : resolved.names.map((name) => [name, name]));
  const named = new Set<Layer['vars']>();
  const describe = (host: string, planned: HostPlan, play?: PlayLayers): HostFiles | undefined => {
    const sources = [
      'unset' as const,
      ...(play?.below ?? []),
      ...arrange(planned, groupsOf?.(host), inventory.merged?.listHostLayers(host)),
      ...(play?.above ?? []),
    ].map((source) => (typeof source === 'string' ? source : respell(source)));
    const layers = sources.filter((source) => typeof source !== 'string');
    if (layers.length === 0 && !isReadByAnsible(inventory)) return undefined;
    const names = isTyped ? new Map<string, string>() : allNames;
    for (const { vars } of layers) {
      if (named.has(vars)) continue;
      if (!isTyped) named.add(vars);
      for (const { key } of vars.entries) names.set(key, nameInAnsible(key));
    }
    const carried = new Set(inventory.findCarried(host).keys());
    return { sources, mergesMaps: settings.mergesMaps, names, carried };
  };
  const withoutPlay = toExtraLayers(plan);
  const described = new Map<string, HostFiles | undefined>();
  const numbers = new Map<unknown, number>();
  const number = (item: unknown): number => memo(numbers, item, () => numbers.size);
  const value = addValues(inventory, resolved, (host) => {
    const [planned, play] = [hosts.get(host), playLayers?.(host) ?? withoutPlay];
    const carriers = new Set(inventory.findCarried(host).values());
    const others = inventory.merged?.listHostLayers(host);
    const key = [...[planned, play, others, groupsOf?.(host)].map(number), ...carriers].join();
    return planned && memo(described, key, () => describe(host, planned, play));
  });
  return { value, diagnostics };
}

/** The layers of a play have these already. */
function toExtraLayers({ extraVars, files, settings }: PlayPlan): PlayLayers | undefined {
  const above = extraVars.flatMap((one): Layer | [] => {
    const { vars, unread } =
      ('path' in one ? files.get(one) : { vars: one, unread: undefined }) ?? {};
    const combines = settings.mergesMaps ? 'merge' : 'replace';
    const isUnread = unread !== undefined;
    return vars
      ? { kind: 'extra_vars', name: undefined, order: undefined, combines, vars, isUnread }
      : [];
  });
  return above.length === 0 ? undefined : { below: [], above };
}

const indexByName = oncePerObject(
  (groups: readonly RankedGroup[]) =>
    new Map([rankOfAll, ...groups].map((group) => [group.name, group])),
);

/** Replaces a plan by its layers, and keeps the stages that depend on the host. `listed` are its groups before any play. */
type Arranger = (
  plan: HostPlan,
  listed: readonly RankedGroup[] | undefined,
  others: OtherLayers | undefined,
) => readonly ValueSource[];

function createArranger(
  inventory: OpenInventory,
  settings: PlaySettings,
  files: ReadonlyMap<VarsPath, VarsFile>,
): Arranger {
  const { mergesMaps } = settings;
  const fileLayers = new Map<VarsPath, FileLayer | undefined>();
  const toLayer = (planned: VarsPath, groups: readonly RankedGroup[]): FileLayer | undefined => {
    const file = files.get(planned);
    const name = planned.kind === 'group_vars' ? planned.owner : undefined;
    const group = name === undefined ? undefined : indexByName(groups).get(name);
    return (
      file && {
        ...file,
        name,
        order: undefined,
        combines: mergesMaps ? 'merge' : 'replace',
        isUnread: file.unread !== undefined,
        ...((isReadByAnsible(inventory) || group !== undefined) && {
          rank: planned.isOfLaterPlugin === true ? { group, isOfLaterPlugin: true } : { group },
        }),
      }
    );
  };
  const reduce = (layers: readonly Layer[]): readonly Layer[] =>
    mergesMaps && layers.length > 1 ? reduceLayers(layers) : layers;
  const listInline = (
    groups: readonly RankedGroup[],
    listed?: readonly RankedGroup[],
  ): readonly Layer[] =>
    reduce(
      groups.flatMap((group) =>
        listed !== undefined && indexByName(listed).has(group.name)
          ? (inventory.listLayersForMembers?.(group, settings) ?? [])
          : inventory.listGroupLayers(group, settings),
      ),
    );
  const listMerged = (groups: readonly RankedGroup[]): readonly ValueSource[] => {
    // Carrier groups are children of `all` with a high priority, which other sources can outrank.
    const isAbove = ({ name, depth, priority }: RankedGroup): boolean =>
      depth > 1 ||
      (priority === carrierPriority ? name > carrierPrefix : priority > carrierPriority);
    const listEach = (part: readonly RankedGroup[]): readonly Layer[] =>
      part.flatMap((group) => listInline([group])).filter(isDistinct);
    const below = groups.filter((group) => !isAbove(group));
    return [...listEach(below), 'groups', ...listEach(groups.filter(isAbove))];
  };
  return ({ groups, stages }, listed, others) => [
    ...stages.flatMap((stage): readonly ValueSource[] => {
      if (stage === 'all') return listInline([rankOfAll], listed);
      if (stage === 'groups')
        return inventory.merged ? listMerged(groups) : [...listInline(groups, listed), 'groups'];
      if (stage === 'host') return [...(others?.below ?? []), 'host', ...(others?.above ?? [])];
      const listFolder = (folder: readonly VarsPath[]): readonly Layer[] =>
        reduce(folder.flatMap((file) => memo(fileLayers, file, () => toLayer(file, groups)) ?? []));
      return reduce(stage.flatMap(listFolder));
    }),
    ...(others?.last ?? []),
    'last',
  ];
}

/** Both names of a tag have the same `defaults`, which count once. */
function isDistinct({ isDefaults, vars }: Layer, index: number, all: readonly Layer[]): boolean {
  return !isDefaults || all.findLastIndex((other) => other.vars === vars) === index;
}
