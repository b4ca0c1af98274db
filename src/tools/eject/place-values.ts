/**
 * Decides where each value stands in the ordinary inventory, so that every host keeps its values.
 * Ansible takes a variable whole from the host, or else from the highest of its groups, and cannot
 * unset it. For each variable, there are three steps:
 *
 * 1. A group gives it up if one of its hosts must not have it. A jump stays, and such a host gets
 *    arguments without it.
 * 2. Each remaining group gets the value of the hosts for which it wins. It keeps what its tag says
 *    if any of them has that, and otherwise takes the most frequent value.
 * 3. A host gets a value of its own if it has set one, if its groups give it another, or if a rival
 *    file or a default would beat them.
 *
 * The values in copied files of `group_vars` and `host_vars` take part, but never move.
 */
import { pushAll } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { isSameInOrder } from '../../inventory/resolve/key-order.js';
import { overlayAlone, settle } from '../../inventory/resolve/overlay.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { Owner } from '../../ansible/ask/outline/outline.js';
import type { CopiedFile, CopiedFiles } from './copied-files.js';
import type { FindRival } from './rival-files.js';
import {
  noJump,
  type GroupSetting,
  type HostValue,
  type TypedHost,
  type TypedValues,
} from './typed-values.js';
import { valueKey } from './values.js';

export interface PlacementInput {
  readonly typed: TypedValues;
  /** The groups of a host with `all`, lowest first, as Ansible ranks them in the result. */
  readonly groupsOf: (host: string) => readonly string[];
  readonly copied: CopiedFiles;
  readonly findRival: FindRival;
  /** Set if the values stand inline, where they compete with these `defaults`. */
  readonly inline?: TypedValues['defaults'];
  /** Whether `group_vars` override the inventory's value today, as they can with `variables: groups`. */
  readonly yieldsToFiles: (host: string, variable: string) => boolean;
  /** True with `hash_behaviour = merge`. */
  readonly mergesMaps: boolean;
}

export interface GroupValue {
  readonly value: Node;
  readonly setting: GroupSetting;
  /** The groups whose values it combines. Empty if it is what its own tag says, or if it has no hosts. */
  readonly mergedFrom: readonly string[];
  /** Where the values stand that override it on some of its hosts. */
  readonly overriders: ReadonlySet<Owner | CopiedFile>;
}

export interface Placement {
  readonly groups: ReadonlyMap<string, ReadonlyMap<string, GroupValue>>;
  readonly hosts: ReadonlyMap<string, ReadonlyMap<string, HostValue>>;
  /** The settings that cannot stay on their group. */
  readonly moved: readonly { readonly group: string; readonly variable: string }[];
}

/** A host that has a variable, or whose group sets it. */
interface Receiver {
  readonly name: string;
  readonly groups: readonly string[];
  /** True if a file would beat the value of any of its groups. */
  readonly hasRival: boolean;
  /** Undefined if the typed inventory does not decide its value. */
  wanted: HostValue | undefined;
}

/** The state of the three steps for one variable. */
interface Contest {
  readonly input: PlacementInput;
  readonly variable: string;
  /** The groups that may still get a value. */
  readonly settings: Map<string, GroupSetting>;
  readonly receivers: readonly Receiver[];
}

export function placeValues(input: PlacementInput): Placement {
  const groups = new Map<string, Map<string, GroupValue>>();
  const hosts = new Map<string, Map<string, HostValue>>();
  const moved: Placement['moved'][number][] = [];
  for (const contest of listContests(input)) {
    const { variable, settings } = contest;
    const setters = [...settings].filter(
      ([group, { written }]) => written !== undefined && !isSecondName(input, group),
    );
    const { ofGroups, ofHosts } = placeVariable(contest);
    for (const [group, value] of ofGroups)
      memo(groups, group, () => new Map()).set(variable, value);
    for (const [host, value] of ofHosts) memo(hosts, host, () => new Map()).set(variable, value);
    const lost = setters.filter(([group, { jump }]) => !ofGroups.has(group) && jump !== 'drops');
    pushAll(
      moved,
      lost.map(([group]) => ({ group, variable })),
    );
  }
  return { groups, hosts, moved };
}

