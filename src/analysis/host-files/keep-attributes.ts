/** A file keeps the mode, owner and group that an earlier task gave it, unless the later one names its own. */
import { inputsOf, decisive } from '../../formats/jinja/template-files.js';
import { unknownFor } from '../templates/convert-value.js';
import { toHole, type FileWrite, type Segment } from './model.js';

/** Gives `write` the attributes that it inherits from the writes that it replaces. One that only may be set is unknown. */
export function keepAttributes(replaced: readonly FileWrite[], write: FileWrite): FileWrite {
  const kept = new Map<'mode' | 'owner' | 'group', readonly Segment[]>();
  for (const { attributes, conditions } of replaced)
    for (const [key, value] of attributes) {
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
