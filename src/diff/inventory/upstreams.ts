/**
 * Compares the upstreams of two typed inventories. An upstream is another inventory whose exports this one reads
 * through references such as `${network.vpc_id}`. A changed export is reported once, however often it is read.
 */
import { identical } from '../../inventory/resolve/unify.js';
import { typeKey } from '../../inventory/types/data.js';
import { typeText } from '../../inventory/types/type.js';
import { relativePath } from '../../base/source/relative-path.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import type { ReferenceUse } from '../../inventory/upstream/upstreams.js';
import type { Change, ComparedValue, Side, Aspect } from '../model/model.js';
import { secretValue, nodeValue, textValue } from './compared-values.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { compareByName, createChange } from './create-change.js';
import { pairByName, indexByName, isOnBothSides } from './pair-lists.js';

type UseResult = ReferenceUse['result'];
type UsableResult = Exclude<UseResult, { kind: 'failed' }>;

/** Whether a reference gives the same type and value on both sides. Two failed references count as the same. */
export function sameResult(old: UseResult, current: UseResult): boolean {
  return sameType(old, current) && sameValue(old, current);
}

function sameType(old: UseResult, current: UseResult): boolean {
  return (
    old.kind === 'failed' ||
    current.kind === 'failed' ||
    typeKey(old.type) === typeKey(current.type)
  );
}

function sameValue(old: UseResult, current: UseResult): boolean {
  return old.kind === 'known' && current.kind === 'known'
    ? identical(old.value, current.value)
    : old.kind === current.kind;
}

/** Lists the changed declarations of upstreams, and then the references whose type or value has changed. */
export function compareUpstreams(sides: Both<Side>): Change[] {
  // Of several references to one export, the first one counts. `indexByName` keeps the last, so the list is reversed.
  const references = mapBoth(sides, ({ uses }) => indexByName(uses.toReversed()));
  return [
    ...compareDeclarations(sides),
    ...pairByName(references).flatMap(([, uses]) =>
      isOnBothSides(uses) ? compareResults(uses) : [],
    ),
  ];
}

function compareDeclarations(sides: Both<Side>): Change[] {
  const declared = mapBoth(sides, ({ resolved }) => indexByName(resolved.inventory.upstreams));
  return compareByName('upstream', declared, (name, upstreams) => {
    // The paths are relative to each inventory, so that two copies of a project are equal.
    const folders = mapBoth(upstreams, ({ directory }, side) =>
      directory ? relativePath(sides[side].folder, resolveDeclared(directory)) : '',
    );
    if (folders.old === folders.new) return [];
    const aspects = mapBoth(upstreams, ({ directory }) => ({
      value: textValue(directory?.value ?? ''),
      span: directory?.span,
    }));
    return createChange('upstream', name, ['source'], aspects);
  });
}

/** Gives one change if the type of a reference differs, and one if its value does. */
function compareResults(uses: Both<ReferenceUse>): Change[] {
  const { name } = uses.new;
  const change = (keys: readonly string[], display: typeof displayResult): Change => {
    const aspects = mapBoth(uses, ({ result, locate }, side): Aspect => {
      if (result.kind === 'failed') return { span: locate() };
      return {
        value: display(result, name, uses[otherOf(side)].result),
        span: result.exported ?? locate(),
      };
    });
    return { ...createChange('upstream', name, keys, aspects), origins: uses.new.origins() };
  };
  return [
    ...(sameType(uses.old.result, uses.new.result) ? [] : [change(['type'], displayType)]),
    ...(sameValue(uses.old.result, uses.new.result) ? [] : [change([], displayResult)]),
  ];
}

function displayType({ type }: UsableResult): ComparedValue {
  return textValue(typeText(type));
}

/** `name` is that of the reference, such as `network.vpc_id`. `counterpart` is its result on the other side. */
function displayResult(result: UsableResult, name: string, counterpart: UseResult): ComparedValue {
  if (result.kind === 'unknown')
    return { kind: 'unapplied', ref: name, type: typeText(result.type), reason: result.reason };
  if (result.sensitive) return secretValue;
  const otherValue = 'value' in counterpart ? counterpart.value : undefined;
  return nodeValue(result.value, otherValue, name.split('.').slice(1));
}
