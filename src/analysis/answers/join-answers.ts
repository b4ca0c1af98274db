/**
 * Joins the answers about a variable on one host in which the same places give the same value, so that `explain` shows one
 * entry with all its plays and roles.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Leaf } from '../../ansible/layers/fold.js';
import { keyOfValue } from '../playbooks/nodes.js';
import type { Answer, PlayPlace, PossibleValue } from '../answer-model/model.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { keyOfSpan } from '../playbooks/model.js';

/** A joined answer has no `result`, since each of its reads has its own. */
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

/** A role is listed only if the rest of its play is not. */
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
 * Equal if the same places give the same value. The value counts too, since a task in a loop gives several from one place.
 */
export const keyOfLeaves = oncePerObject((leaves: readonly Leaf[]) =>
  [
    keyOfWinners(leaves),
    ...leaves.map(({ value }) => (value && 'value' in value ? String(value.value) : '')),
  ].join('\n'),
);

export function keyOfWinners(leaves: readonly Leaf[]): string {
  return leaves.flatMap(({ winners }) => winners.map(({ span }) => keyOfSpan(span))).join('\n');
}

function keyOfPossible({ span, value }: PossibleValue): string {
  return `${keyOfSpan(span)} ${value ? keyOfValue(value) : ''}`;
}