/** Notes and comments name a tag once. */
function isSecondName({ typed }: PlacementInput, group: string): boolean {
  return typed.groups.get(group)?.sameAs !== undefined;
}

/** Maps each variable to the groups that set it. In a group that only a play fills, a copied file wins as it does today. */
function listSettings({
  typed,
  groupsOf,
  copied,
}: PlacementInput): ReadonlyMap<string, Map<string, GroupSetting>> {
  const filled = new Set(typed.hosts.flatMap(({ host }) => groupsOf(host.name)));
  const settings = new Map<string, Map<string, GroupSetting>>();
  for (const [group, typedGroup] of typed.groups)
    for (const [variable, setting] of typedGroup.settings)
      if (filled.has(group) || copied.find('group', group, variable) === undefined)
        memo(settings, variable, () => new Map()).set(group, setting);
  return settings;
}

function* listContests(input: PlacementInput): Iterable<Contest> {
  const { typed, groupsOf, copied, mergesMaps } = input;
  const settings = listSettings(input);
  const hostsByVariable = new Map<string, TypedHost[]>(
    [...settings.keys()].map((key) => [key, []]),
  );
  for (const typedHost of typed.hosts) {
    const names = new Set(typedHost.values.keys());
    for (const group of groupsOf(typedHost.host.name))
      for (const variable of typed.groups.get(group)?.settings.keys() ?? []) names.add(variable);
    for (const variable of names) memo(hostsByVariable, variable, () => []).push(typedHost);
  }
  for (const [variable, hosts] of hostsByVariable) {
    const receivers = hosts.map(({ host: { name }, values }): Receiver => {
      const groups = groupsOf(name);
      const value = values.get(variable);
      const isOverridden =
        !(mergesMaps && value?.value.kind === 'map') &&
        (copied.find('host', name, variable) !== undefined ||
          (input.yieldsToFiles(name, variable) &&
            groups.some((group) => copied.find('group', group, variable))));
      const hasRival = input.findRival(name, variable) !== undefined;
      return { name, groups, hasRival, wanted: isOverridden ? undefined : value };
    });
    yield {
      input,
      variable,
      settings: settings.get(variable) ?? new Map<string, GroupSetting>(),
      receivers,
    };
  }
}

interface VariablePlacement {
  readonly ofGroups: ReadonlyMap<string, GroupValue>;
  readonly ofHosts: ReadonlyMap<string, HostValue>;
}

function placeVariable(contest: Contest): VariablePlacement {
  const { input, settings, receivers } = contest;
  if (![...settings.values()].some(({ jump }) => jump === 'sets'))
    for (const [group, { jump }] of settings) if (jump === 'drops') settings.delete(group);
  // A value would replace the default of its group, into which Ansible must merge it.
  for (const [group, defaults] of input.inline ?? [])
    if (input.mergesMaps && defaults.get(contest.variable)?.value.kind === 'map')
      settings.delete(group);
  for (const receiver of receivers) if (receiver.wanted === undefined) spare(contest, receiver);
  let chosen = chooseGroupValues(contest);
  while (input.mergesMaps && dropUnwantedKeys(contest, chosen)) chosen = chooseGroupValues(contest);
  if ([...settings.values()].every(({ written, jump }) => (written ?? jump) === undefined))
    chosen = passOnDisputed(contest, chosen);
  const ofHosts = listHostValues(contest, chosen);
  const overriders = findOverriders(contest, chosen, ofHosts);
  const ofGroups = new Map(
    [...chosen].map(([group, value]) => [
      group,
      { ...value, overriders: overriders.get(group) ?? new Set<Owner>() },
    ]),
  );
  return { ofGroups, ofHosts };
}

