/**
 * Compares the exports of a typed inventory, which are the values that it publishes for other inventories. The change
 * of an export lists the references through which those others read it.
 */
import { identical } from '../../inventory/resolve/unify.js';
import { typeKey, typeToData } from '../../inventory/types/data.js';
import { markSecrets } from '../../inventory/types/sensitive-fields.js';
import { typeText } from '../../inventory/types/type.js';
import type { Node } from '../../formats/yaml/node.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { Aspect, Change, ConsumerReference, ComparedValue, Side } from '../model/model.js';
import { jsonValue, nodeValue, secretValue, textValue } from './compared-values.js';
import { mapBoth, type Both } from '../model/both.js';
import { createChange } from './create-change.js';
import { pairByName, indexByName, isOnBothSides } from './pair-lists.js';

/** A reference from another inventory to an export of this one. */
export interface ExportUse extends ConsumerReference {
  readonly exported: string;
}

/** `isSame` decides whether two values are equal; by default, the order of keys does not matter. */
export function compareExports(
  old: Pick<Side, 'exports'>,
  current: Pick<Side, 'exports'>,
  uses: readonly ExportUse[] | undefined,
  isSame: (left: Node, right: Node) => boolean = identical,
): Change[] {
  const byName = mapBoth({ old, new: current }, ({ exports }) => indexByName(exports));
  return pairByName(byName).flatMap(([name, exports]) => {
    const changes = isOnBothSides(exports)
      ? compareFields(exports, isSame)
      : [
          createChange(
            'export',
            name,
            [],
            mapBoth(exports, (exported) => exported && describeWhole(exported)),
          ),
        ];
    const consumers = exports.old && uses?.filter(({ exported }) => exported === name);
    return changes.map((change) => ({ ...change, consumers }));
  });
}

/** The type and value of an export that only one side has. */
function describeWhole(exported: OwnExport): Aspect {
  const { name, type, value, sensitive } = exported;
  return {
    type: textValue(typeText(type)),
    value: value && (sensitive ? secretValue : nodeValue(value, undefined, [name])),
    span: exported,
  };
}

/** Gives one change for each of the fields `type`, `sensitive` and `value` that differs. */
function compareFields(
  exports: Both<OwnExport>,
  isSame: (left: Node, right: Node) => boolean,
): Change[] {
  const { old, new: current } = exports;
  const changes: Change[] = [];
  const add = (
    key: string,
    describe: (exported: OwnExport, counterpart: OwnExport) => Aspect | undefined,
  ): void => {
    const aspects = { old: describe(old, current), new: describe(current, old) };
    changes.push({ ...createChange('export', current.name, [key], aspects), action: 'changed' });
  };
  if (typeKey(old.type) !== typeKey(current.type))
    add('type', (exported, counterpart) => ({
      value: displayType(exported, counterpart),
      span: exported.typeSpan ?? exported,
    }));
  if (old.sensitive !== current.sensitive)
    add('sensitive', (exported) => ({ value: jsonValue(exported.sensitive), span: exported }));
  const hasSameValue =
    old.value && current.value ? isSame(old.value, current.value) : old.value === current.value;
  if (!hasSameValue)
    add('value', ({ value }, counterpart) => {
      if (value === undefined) return undefined;
      // Anything that is secret on either side is redacted on both.
      if (old.sensitive || current.sensitive) return { value: secretValue, span: value };
      const marked = markSecrets(markSecrets(value, old), current);
      return { value: nodeValue(marked, counterpart.value, [current.name]), span: value };
    });
  return changes;
}

/** Shows a type by name, and adds its definition if both sides use the same name. */
function displayType({ type }: OwnExport, otherExport: OwnExport): ComparedValue {
  const name = typeText(type);
  return textValue(
    name === typeText(otherExport.type)
      ? `${name} = ${JSON.stringify(typeToData(type.kind === 'named' ? type.type : type))}`
      : name,
  );
}
