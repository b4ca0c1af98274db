/**
 * Finds the values of files and of `defaults` that the inventory's `vars` defeat by accident: the value of a narrower group, the
 * keys of a map, and a value that a marker was meant for. Only the value that would otherwise win counts.
 */
import { memo, once } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import { markerOf, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { Tag } from '../model/inventory.js';
import { tagGroup, variableName } from '../model/safe-name.js';
import { indexTagsByGroup } from '../model/tag-groups.js';
import type { HostWarning, Warn } from '../resolve/host-warnings.js';
import { overlayAlone } from '../resolve/overlay.js';
import { ownValues } from '../resolve/received-values.js';
import type { ResolvedHost } from '../resolve/resolved-host.js';
import { identical } from '../resolve/unify.js';
import type { ValueBeside } from '../resolve/values-beside.js';
import { findBareMarkers, findDroppedKeys, holdsMarker } from './compare-layers.js';
import type { HostView, HostViews, Stack } from './view-hosts.js';

/** A line of `vars`. */
interface Setter {
  readonly owner: Tag | 'inventory' | 'host';
  readonly entry: Entry;
}

/** One variable of one host. The setters are lowest first. */
interface Contest {
  readonly name: string;
  readonly setters: readonly Setter[];
  readonly host: ResolvedHost;
  readonly view: HostView;
}

/** What the search adds to. */
interface Losses {
  readonly warn: Warn;
  /** The markers that concern a value outside the inventory, and so are not idle. */
  readonly markers: Set<Node>;
  /** The values on the reported lines. Any of them may be a secret. */
  readonly hidden: Set<Node>;
}

type Finding = Omit<HostWarning, 'isLikelyMistake'>;

/** Returns a function that checks one host. */
export function lossChecker(
  views: HostViews,
  losses: Losses,
): (host: ResolvedHost, view: HostView) => void {
  const { inventory } = views;
  const parentGroups = once(() => new Set([...views.parents.values()].flat()));
  const mayDefeat = ({ owner, entry: { value } }: Setter): boolean =>
    value.kind === 'map' ||
    typeof owner === 'string' ||
    parentGroups().has(tagGroup(owner.name, inventory.ansible));
  const hasMarker = ({ entry }: Setter): boolean => holdsMarker(entry.value);
  const contested = new Map<Stack, ReadonlyMap<string, readonly Setter[]>>();
  return (host, view) => {
    const { vars } = host.host.definition;
    const own = indexSetters(views, [['host', vars]]);
    const listShared = once(() =>
      indexSetters(views, [
        ...inventory.vars.map((map) => ['inventory', map] as const),
        ...host.tags.map((tag) => [tag, tag.vars] as const),
      ]),
    );
    const shared = memo(contested, view.below, () => {
      const isContested = ([name, setters]: [string, Setter[]]): boolean =>
        setters.some(hasMarker) || (setters.some(mayDefeat) && view.below.find(name) !== undefined);
      return new Map([...listShared()].filter(isContested));
    });
    const marked = [...own].flatMap(([name, setters]) => (setters.some(hasMarker) ? name : []));
    for (const name of new Set([...shared.keys(), ...marked])) {
      const lower = shared.get(name) ?? listShared().get(name) ?? [];
      const contest = { name, setters: [...lower, ...(own.get(name) ?? [])], host, view };
      for (const finding of judge(contest, views, losses))
        losses.warn(host.host, { ...finding, isLikelyMistake: true });
    }
  };
}

function indexSetters(
  { inventory }: HostViews,
  layers: readonly (readonly [Setter['owner'], MapNode | undefined])[],
): Map<string, Setter[]> {
  const setters = new Map<string, Setter[]>();
  for (const [owner, vars] of layers)
    for (const entry of vars?.entries ?? [])
      memo(setters, variableName(entry.key, inventory.ansible), () => []).push({ owner, entry });
  return setters;
}

function judge(contest: Contest, views: HostViews, losses: Losses): readonly Finding[] {
  const { name, setters, host, view } = contest;
  const bare = findMisplacedMarkers(contest, losses);
  const outside = view.below.find(name);
  // With `variables: groups`, the files win over shared values.
  const isBeaten = outside?.file !== undefined && views.inventory.ansible.variables === 'groups';
  if (bare.length > 0 || outside === undefined || isBeaten) return bare;
  const dropped = findReplacedMap(contest, outside, losses.markers);
  const finding =
    findNarrowerFile(contest, outside, views) ??
    (dropped && !views.files.mergesMaps() ? dropped : undefined);
  if (finding === undefined || ownValues(host).has(name) || view.above.find(name)) return [];
  for (const { entry } of [outside, ...setters]) losses.hidden.add(entry.value);
  return [finding];
}

function findMisplacedMarkers({ name, setters, view }: Contest, losses: Losses): Finding[] {
  const layers = setters.map(({ entry }) => entry.value);
  const outside = layers.some(holdsMarker)
    ? (view.below.find(name) ?? view.above.find(name))
    : undefined;
  if (outside === undefined) return [];
  return findBareMarkers(layers, outside.value).map(({ marker, keys }) => {
    losses.markers.add(marker);
    losses.hidden.add(outside.entry.value);
    const path = [name, ...keys].join('.');
    return {
      code: 'resolve/marker-no-effect',
      span: marker,
      message: (hosts) =>
        `\`${markerOf(marker) ?? ''}\` cannot change the \`${path}\` in ${describePlace(outside)}, and finds no other on ${hosts}`,
      related: [note(outside.entry, 'markers act only on `vars`, and not on this value')],
      help: `run \`import --variable ${name}\`, which moves that value to \`vars\``,
    };
  });
}

/** A host's own map replaces that of a group in any inventory, so only the map of the inventory or of a tag is a mistake. */
function findReplacedMap(
  { name, setters }: Contest,
  outside: ValueBeside,
  accepting: Set<Node>,
): Finding | undefined {
  const layers = setters.map(({ entry }) => entry.value);
  const dropped = findDroppedKeys(layers, outside.value, accepting);
  const top = setters.at(-1);
  if (top === undefined || dropped.length === 0 || setters[0]?.owner === 'host') return undefined;
  const keys = isSensitive(outside.value)
    ? 'keys'
    : someNames(dropped.map((path) => path.join('.')));
  return {
    code: 'import/replaced-map',
    span: top.entry,
    message: (hosts) =>
      `the map \`${name}\` replaces the one in ${describePlace(outside)} whole, which drops ${keys} on ${hosts}`,
    related: [note(outside.entry, 'the replaced map')],
    help: 'delete the replaced map, after adding the keys that you need to this one; or mark this one with `!replace`',
  };
}

function findNarrowerFile(
  { name, setters, view }: Contest,
  { file, entry, value }: ValueBeside,
  { inventory, parents, files }: HostViews,
): Finding | undefined {
  const top = setters.at(-1);
  if (top === undefined || top.owner === 'host' || file === undefined || file.owner === 'all')
    return undefined;
  const wider = reachableFrom(parents.get(file.owner) ?? [], (group) => parents.get(group));
  const isWider = ({ owner }: Setter): boolean =>
    typeof owner === 'string' || wider.has(tagGroup(owner.name, inventory.ansible));
  const tag = indexTagsByGroup(inventory).get(file.owner);
  const isDecisive = ({ owner }: Setter): boolean =>
    owner === tag || orderOf(owner) === orderOf(top.owner);
  if (!setters.filter(isDecisive).every(isWider)) return undefined;
  const own = view.findOwn(name);
  if (own === undefined || identical(own, value)) return undefined;
  if (files.mergesMaps() && identical(overlayAlone(own, value), overlayAlone(value, own)))
    return undefined;
  const winner = top.owner === 'inventory' ? 'the inventory' : `tag \`${top.owner.name}\``;
  const otherwise = tag ? `set it in the \`vars\` of tag \`${tag.name}\`` : 'remove it here';
  return {
    code: 'import/unused-value',
    span: entry,
    message: (hosts) =>
      `\`${name}\` of the narrower group \`${file.owner}\` loses to the \`vars\` of ${winner} on ${hosts}`,
    related: [note(top.entry, 'this value wins, because `vars` override `group_vars`')],
    help: `if this file should win, move the other value from \`vars\` to \`defaults\`; if not, ${otherwise}`,
  };
}

function orderOf(owner: Setter['owner']): number | string {
  return typeof owner === 'string' ? owner : owner.order;
}

function describePlace({ file }: ValueBeside): string {
  return `\`${file?.vars.source.name ?? 'defaults'}\``;
}

function note(span: Span, message: string): Finding['related'][number] {
  return { span: spanOf(span), message };
}