/** Step 1: keeps the values of the typed inventory from a host that lacks the variable, or has it from a file. */
function spare(
  { input: { copied, typed }, variable, settings }: Contest,
  receiver: Receiver,
): void {
  if (copied.find('host', receiver.name, variable) !== undefined) return;
  const { groups, hasRival } = receiver;
  const fileRank = groups.findLastIndex((group) => copied.find('group', group, variable));
  for (const group of groups.slice(Math.max(fileRank, 0))) {
    const setting = settings.get(group);
    const span: Span | undefined = setting?.written?.span ?? setting?.value;
    if (setting?.jump === undefined || span === undefined || fileRank >= 0 || hasRival)
      settings.delete(group);
    else
      receiver.wanted = {
        value: noJump(span, typed.directArguments),
        origin: 'inherited',
        isNoJump: true,
      };
  }
}

type ChosenValues = ReadonlyMap<string, Omit<GroupValue, 'overriders'>>;

/** Step 2. */
function chooseGroupValues(contest: Contest): ChosenValues {
  const { settings, receivers } = contest;
  const voters = new Map<string | undefined, Receiver[]>();
  for (const receiver of receivers)
    memo(voters, findWinner(contest, settings, receiver), () => []).push(receiver);
  const chosen = new Map<string, Omit<GroupValue, 'overriders'>>();
  for (const [group, setting] of settings) {
    const vote =
      setting.jump === 'drops' ? undefined : countVotes(setting, voters.get(group) ?? []);
    const value = vote?.value ?? setting.value;
    if (value === undefined) continue;
    const { written } = setting;
    const isAsWritten = !written?.value || isSameInOrder(value, settle(written.value));
    const mergedFrom = isAsWritten
      ? []
      : vote?.groups.filter((name) => settings.has(name) && !isSecondName(contest.input, name));
    chosen.set(group, { value, setting, mergedFrom: mergedFrom ?? [] });
  }
  return chosen;
}

/** The highest of a host's groups that sets the variable, also in a copied file. */
function findWinner(
  { input: { copied }, variable }: Contest,
  holders: ReadonlyMap<string, unknown>,
  { groups }: Receiver,
): string | undefined {
  return groups.findLast((group) => holders.has(group) || copied.find('group', group, variable));
}

/** A value that some host has, with the groups of that host. */
interface Vote {
  readonly value: Node;
  readonly groups: readonly string[];
}

/** If all hosts set the variable themselves, the values that they override count instead. */
function countVotes(setting: GroupSetting, voters: readonly Receiver[]): Vote | undefined {
  const collect = (choose: (wanted: HostValue) => Node | undefined): Vote[] =>
    voters.flatMap(({ wanted, groups }) => {
      const value = wanted && choose(wanted);
      return value ? [{ value, groups }] : [];
    });
  const inheriting = collect(({ value, origin, isNoJump }) =>
    origin === 'inherited' && isNoJump !== true ? value : undefined,
  );
  const votes = inheriting.length > 0 ? inheriting : collect(({ inherited }) => inherited);
  const counts = new Map<string, number>();
  let best: Vote | undefined;
  let bestCount = 0;
  for (const vote of votes) {
    const key = valueKey(vote.value);
    if (setting.value !== undefined && key === valueKey(setting.value)) return vote;
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    if (count <= bestCount) continue;
    best = vote;
    bestCount = count;
  }
  return best;
}

/** What Ansible makes of the values of a host's groups, if it merges maps. */
function mergeGroups(chosen: ChosenValues, { groups }: Receiver): Node | undefined {
  const values = groups.flatMap((group) => chosen.get(group)?.value ?? []);
  return values.length === 0 ? undefined : settle(values.reduce(overlayAlone));
}

/**
 * If Ansible merges maps, a host cannot remove the key of a group, as `!replace` did. Its groups then
 * give up the variable. Returns whether any did.
 */
