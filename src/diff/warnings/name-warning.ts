/**
 * The shared parts of the warning `lint/left-undefined`. `undefined-names.ts` gives it for a variable without any
 * definition, and `lost-values.ts` for one that only some hosts lose. An *expectation* is a sign that the project
 * expects a name from outside, such as an `is defined` or a line in a README.
 */
import { isPlay } from '../../analysis/file-users/file-users.js';
import { listExpectations, type Expectation } from '../../analysis/names/expectations.js';
import { listUsers } from '../../analysis/names/scope.js';
import { listSetters } from '../../analysis/names/setters.js';
import {
  isPassed,
  listUnseenSetters,
  type UnseenSetter,
} from '../../analysis/names/unseen-setters.js';
import { findComputedSetting } from '../../analysis/traces/computed-setters.js';
import type { Span } from '../../base/source/source.js';
import type { Both } from '../model/both.js';
import { areHostsKnown, type PlaySide } from '../plays/play-side.js';
import { toNameScope } from '../plays/side-users.js';
import type { GateWarning } from '../model/gate-warning.js';

/** Whether it is on purpose that the new side has no visible definition of the name where `usage` reads it. */
export function isIntended(sides: Both<PlaySide>, name: string, usage: Span): boolean {
  const scope = toNameScope(sides.new);
  const oldScope = toNameScope(sides.old);
  const oldDefiningFiles = new Set(
    listSetters(oldScope, name).map(({ span }) => sides.old.identify(span.source.path)),
  );
  const wasDefined = oldDefiningFiles.size > 0;
  const wasAskedFor = (): boolean =>
    listExpectations(oldScope, name).some(({ kind }) => kind === 'asked');
  const showsIntent = ({ kind, span }: Expectation): boolean => {
    switch (kind) {
      // A read works without the name, as with `default`. That always counts.
      case 'guarded':
        return true;
      // `mandatory` or an assertion demands the name. That counts if no definition was lost, or if the demand is new:
      // a change that deletes a default and starts to ask for the name does both on purpose.
      case 'asked':
        return !wasDefined || !wasAskedFor();
      // A document or a comment gives the name a value. That counts unless it is in a file that used to define the
      // name, where it may be just the old definition, commented out.
      case 'documented':
        return !oldDefiningFiles.has(sides.new.identify(span.source.path));
      // Another inventory sets the name. That counts if no definition was lost.
      case 'other environment':
        return !wasDefined;
    }
  };
  // Beside the expectations, the name may be passed with `-e`, or be set by a task that computes the names that it sets.
  return (
    listExpectations(scope, name).some(showsIntent) ||
    isPassed(scope.project, name) ||
    findComputedSetting(sides.new.plays(), listUsers(scope, usage).filter(isPlay), name) !== 'no'
  );
}

/** What may set the name although we cannot see it, such as a vault, a missing role or a dynamic inventory. */
export function listUnseenOnSide(
  side: PlaySide,
  name: string,
  usage: Span,
): readonly UnseenSetter[] {
  return listUnseenSetters(toNameScope(side), {
    name,
    read: usage,
    isInventoryRead: isInventoryComplete(side),
  });
}

export function toNameWarning(
  name: string,
  span: Span,
  unseen: readonly UnseenSetter[],
  isOfSomeHosts: boolean,
): GateWarning {
  const setters = unseen.map(({ kind }) => kind);
  return {
    code: 'lint/left-undefined',
    span,
    subject: name,
    reason: { kind: 'unset-name', setters, isOfSomeHosts },
  };
}

/** Whether all hosts of the side are known, and no source of its inventory was skipped. */
export function isInventoryComplete(side: PlaySide): boolean {
  return areHostsKnown(side) && side.inventory.unreadSources.length === 0;
}
