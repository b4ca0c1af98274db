/** Names the rule by which Ansible prefers one variables file, or one layer of an ordinary inventory, to another. */
import { formatLocation } from '../../base/source/position.js';
import type { Layer, RankedGroup } from '../../inventory/resolve/layer.js';
import { decidingIn, type Contribution, type Leaf } from './fold.js';

interface AnsibleRule {
  readonly rule:
    | 'depth'
    | 'priority'
    | 'alphabet'
    | 'file'
    | 'host'
    | 'folder'
    | 'later'
    | 'precedence'
    | 'unknown';
  /** Why the loser lost. */
  readonly text: string;
}

/** Undefined if a typed inventory sets the winner, because the orders of the layers then say why. */
export function explainLoss(
  leaf: Leaf,
  { layer, node }: Contribution,
): { readonly rule: AnsibleRule['rule']; readonly why: string } | undefined {
  const winner = decidingIn(leaf).at(-1)?.layer;
  if (winner?.rank === undefined || layer.kind === 'role_defaults') return undefined;
  if (winner.isDefaults && layer.rank === undefined)
    return { rule: 'later', why: '`!unset` does not remove a default' };
  // The layers of a typed inventory have no rank, and lose to inline values of other sources by their order.
  const isMerged = layer.rank === undefined && (winner.kind === 'host' || winner.kind === 'group');
  const { rule, text } = isMerged ? bySource : findAnsibleRule(winner, layer);
  const isWhole = winner.combines === 'replace' && (node.kind === 'map' || leaf.keys.length > 1);
  return { rule, why: isWhole ? `${text}, and the map is replaced whole` : text };
}

export function findAnsibleRule(winner: Layer, loser: Layer): AnsibleRule {
  const [high, low] = [winner.rank?.group, loser.rank?.group];
  if (winner.kind === 'unattributed') return { rule: 'unknown', text: 'the reason is not known' };
  if (high === undefined && low !== undefined)
    return { rule: 'host', text: "a host's value wins over a group's" };
  if (winner.kind !== loser.kind) return compareKinds(winner, loser);
  const isOfAll = low?.name === 'all' && high?.name !== 'all';
  if (!isOfAll && winner.kind.endsWith('_vars') && findFolder(winner) !== findFolder(loser))
    return { rule: 'folder', text: `a later ${winner.kind} folder wins` };
  if (!isOfAll && winsByPlugin(winner, loser))
    return { rule: 'later', text: 'the vars plugin that is enabled later wins' };
  if (high === undefined || low === undefined || high.name === low.name)
    return compareWithinOwner(winner, loser);
  return compareGroups(high, low);
}

function compareKinds(winner: Layer, { isDefaults }: Layer): AnsibleRule {
  const text = `a variables file wins over ${isDefaults ? 'defaults' : 'an inline value'}`;
  return winner.kind === 'group' ? bySetting : { rule: 'file', text };
}

function compareWithinOwner(winner: Layer, loser: Layer): AnsibleRule {
  const isAmended = winner.isDefaults && loser.isDefaults;
  return {
    rule: 'later',
    text: isAmended ? 'an amendment of the tag overrides it' : 'it is set again later',
  };
}

function winsByPlugin(winner: Layer, loser: Layer): boolean {
  return winner.rank?.isOfLaterPlugin === true && loser.rank?.isOfLaterPlugin !== true;
}

function compareGroups(high: RankedGroup, low: RankedGroup): AnsibleRule {
  if (high.depth < low.depth) return bySetting;
  if (high.depth > low.depth)
    return { rule: 'depth', text: `${high.name} is deeper (${high.depth} > ${low.depth})` };
  if (high.priority > low.priority) {
    const span = high.prioritySpan ?? low.prioritySpan;
    const place = span === undefined ? '' : `, ${formatLocation(span)}`;
    const text = `${high.name} has a higher priority (${high.priority} > ${low.priority}${place})`;
    return { rule: 'priority', text };
  }
  return { rule: 'alphabet', text: `${high.name} comes after ${low.name} in the alphabet` };
}

const bySource: AnsibleRule = {
  rule: 'later',
  text: 'another source of the inventory sets it later',
};
const bySetting: AnsibleRule = { rule: 'precedence', text: "by Ansible's precedence setting" };

function findFolder({ kind, vars: { source } }: Layer): string {
  return source.path.slice(0, source.path.lastIndexOf(`/${kind}/`));
}
