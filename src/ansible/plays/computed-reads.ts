/** The tasks that read a variable through a name that their loop or a variable gives, as in `lookup('vars', item)`. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { textOf } from '../playbooks/fields.js';
import { readsIn, type OpenRead } from '../playbooks/file-reads.js';
import { hasFixedText } from '../playbooks/name-pattern.js';
import { hasComputedName } from '../playbooks/reads.js';
import { templateAt } from '../playbooks/resolve-name.js';
import { listRounds } from './rounds.js';
import type { Run, Step } from './run.js';

/** A name with fixed text counts for every variable that fits it, and needs no host. */
const listOpen = oncePerObject((node: Node): readonly OpenRead[] =>
  hasComputedName(node.source)
    ? readsIn(node).open.filter(({ code, pattern }) => code !== undefined && !hasFixedText(pattern))
    : [],
);

export function hasComputedRead({ task }: Step): boolean {
  return task !== undefined && listOpen(task.node).length > 0;
}

/** A name that only a run decides is no read, or the task would read every variable. */
export function listComputedReads(run: Run, step: Step, name: string): readonly Span[] {
  if (!hasComputedRead(step)) return [];
  const rounds = listRounds(run, step);
  const hasName = ({ span, code = '' }: OpenRead): boolean =>
    rounds.some(
      ({ scope }) => textOf(run.resolver.evaluate(scope, templateAt(span, code))) === name,
    );
  return listOpen(step.node)
    .filter(hasName)
    .map(({ span }) => span);
}
