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

/** Whether it is on purpose that the new side has no visible definition of the name at this read. */
export function isIntended(sides: Both<PlaySide>, name: string, read: Span): boolean {
  const scope = toNameScope(sides.new);
  const oldScope = toNameScope(sides.old);
  const oldDefiningFiles = new Set(
    listSetters(oldScope, name).map(({ span }) => sides.old.identify(span.source.path)),
  );
  const showsIntent = ({ kind, span }: Expectation): boolean => {
    switch (kind) {
      case 'guarded':
        return true;
      // A change that deletes a default and starts to ask for the name does both on purpose.
      case 'asked':
        return (
          oldDefiningFiles.size === 0 ||
          !listExpectations(oldScope, name).some((old) => old.kind === 'asked')
        );
      // A definition that became a comment documents nothing.
      case 'documented':
        return !oldDefiningFiles.has(sides.new.identify(span.source.path));
      // Another inventory sets the name. That is no excuse if the old side had a definition for this one.
      case 'other environment':
        return oldDefiningFiles.size === 0;
    }
  };
  // Beside the expectations, the name may be passed with `-e`, or be set by a task that computes the names that it sets.
  return (
    listExpectations(scope, name).some(showsIntent) ||
    isPassed(scope.project, name) ||
    findComputedSetting(sides.new.plays(), listUsers(scope, read).filter(isPlay), name) !== 'no'
  );
}

/** What may set the name although we cannot see it, such as a vault, a missing role or a dynamic inventory. */
export function listUnseenOnSide(
  side: PlaySide,
  name: string,
  read: Span,
): readonly UnseenSetter[] {
  return listUnseenSetters(toNameScope(side), {
    name,
    read,
    isInventoryRead: isInventoryRead(side),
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

export function isInventoryRead(side: PlaySide): boolean {
  return areHostsKnown(side) && side.inventory.unreadSources.length === 0;
}
