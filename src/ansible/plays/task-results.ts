/** The variables that one turn of `include_vars`, `set_fact` or `add_host` sets, as sources of layers. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { mapsOf, textOf } from '../playbooks/fields.js';
import { noteUnlocated, type Found } from '../playbooks/locate-files.js';
import { mayBe } from '../playbooks/name-pattern.js';
import { keyOfValue, mapAt, undecidedAt } from '../playbooks/resolve-name.js';
import type { VarsSource } from '../playbooks/role-order.js';
import { listAssigned, nameOfFile } from '../playbooks/tasks.js';
import { findInFolder, findNamed } from './find-named.js';
import type { Turn } from './rounds.js';

/** The condition of what a task only may set. Its kind says the rest. */
export const ifItRuns = '';

function findLoaded({ run, step, scope, gap }: Turn): Found {
  if (gap !== undefined) return { paths: [], isKnown: false, gap };
  const folder = textOf(nodeAt(step.task.args, 'dir'));
  return folder === undefined
    ? findNamed(run, step, scope, nameOfFile(step.task))
    : findInFolder(run, step, scope, folder);
}

export function readLoaded(turn: Turn): readonly VarsSource[] {
  const { run, step, scope } = turn;
  const { node, args } = step.task;
  const kind = 'include_vars';
  const { paths, isKnown, gap } = findLoaded(turn);
  const isCertain = turn.isCertain && isKnown && nodeAt(args, 'hash_behaviour') === undefined;
  const written = textOf(nodeAt(args, 'name'));
  if (written === undefined)
    return [
      ...paths.map((from): VarsSource => ({
        kind,
        from,
        condition: isCertain ? undefined : ifItRuns,
        batch: turn,
      })),
      ...(gap ? [{ kind, from: node, condition: ifItRuns, gap } as const] : []),
    ];
  const holder = run.resolver.resolve(scope, written, node);
  if (holder.reach !== 'known') {
    const open = noteUnlocated(
      run.project,
      { paths: [] },
      { ...holder, written, reach: 'open' },
      node,
    );
    return [{ kind, from: node, condition: ifItRuns, gap: open }];
  }
  const parsed =
    isCertain && gap === undefined ? paths.map((path) => run.project.files.parseIf(path)) : [];
  const isRead = parsed.length > 0 && parsed.every((file) => file.gap === undefined);
  const from = keepMap(node, [holder.text, isRead, ...paths].join('\n'), () => {
    const value = isRead
      ? joinMaps(
          node,
          parsed.flatMap(({ root }) => mapsOf(root)),
        )
      : undecidedAt(node);
    return mapAt(value, [[holder.text, value]]);
  });
  return [{ kind, from, condition: isRead ? undefined : ifItRuns }];
}

function joinMaps(span: Node, maps: readonly MapNode[]): Node {
  const entries = new Map(maps.flatMap((map) => map.entries.map((entry) => [entry.key, entry])));
  return { ...(maps[0] ?? mapAt(span, [])), entries: [...entries.values()] };
}

const keptMaps = oncePerObject((_owner: object) => new Map<string, MapNode>());

/** Hosts with the same results get the same layer. */
function keepMap(owner: object, key: string, create: () => MapNode): MapNode {
  return memo(keptMaps(owner), key, create);
}

/** The templates of `set_fact` and `add_host` are evaluated at once, so a certain layer has the results. */
export function readAssigned(
  { run, step, scope, isCertain }: Turn,
  name: string | undefined,
): readonly VarsSource[] {
  const kind = step.task.action === 'add_host' ? 'add_host' : 'set_fact';
  const fits = (key: string): boolean => name === undefined || mayBe(key, name);
  return listAssigned(step.task)
    .filter(({ key }) => fits(key))
    .flatMap((entry): VarsSource | [] => {
      const key = run.resolver.resolve(scope, entry.key, entry);
      if (!fits(key.text)) return [];
      if (key.reach !== 'known')
        return {
          kind,
          from: toMap(entry, name ?? key.text, undecidedAt(entry.value)),
          condition: ifItRuns,
        };
      const result = isCertain ? run.resolver.evaluate(scope, entry.value) : undefined;
      // Older versions of Ansible turn these words into booleans.
      return result === undefined || /^(?:true|false|yes|no)$/i.test(textOf(result) ?? '')
        ? { kind, from: toMap(entry, key.text, entry.value), condition: ifItRuns }
        : { kind, from: toMap(entry, key.text, result) };
    });
}

function toMap(entry: Entry, key: string, value: Node): MapNode {
  return keepMap(entry, `${key}\n${value === entry.value ? '' : keyOfValue(value)}`, () => ({
    ...mapAt(entry, []),
    entries: [{ ...entry, key, value }],
  }));
}
