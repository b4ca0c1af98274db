/**
 * A file keeps the mode, owner and group that an earlier task gave it, unless the later task names its own:
 *
 *     - copy: {dest: /etc/motd, content: a, mode: '0600'}
 *     - copy: {dest: /etc/motd, content: b}    # the mode is still 0600
 */
import { inputsOf, decisive } from '../../formats/jinja/template-files.js';
import { unknownFor } from '../templates/convert-value.js';
import { toHole, type FileWrite, type Segment } from './model.js';

/** Adds to `write` the attributes that it inherits from `replaced`, the earlier writes to the same file, in order. */
export function keepAttributes(replaced: readonly FileWrite[], write: FileWrite): FileWrite {
  const kept = new Map<'mode' | 'owner' | 'group', readonly Segment[]>();
  for (const { attributes, conditions } of replaced)
    for (const [key, value] of attributes) {
      // If only a run decides whether the earlier task writes the file, the attribute is a *hole*: an unknown value.
      // Its `inputs` are what it depends on: the value so far, the value of this task, and the task's conditions.
      const inputs = [
        inputsOf([...(kept.get(key) ?? []), ...value]),
        conditions.map((condition) => [decisive('', condition.written), condition.inputs]),
      ];
      const unknown = unknownFor('run-time', 'only a run decides which task sets it');
      const hole = toHole('that of an earlier task', unknown, inputs);
      kept.set(key, conditions.length === 0 ? value : [hole]);
    }
  return kept.size === 0
    ? write
    : { ...write, attributes: new Map([...kept, ...write.attributes]) };
}
