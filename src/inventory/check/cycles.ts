/**
 * Finds cycles among names that refer to each other. The searches are iterative, so a long chain
 * cannot overflow the call stack.
 */
import type { Name } from '../model/inventory.js';
import { chainOf } from '../../base/text/name-chain.js';
import type { Span } from '../../base/source/source.js';

interface Cycle {
  /** The chain of names, starting and ending with the one that was reached first. */
  readonly text: string;
  /** The reference that closes it. */
  readonly span: Span;
}

/** The names that a name refers to. */
type Edges = (name: string) => readonly Name[];

interface SearchFrame {
  readonly name: string;
  readonly edges: readonly Name[];
  next: number;
}

/**
 * Returns each cycle that a depth-first search in definition order finds. Ignores unknown names.
 */
export function findCycles(names: Iterable<string>, edges: Edges): Cycle[] {
  const cycles: Cycle[] = [];
  const done = new Set<string>();
  for (const name of names) if (!done.has(name)) walk(name, edges, done, cycles);
  return cycles;
}

/** Lists the names and all that they lead to. Outside a cycle, each comes after those that it refers to. */
export function inDependencyOrder(names: Iterable<string>, edges: Edges): readonly string[] {
  const done = new Set<string>();
  for (const name of names) if (!done.has(name)) walk(name, edges, done, undefined);
  return [...done];
}

/** Adds each name to `done` once all its references have been followed. */
function walk(start: string, edges: Edges, done: Set<string>, cycles: Cycle[] | undefined): void {
  const path: SearchFrame[] = [];
  const depth = new Map<string, number>();
  const enter = (name: string): void => {
    depth.set(name, path.length);
    path.push({ name, edges: edges(name), next: 0 });
  };
  enter(start);
  for (let step = path.at(-1); step !== undefined; step = path.at(-1)) {
    const edge = step.edges[step.next++];
    if (edge === undefined) {
      depth.delete(step.name);
      done.add(step.name);
      path.pop();
      continue;
    }
    const first = depth.get(edge.name);
    if (first !== undefined) {
      const length = path.length - first;
      const nameAt = (index: number): string => path[first + (index % length)]?.name ?? '';
      cycles?.push({ text: chainOf(length + 1, nameAt), span: edge });
    } else if (!done.has(edge.name)) enter(edge.name);
  }
}

/** Maps each name that is in a cycle to the number of its strongly connected component. */
export function groupsOfCycles(names: Iterable<string>, edges: Edges): ReadonlyMap<string, number> {
  const groups = new Map<string, number>();
  const positions = new Map<string, number>();
  // Tarjan's algorithm: `lowest` holds the low-link, the earliest position reachable from each name
  // on the stack.
  const lowest = new Map<string, number>();
  const open: string[] = [];
  const path: SearchFrame[] = [];
  const enter = (name: string): void => {
    lowest.set(name, positions.size);
    positions.set(name, positions.size);
    open.push(name);
    path.push({ name, edges: edges(name), next: 0 });
  };
  const lower = (name: string, position: number): void => {
    lowest.set(name, Math.min(lowest.get(name) ?? position, position));
  };
  for (const name of names) {
    if (!positions.has(name)) enter(name);
    for (let step = path.at(-1); step !== undefined; step = path.at(-1)) {
      const edge = step.edges[step.next++];
      const edgePosition = edge && positions.get(edge.name);
      if (edge !== undefined && edgePosition === undefined) enter(edge.name);
      else if (edge !== undefined && lowest.has(edge.name)) lower(step.name, edgePosition ?? 0);
      else if (edge === undefined) {
        path.pop();
        const low = lowest.get(step.name) ?? 0;
        const previousStep = path.at(-1);
        if (previousStep !== undefined && low !== positions.get(step.name))
          lower(previousStep.name, low);
        if (low === positions.get(step.name)) close(step.name, { open, lowest, groups });
      }
    }
  }
  return groups;
}

/** Pops `name` and the names above it off the stack. They form one strongly connected component. */
function close(
  name: string,
  {
    open,
    lowest,
    groups,
  }: { open: string[]; lowest: Map<string, number>; groups: Map<string, number> },
): void {
  const members = open.splice(open.lastIndexOf(name));
  const number = groups.size;
  for (const member of members) {
    lowest.delete(member);
    if (members.length > 1) groups.set(member, number);
  }
}
