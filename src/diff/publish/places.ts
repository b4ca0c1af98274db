/** Replaces spans, which hold the whole text of their files, with plain places. */
import { formatLocation, positionAt } from '../../base/source/position.js';
import type { Span } from '../../base/source/source.js';
import type { Aspect } from '../model/model.js';
import type { ChangeHead, Place, Placed, ShownAspect } from '../model/review.js';
import type { DisplayedChange, DisplayValue } from './display.js';

export function placeOf(span: Span): Place {
  const { line, column } = positionAt(span.source, span.start);
  return {
    file: span.source.name,
    path: span.source.path,
    line,
    column,
    text: formatLocation(span),
  };
}

export function withPlace<Entry extends { readonly span: Span }>({
  span,
  ...entry
}: Entry): Placed<Entry> {
  return { ...entry, place: placeOf(span) } as Placed<Entry>;
}

/** `form` chooses the words for people, or the JSON for programs. */
export function headOf(change: DisplayedChange, form: 'words' | 'json'): ChangeHead {
  const { subject, action, name, keys, hosts, cause, reorders, tags, effects, isUncertain } =
    change;
  const show = (aspect: Aspect<DisplayValue> | undefined): ShownAspect | undefined =>
    aspect && {
      name: aspect.name,
      type: aspect.type?.[form],
      value: aspect.value?.[form],
      isSecret: aspect.value?.isSecret === true,
      place: aspect.span && placeOf(aspect.span),
    };
  return {
    subject,
    action,
    switched: change.switched,
    name,
    keys,
    hosts,
    cause,
    reorders,
    tags,
    effects,
    isUncertain,
    old: show(change.old),
    new: show(change.new),
    consumers: change.consumers?.map(({ reference, span }) => ({
      reference,
      place: placeOf(span),
    })),
  };
}