function dropUnwantedKeys({ settings, receivers }: Contest, chosen: ChosenValues): boolean {
  const before = settings.size;
  for (const receiver of receivers) {
    const wanted = receiver.wanted?.value;
    const merged = wanted?.kind === 'map' ? mergeGroups(chosen, receiver) : undefined;
    const result = wanted && merged && settle(overlayAlone(merged, wanted));
    if (wanted !== undefined && result !== undefined && !identical(result, wanted))
      for (const group of receiver.groups) settings.delete(group);
  }
  return settings.size < before;
}

/**
 * Our own variables, such as `inventory_tags`, belong to no particular group. So a group whose hosts
 * disagree leaves them to their other groups, as long as fewer hosts then need a value of their own.
 */
function passOnDisputed(contest: Contest, chosen: ChosenValues): ChosenValues {
  const ofHosts = listHostValues(contest, chosen);
  const settings = new Map(contest.settings);
  for (const receiver of contest.receivers)
    if (ofHosts.has(receiver.name)) settings.delete(findWinner(contest, chosen, receiver) ?? '');
  const next = { ...contest, settings };
  const nextChosen = chooseGroupValues(next);
  return listHostValues(next, nextChosen).size < ofHosts.size
    ? passOnDisputed(next, nextChosen)
    : chosen;
}

/** Step 3. */
function listHostValues(contest: Contest, chosen: ChosenValues): ReadonlyMap<string, HostValue> {
  const values = new Map<string, HostValue>();
  for (const receiver of contest.receivers)
    if (receiver.wanted !== undefined && needsOwnValue(contest, chosen, receiver))
      values.set(receiver.name, receiver.wanted);
  return values;
}

/** A field of a transport is not repeated if a group gives the same. */
function needsOwnValue(contest: Contest, chosen: ChosenValues, receiver: Receiver): boolean {
  const { wanted } = receiver;
  if (wanted?.origin === 'vars') return true;
  if (receiver.hasRival) return !contest.input.yieldsToFiles(receiver.name, contest.variable);
  const winner = findWinner(contest, chosen, receiver);
  if (winner === undefined) return wanted?.isNoJump !== true;
  const higher = receiver.groups.slice(receiver.groups.indexOf(winner) + 1);
  if (higher.some((group) => contest.input.inline?.get(group)?.has(contest.variable))) return true;
  const { value } = chosen.get(winner) ?? {};
  const inherited = value && contest.input.mergesMaps ? mergeGroups(chosen, receiver) : value;
  return !isSameInOrder(inherited, wanted?.value);
}

/** Maps each group to the places whose value some of its hosts get instead of the group's. */
function findOverriders(
  contest: Contest,
  chosen: ChosenValues,
  ofHosts: ReadonlyMap<string, HostValue>,
): ReadonlyMap<string, ReadonlySet<Owner | CopiedFile>> {
  const { input, variable, receivers } = contest;
  const groupOwners = new Map<string, Owner>();
  const locateWinner = (receiver: Receiver): Owner | CopiedFile | undefined => {
    const { name } = receiver;
    const hostFile = input.copied.find('host', name, variable);
    if (hostFile !== undefined || ofHosts.has(name)) return hostFile ?? { kind: 'host', name };
    const group = findWinner(contest, chosen, receiver) ?? '';
    return chosen.has(group)
      ? memo(groupOwners, group, (): Owner => ({ kind: 'group', name: group }))
      : input.copied.find('group', group, variable);
  };
  const overriders = new Map<string, Set<Owner | CopiedFile>>();
  for (const receiver of receivers) {
    const winner = locateWinner(receiver);
    for (const group of receiver.groups)
      if (winner !== undefined && chosen.has(group) && winner !== groupOwners.get(group))
        memo(overriders, group, () => new Set()).add(winner);
  }
  return overriders;
}
