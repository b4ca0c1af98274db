/**
 * Explains which hosts are in an Ansible group, and why: through a tag, a service or an expression.
 */
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import { serviceGroup, tagGroup } from '../../inventory/model/safe-name.js';
import { indexSecondNames } from '../../inventory/model/tag-groups.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { counted } from '../../base/text/counted.js';
import { namesText } from '../../base/text/fold-ranges.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { formatLocation } from '../../base/source/position.js';
import type { Span } from '../../base/source/source.js';
import { joinEscaped } from '../../base/text/terminal.js';
import type { PlaceJson } from './explain-json.js';
import { locationData } from './explain-text.js';
import { describeAssigner, describeListing, membershipsOf } from './membership.js';

/** Why a host is in a group, and where that is written. */
interface GroupReason {
  readonly text: string;
  readonly span: Span;
}

/** The hosts that are in a group for one reason. */
interface Members extends GroupReason {
  readonly hosts: readonly string[];
}

/** Lists the hosts of a group and its children, grouped by the reason for their membership. The group must exist. */
export function listMembers(
  resolved: ResolvedInventory,
  read: ReadInventory,
  group: string,
): readonly Members[] {
  const names = new Set(read.membersOf(group));
  const { typed, whole } = resolved.merged ?? {};
  const typedMembers = new Set(typed && readBack(typed).membersOf(group));
  const merged = new Map(whole?.hosts.map((host) => [host.host.name, host]));
  const findReason = (host: ResolvedHost): GroupReason => {
    const other = typedMembers.has(host.host.name) ? undefined : merged.get(host.host.name);
    if (whole === undefined || other === undefined) return reasonOf(host, resolved, group);
    // Only the other sources have places here, so a link between typed groups has none.
    const { text, span } = reasonOf(other, whole, group);
    return { text, span: span.source.text === '' ? other.host.definition.name : span };
  };
  const reasons = resolved.hosts
    .filter(({ host }) => names.has(host.name))
    .map((host) => ({ name: host.host.name, ...findReason(host) }));
  return [
    ...groupedBy(reasons, ({ text, span }) => `${text} ${formatLocation(span)}`).values(),
  ].map((sameReason) => ({ ...sameReason[0], hosts: sameReason.map(({ name }) => name) }));
}

interface MembersJson {
  readonly hosts: readonly string[];
  readonly reason: string;
  readonly place: PlaceJson;
}

export function membersData(members: readonly Members[]): readonly MembersJson[] {
  return members.map(({ hosts, text, span }) => ({
    hosts,
    reason: text,
    place: locationData(span),
  }));
}

const maxRows = 8;

export function membersText(
  group: string,
  members: readonly Members[],
  isVerbose: boolean,
): string {
  const count = members.reduce((sum, { hosts }) => sum + hosts.length, 0);
  const rows =
    isVerbose || members.length <= maxRows
      ? members.map((sameReason) => describeRow(sameReason, Infinity))
      : foldRows(members);
  return joinEscaped([`${group}: ${counted(count, 'host')}`, ...rows]);
}

function describeRow({ hosts, text, span }: Members, maxNames: number): string {
  return `  ${namesText(hosts, maxNames)}  ${formatLocation(span)}  ${text}`;
}

/** The hosts with one reason share a row, which has the place of the first. */
function foldRows(members: readonly Members[]): readonly string[] {
  const rows = [...groupedBy(members, ({ text }) => text).values()]
    .slice(0, maxRows)
    .map((alike) => describeRow({ ...alike[0], hosts: alike.flatMap(({ hosts }) => hosts) }, 2));
  return [...rows, '  --verbose lists all hosts, each with its line'];
}

function reasonOf(
  host: ResolvedHost,
  { inventory, ordinaryGroups }: ResolvedInventory,
  groupName: string,
): GroupReason {
  const group = indexSecondNames(inventory).get(groupName) ?? groupName;
  const membership =
    membershipsOf('tags', host, inventory).find(
      ({ name }) => tagGroup(name, inventory.ansible) === group,
    ) ??
    (inventory.ansible.serviceGroups ? membershipsOf('services', host, inventory) : []).find(
      ({ name, state }) => serviceGroup(name, state === 'absent' ? state : 'present') === group,
    );
  if (membership !== undefined) {
    const { name, state, through, assigner, span } = membership;
    if (ordinaryGroups !== undefined) return { text: describeListing(through), span };
    const subject = state === undefined ? `tag ${name}` : `service ${name} (${state})`;
    return { text: `${subject} from ${describeAssigner(through, assigner)}`, span };
  }
  const expression = host
    .constructedGroups()
    .find((constructed) => constructed.group === group)?.by;
  if (expression !== undefined)
    return { text: `ansible.${expression.section}: ${expression.text}`, span: expression.span };
  const span = host.host.definition.name;
  if (group === 'all') return { text: 'every host is in this group', span };
  return { text: group === 'ungrouped' ? 'in no other group' : 'in a child group', span };
}
