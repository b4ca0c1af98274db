/**
 * Finds the change that may affect a template which computes the name of a variable that it reads. Such a read is
 * *open*:
 *
 *     port: "{{ lookup('vars', prefix ~ '_port') }}"
 *
 * If the result is secret or unknown, so is the name. Any changed variable whose name ends with `_port` may then be the
 * cause.
 */
import type { PlacedOpenRead } from '../../analysis/playbooks/file-reads.js';
import { fitsPattern, hasFixedText } from '../../analysis/jinja/name-pattern.js';
import { listTemplates, type Path } from '../../analysis/templates/convert-value.js';
import type { Evaluator } from '../../analysis/templates/evaluator.js';
import type { TemplateScope } from '../../analysis/templates/scopes.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Change } from '../model/model.js';
import { findReadChange } from './change-index.js';
import type { ChangeIndex } from '../model/model.js';
import { listOpenReads, readsOtherHosts } from './reach.js';

/** Where the search for a cause starts: a value of a host on one side, at `path`. */
export interface Start {
  readonly evaluator: Evaluator;
  readonly scope: TemplateScope;
  readonly node: Node;
  readonly path: Path;
}

export type CauseFinder = (start: Start) => Change | undefined;

/**
 * Returns a function that gives the change behind the open reads of a value. The keys of `reached` are the variables
 * whose templates read a changed variable. `follow` continues the search for a cause in the value of such a variable.
 */
export function createOpenReadComparer(
  index: ChangeIndex,
  reached: ReadonlyMap<string, unknown>,
): (start: Start, follow: CauseFinder) => Change | undefined {
  // `variables` has the changes of variables, by name and then by host. A *structural* change is one of hosts, tags,
  // groups, services or options.
  const { variables, memberships: structuralByHost, structure: structural } = index;
  const firstChangeByHost = once(() => {
    const first = new Map<string, Change | undefined>();
    for (const byHost of variables.values())
      for (const [host, [change]] of byHost) memo(first, host, () => change);
    return first;
  });
  const listFittingNames = oncePerObject(({ pattern }: PlacedOpenRead) =>
    [...variables.keys(), ...reached.keys()].filter((name) => fitsPattern(pattern, name)),
  );
  const causeOfRead = (
    read: PlacedOpenRead,
    start: Start,
    follow: CauseFinder,
  ): Change | undefined => {
    const { host, variables: hostVariables } = start.scope;
    // If no part of the name is known, any change of the host may be the cause.
    if (!hasFixedText(read.pattern)) {
      const change = firstChangeByHost().get(host) ?? structuralByHost.get(host)?.[0];
      if (change !== undefined || !readsOtherHosts(read)) return change;
      // A template file may also read other hosts and groups, so any change at all may be the cause.
      return firstChangeByHost().values().next().value ?? structural[0];
    }
    for (const name of listFittingNames(read)) {
      // The variable has changed itself, or else its template may lead to a change.
      const node = hostVariables.get(name);
      const cause =
        findReadChange(index, host, [name]) ?? (node && follow({ ...start, node, path: [name] }));
      if (cause !== undefined) return cause;
    }
    return undefined;
  };
  return (start, follow) => {
    for (const { node, path } of listTemplates(start.node, start.path)) {
      const openReads = listOpenReads(node);
      if (openReads.length === 0) continue;
      const { kind, isSecret } = start.evaluator.evaluate(start.scope, node, path);
      // For a known result, the evaluation has recorded which names it read, and `causes.ts` has checked those.
      if (kind !== 'unknown' && !isSecret) continue;
      for (const read of openReads) {
        const cause = causeOfRead(read, start, follow);
        if (cause !== undefined) return cause;
      }
    }
    return undefined;
  };
}
