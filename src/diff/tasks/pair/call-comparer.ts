/** Says whether two calls are the same, and has the types of a pair of calls. */
import type { Call } from '../../../analysis/catalog/model.js';
import type { Digests } from '../../../analysis/host-files/digests.js';
import { showsHole, withHoles, type FileWrite } from '../../../analysis/host-files/model.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Both } from '../../model/both.js';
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

export interface CallComparer {
  readonly digests: Digests;
  /** Equal for equal calls. */
  readonly digestOf: (call: Call) => string;
  readonly isSame: (calls: Both<Call>) => boolean;
  readonly handlersOf: (call: Call) => string;
  /** Whether the change adds or removes the text of the task. */
  readonly isEdited: (step: Step, key: SideKey) => boolean;
}

/** An edited condition of `assert` is a difference even if it holds on both sides. */
export function createComparer(
  digests: Digests,
  { resolve }: Alignment,
  isEdited: CallComparer['isEdited'],
): CallComparer {
  const handlersOf = ({ step, notifies }: Call): string => resolve(step, notifies);
  const digestOf = oncePerObject((call: Call) => {
    const parts = Object.values(partsOfCall(call)).map((entries) =>
      digestArgument(digests, { kind: 'map', entries }),
    );
    const files = call.files.map(
      (write) =>
        digests.ofWrite(withUndefinedAsHoles(write)) + (showsHole(write.path) ? '' : write.path),
    );
    return digests.ofText(
      JSON.stringify([
        moduleOf(call),
        parts,
        digests.ofConditions(call.conditions),
        handlersOf(call),
        digests.ofInputs(call.inputs),
        files,
        outlineAssertion(call),
      ]),
    );
  });
  const answers = oncePerObject((old: Call) =>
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
    isSame: (calls) => answers(calls.old)(calls.new),
  };
}

/**
 * Takes the content in which undefined names are holes, if a write has one. Whether such a name is an error depends on
 * what else could not be read, so the error itself is not compared.
 */
function withUndefinedAsHoles(write: FileWrite): FileWrite {
  const content = withHoles(write.content);
  return content === write.content ? write : { ...write, content };
}

/** A call, and the index of its row. */
export interface PlacedCall {
  readonly call: Call;
  readonly row: number;
}

export interface CallPair extends Both<PlacedCall | undefined> {
  /** For an item of an edited loop that has no counterpart: another item of its task on the other side. */
  readonly fellow?: Call | undefined;
}
