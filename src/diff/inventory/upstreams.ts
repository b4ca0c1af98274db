/** Compares the values of upstream references. Each changed value is reported once. */
import { identical } from '../../inventory/resolve/unify.js';
import { byCodePoint } from '../../base/data/order.js';
import { typeKey } from '../../inventory/types/data.js';
import { typeText } from '../../inventory/types/type.js';
import { relativePath } from '../../base/source/relative-path.js';
import { pathFrom } from '../../base/source/path-from.js';
import type { Span } from '../../base/source/source.js';
import type { ReferenceUse } from '../../inventory/upstream/upstreams.js';
import { addedOrRemoved, type Change, type ComparedValue, type Side } from '../model/model.js';
import { secretValue, nodeValue, textValue } from './compared-values.js';

type UseResult = ReferenceUse['result'];
type UsableResult = Exclude<UseResult, { kind: 'failed' }>;

/** Whether two references have the same value and type. */
export function sameResult(old: UseResult | undefined, current: UseResult | undefined): boolean {
  if (
    old === undefined ||
    current === undefined ||
    old.kind === 'failed' ||
    current.kind === 'failed'
  )
    return old?.kind === current?.kind;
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

/**
 * Reports changed upstream declarations, and references that exist on both sides but have a new
 * value.
 */
export function compareUpstreams(old: Side, current: Side): Change[] {
  return [...compareDeclared(old, current), ...compareValues(old.uses, current.uses)];
}

function compareDeclared(old: Side, current: Side): Change[] {
  const [before, after] = [old, current].map(
    (side) =>
      new Map(side.resolved.inventory.upstreams.map((upstream) => [upstream.name, upstream])),
  );
  const sourceOf = (
    side: Side,
    directory: { readonly value: string; readonly span: Span } | undefined,
  ): string =>
    directory === undefined
      ? ''
      : relativePath(side.folder, pathFrom(directory.span.source, directory.value));
  return [...new Set([...(before?.keys() ?? []), ...(after?.keys() ?? [])])]
    .sort(byCodePoint)
    .flatMap((name): Change[] => {
      const [oldUpstream, newUpstream] = [before?.get(name), after?.get(name)];
      const base = { subject: 'upstream' as const, name, hosts: undefined, cause: undefined };
      if (oldUpstream === undefined || newUpstream === undefined)
        return [addedOrRemoved('upstream', name, oldUpstream, newUpstream)];
      if (sourceOf(old, oldUpstream.directory) === sourceOf(current, newUpstream.directory))
        return [];
      const aspect = ({ directory }: typeof oldUpstream): Change['old'] => ({
        value: textValue(directory?.value ?? ''),
        span: directory?.span,
      });
      return [
        {
          ...base,
          action: 'changed',
          keys: ['source'],
          old: aspect(oldUpstream),
          new: aspect(newUpstream),
        },
      ];
    });
}

/** Compares the results of references. Repeated references are compared only once. */
function compareValues(old: readonly ReferenceUse[], current: readonly ReferenceUse[]): Change[] {
  const [before, after] = [byName(old), byName(current)];
  return [...after.keys()].sort(byCodePoint).flatMap((name): Change[] => {
    const [oldUse, newUse] = [before.get(name), after.get(name)];
    if (oldUse === undefined || newUse === undefined || sameResult(oldUse.result, newUse.result))
      return [];
    const change = (keys: readonly string[], display: typeof displayResult): Change => ({
      subject: 'upstream',
      action: 'changed',
      name,
      keys,
      old: aspectOf(oldUse, newUse, display),
      new: aspectOf(newUse, oldUse, display),
      hosts: undefined,
      cause: undefined,
      origins: newUse.origins(),
    });
    return [
      ...(sameType(oldUse.result, newUse.result) ? [] : [change(['type'], displayType)]),
      ...(sameValue(oldUse.result, newUse.result) ? [] : [change([], displayResult)]),
    ];
  });
}

function byName(uses: readonly ReferenceUse[]): ReadonlyMap<string, ReferenceUse> {
  const usesByName = new Map<string, ReferenceUse>();
  for (const use of uses) if (!usesByName.has(use.name)) usesByName.set(use.name, use);
  return usesByName;
}

function aspectOf(
  { name, result: lookup, locate }: ReferenceUse,
  counterpart: ReferenceUse,
  display: typeof displayResult,
): Change['old'] {
  return lookup.kind === 'failed'
    ? { value: undefined, span: locate() }
    : { value: display(name, lookup, counterpart.result), span: lookup.exported ?? locate() };
}

function displayType(_: string, { type }: UsableResult): ComparedValue {
  return textValue(typeText(type));
}

function displayResult(
  name: string,
  result: UsableResult,
  counterpart: ReferenceUse['result'],
): ComparedValue {
  if (result.kind === 'unknown')
    return { kind: 'unapplied', ref: name, type: typeText(result.type), reason: result.reason };
  return result.sensitive
    ? secretValue
    : nodeValue(
        result.value,
        'value' in counterpart ? counterpart.value : undefined,
        name.split('.').slice(1),
      );
}
