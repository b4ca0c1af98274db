/**
 * Replaces spans with plain places. A span refers to the whole text of its file, which may hold secrets, so no span
 * may get into a review.
 */
import { formatLocation, positionAt } from '../../base/source/position.js';
import type { Span } from '../../base/source/source.js';
import type { ChangeHead, Place, Placed } from '../model/review.js';
import type { DisplayedChange } from './display.js';
import { mapBoth } from '../model/both.js';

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

/**
 * Copies the fields of a change that may be published. `form` chooses whether its values are words for people, or
 * JSON for programs.
 */
export function headOf(change: DisplayedChange, form: 'words' | 'json'): ChangeHead {
  const { subject, action, name, keys, hosts, cause, reorders, tags, effects, isUncertain } =
    change;
  const aspects = mapBoth(
    change,
    (aspect) =>
      aspect && {
        name: aspect.name,
        type: aspect.type?.[form],
        value: aspect.value?.[form],
        isSecret: aspect.value?.isSecret === true,
        place: aspect.span && placeOf(aspect.span),
      },
  );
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
    ...aspects,
    consumers: change.consumers?.map(({ reference, span }) => ({
      reference,
      place: placeOf(span),
    })),
  };
}
