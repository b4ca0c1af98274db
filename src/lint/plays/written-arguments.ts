/**
 * Lists the arguments that a task gives its module, in any of the ways to write them: as a map, as `key=value`, or
 * under the keyword `args`. A free-form command gets the name `_raw_params`, as in Ansible.
 */
import { entriesIn } from '../../analysis/playbooks/fields.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import type { Task } from '../../analysis/playbooks/tasks.js';
import { readCall } from '../../analysis/playbooks/written-call.js';
import { oncePerObject } from '../../base/data/memo.js';
import { spanOf } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';

/**
 * Maps the name of each argument that certainly reaches the module to its entry. An argument written with the module
 * beats one under the keyword `args`.
 */
export const listArguments = oncePerObject(({ node }: Task): ReadonlyMap<string, Entry> => {
  const { entries, freeForm } = readCall(node);
  const written = [
    ...entriesIn(nodeAt(node, 'args')),
    ...entries,
    ...(freeForm ? [{ ...spanOf(freeForm), key: '_raw_params', value: freeForm }] : []),
  ];
  const args = new Map(written.map((entry) => [entry.key, entry]));
  for (const [key, { value }] of args)
    if (isTemplated(key) || mayBeOmitted(value)) args.delete(key);
  return args;
});

function mayBeOmitted(value: Node): boolean {
  return value.kind === 'string' && isTemplated(value.value) && /\bomit\b/.test(value.value);
}
