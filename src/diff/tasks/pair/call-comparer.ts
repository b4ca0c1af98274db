/**
 * Decides whether two calls are the same. A *call* is one use of a module on one host, with its arguments evaluated.
 * With `web_package: nginx`, these two tasks make the same call:
 *
 *     - {name: Install, apt: {name: nginx}}
 *     - {name: Install the server, apt: "name={{ web_package }}"}
 *
 * What counts is the module, arguments, keywords, written files and notified handlers, and the conditions that only a
 * run decides. The name and the place of the task do not count.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { showsHole, withHoles, type FileWrite } from '../../../analysis/host-files/model.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { type Both, mapBoth } from '../../model/both.js';
import {
  areRefusedAlike,
  digestArgument,
  haveSameModule,
  listChangedParts,
  moduleOf,
  outlineAssertion,
  partsOfCall,
} from '../../files/call-parts.js';
import type { SideKey } from '../../model/model.js';
import type { Alignment } from '../reach/align-stops.js';
import { mayRenameFile } from './renamed-sources.js';
import { isOnBothSides } from '../../inventory/pair-lists.js';

export interface CallComparer {
  readonly digests: Digests;
  /** Gives a *digest*: a short text that is equal for equal calls. `digests` gives those of the parts of a call. */
  readonly digestOf: (call: Call) => string;
  /** False if a side lacks the call. */
  readonly isSame: (calls: Both<Call | undefined>) => boolean;
  /** A key for the handlers that a call notifies, in which a renamed handler is the same on both sides. */
  readonly handlersOf: (call: Call) => string;
  /** Whether the change adds or removes the text of the task. */
  readonly isEdited: (step: Step, key: SideKey) => boolean;
}

export function createComparer(
  { digests, isEdited }: Pick<CallComparer, 'digests' | 'isEdited'>,
  keyOfHandlers: Alignment['resolve'],
): CallComparer {
  const handlersOf = ({ step, notifies }: Call): string => keyOfHandlers(step, notifies);
  const digestOf = oncePerObject((call: Call) => {
    const parts = Object.values(partsOfCall(call)).map((entries) =>
      digestArgument(digests, { kind: 'map', entries }),
    );
    const files = call.files.map(
      (write) =>
        // The path counts only if it has no part that only a run knows.
        digests.ofWrite(withUndefinedAsHoles(write)) + (showsHole(write.path) ? '' : write.path),
    );
    return digests.ofText(
      JSON.stringify([
        moduleOf(call),
        parts,
        digests.ofConditions(call.conditions),
        handlersOf(call),
        // What the parts that only a run knows are computed from.
        digests.ofInputs(call.inputs),
        files,
        // An edited condition of `assert` is a difference even if it holds on both sides.
        outlineAssertion(call),
      ]),
    );
  });
  // Equal digests are not enough. They ignore the collection of a module, whether new versions of Ansible refuse a
  // condition, the name of a source file, and the types of values. The answer is cached for each pair of calls.
  const isSameAs = oncePerObject((old: Call) =>
    oncePerObject((current: Call) => {
      const calls = { old, new: current };
      return (
        digestOf(old) === digestOf(current) &&
        haveSameModule(calls) &&
        areRefusedAlike(calls) &&
        !mayRenameFile(calls) &&
        listChangedParts(digests, calls).length === 0
      );
    }),
  );
  return {
    digests,
    digestOf,
    handlersOf,
    isEdited,
    isSame: (calls) => isOnBothSides(calls) && isSameAs(calls.old)(calls.new),
  };
}

/**
 * If a template fails on undefined names, this takes its content with a *hole*, an unknown part, for each. Whether such
 * a name is an error depends on what else could not be read, so the error itself is not compared.
 */
function withUndefinedAsHoles(write: FileWrite): FileWrite {
  const content = withHoles(write.content);
  return content === write.content ? write : { ...write, content };
}

/** A call, and the index of its *row*, which is its place in the two lined-up sides of the playbook. */
export interface PlacedCall {
  readonly call: Call;
  readonly row: number;
}

export interface CallPair extends Both<PlacedCall | undefined> {
  /**
   * For an item of an edited loop that has no counterpart: the call that the other side makes for another item. It
   * shows that the task itself remains.
   */
  readonly fellow?: Call | undefined;
}

export function callsOfPair(pair: CallPair): Both<Call | undefined> {
  return mapBoth(pair, (placed) => placed?.call);
}
