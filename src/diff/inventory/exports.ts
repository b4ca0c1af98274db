/** Compares the types and values of exports, and finds the references to those that changed. */
import { identical } from '../../inventory/resolve/unify.js';
import { byCodePoint } from '../../base/data/order.js';
import { typeKey, typeToData } from '../../inventory/types/data.js';
import { markSecrets } from '../../inventory/types/sensitive-fields.js';
import { typeText } from '../../inventory/types/type.js';
import type { Node } from '../../formats/yaml/node.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { Aspect, Change, ConsumerReference, ComparedValue, Side } from '../model/model.js';
import { jsonValue, nodeValue, secretValue, textValue } from './compared-values.js';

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
  const [before, after] = [old, current].map(
    ({ exports }) => new Map(exports.map((exported) => [exported.name, exported])),
  );
  return [...new Set([...(before?.keys() ?? []), ...(after?.keys() ?? [])])]
    .sort(byCodePoint)
    .flatMap((name): Change[] => {
      const [oldExport, newExport] = [before?.get(name), after?.get(name)];
      const consumers =
        oldExport === undefined
          ? undefined
          : uses
              ?.filter(({ exported }) => exported === name)
              .map(({ reference, span }) => ({ reference, span }));
      const base = {
        subject: 'export' as const,
        name,
        hosts: undefined,
        cause: undefined,
        consumers,
      };
      if (oldExport === undefined || newExport === undefined) {
        return [
          {
            ...base,
            action: oldExport === undefined ? 'added' : 'removed',
            keys: [],
            old: oldExport && wholeExport(oldExport),
            new: newExport && wholeExport(newExport),
          },
        ];
      }
      return compareOne(oldExport, newExport, isSame).map((change) => ({
        ...base,
        action: 'changed',
        ...change,
      }));
    });
}

/** An export that exists on one side only. */
function wholeExport(exported: OwnExport): Aspect {
  const { name, type, value, sensitive } = exported;
  return {
    type: textValue(typeText(type)),
    value: value && displayValue(name, value, sensitive),
    span: exported,
  };
}

function compareOne(
  oldExport: OwnExport,
  newExport: OwnExport,
  isSame: (left: Node, right: Node) => boolean,
): Pick<Change, 'keys' | 'old' | 'new'>[] {
  const changes: Pick<Change, 'keys' | 'old' | 'new'>[] = [];
  if (typeKey(oldExport.type) !== typeKey(newExport.type))
    changes.push({
      keys: ['type'],
      old: { value: displayType(oldExport, newExport), span: oldExport.typeSpan ?? oldExport },
      new: { value: displayType(newExport, oldExport), span: newExport.typeSpan ?? newExport },
    });
  if (oldExport.sensitive !== newExport.sensitive)
    changes.push({
      keys: ['sensitive'],
      old: { value: jsonValue(oldExport.sensitive), span: oldExport },
      new: { value: jsonValue(newExport.sensitive), span: newExport },
    });
  const isUnchanged =
    oldExport.value === undefined || newExport.value === undefined
      ? oldExport.value === newExport.value
      : isSame(oldExport.value, newExport.value);
  if (!isUnchanged) {
    // Anything that is secret on either side is redacted on both.
    const mark = (value: Node): Node => markSecrets(markSecrets(value, oldExport), newExport);
    const show = (value: Node, counterpart: Node | undefined): ComparedValue =>
      oldExport.sensitive || newExport.sensitive
        ? secretValue
        : nodeValue(mark(value), counterpart, [newExport.name]);
    changes.push({
      keys: ['value'],
      old: oldExport.value && {
        value: show(oldExport.value, newExport.value),
        span: oldExport.value,
      },
      new: newExport.value && {
        value: show(newExport.value, oldExport.value),
        span: newExport.value,
      },
    });
  }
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

function displayValue(name: string, value: Node, isSecret: boolean): ComparedValue {
  return isSecret ? secretValue : nodeValue(value, undefined, [name]);
}
