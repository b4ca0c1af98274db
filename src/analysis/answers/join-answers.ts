/**
 * Joins the answers about a variable on one host, so that `explain` shows each value once. An *answer* has a value, the
 * lines that set it, and the plays and roles that see it (its `places`). If the plays `deploy` and `check` both get
 * `port: 80` from the same line, their two answers become one with both places.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Leaf } from '../../ansible/layers/fold.js';
import { keyOfValue } from '../playbooks/nodes.js';
import type { Answer, PlayPlace, PossibleValue } from '../answer-model/model.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { keyOfSpan } from '../playbooks/model.js';

/**
 * A joined answer has no `result` of its templates, since that may differ between the tasks that read it. Each of its
 * `reads` keeps its own.
 */
export function joinAnswers(answers: readonly Answer[]): readonly Answer[] {
  return Array.from(groupedBy(answers, ({ leaves }) => keyOfLeaves(leaves)).values(), (alike) => {
    const possible = alike.flatMap((answer) => answer.possible);
    return {
      ...alike[0],
      places: withoutCovered(alike.flatMap(({ places }) => places)),
      playLayers: [...new Set(alike.flatMap(({ playLayers }) => playLayers))],
      possible: lastOfEach(possible, keyOfPossible),
      gaps: [...new Set(alike.flatMap(({ gaps }) => gaps))],
      reads: alike.flatMap(({ reads }) => reads),
      result: undefined,
    };
  });
}

/** Drops each place that an earlier one covers. A place without a role stands for the whole play. */
function withoutCovered(places: readonly PlayPlace[]): readonly PlayPlace[] {
  const kept: PlayPlace[] = [];
  for (const place of places) {
    const covers = ({ play, role }: PlayPlace): boolean =>
      play === place.play && (role === undefined || role.path === place.role?.path);
    if (!kept.some(covers)) kept.push(place);
  }
  return kept;
}

/**
 * A key that is equal if the same lines give the same value. The *leaves* of a value are its scalars and lists, at any
 * depth of maps. Their values are part of the key, since a task in a loop gives several values from one line.
 */
export const keyOfLeaves = oncePerObject((leaves: readonly Leaf[]) =>
  [keyOfWinners(leaves), ...leaves.map(({ value }) => (value ? keyOfValue(value) : ''))].join('\n'),
);

/** A key for the positions of the definitions that win each leaf. */
export function keyOfWinners(leaves: readonly Leaf[]): string {
  return leaves.flatMap(({ winners }) => winners.map(({ span }) => keyOfSpan(span))).join('\n');
}

function keyOfPossible({ span, value }: PossibleValue): string {
  return `${keyOfSpan(span)} ${value ? keyOfValue(value) : ''}`;
}
