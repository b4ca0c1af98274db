/**
 * Explains why a file may change although its lines look the same. A *hole* is a part of its content that only a run
 * knows. If `{{ ansible_hostname ~ suffix }}` is on both sides and `suffix` is edited, the hole has the same code but
 * other *inputs*, the variables and files that it has read. It then gets a remark that names `suffix` as the reason.
 */
import type { Digests } from '../../../analysis/host-files/digests.js';
import { inBrackets, type Inputs, type Segment } from '../../../analysis/host-files/model.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { shorten } from '../../../base/text/shorten.js';
import { showCode } from '../../../query/render/show-content.js';
import { mapBoth, type Both, keepUnshared } from '../../model/both.js';
import { describeReason } from './changed-inputs.js';
import { nameSome } from '../../../base/text/some-names.js';

/** Holes with the same reason share a remark. */
export function compareHoles(
  contents: Both<readonly Segment[]>,
  digests: Digests,
): readonly string[] {
  const holesByCode = mapBoth(contents, (segments) =>
    groupedBy(listUnknown(segments), ({ written }) => written),
  );
  const reasons = [...holesByCode.new].flatMap(([written, current]) => {
    const inputsOfHoles = mapBoth(
      { old: holesByCode.old.get(written) ?? [], new: current },
      (ofSide) => ofSide.map(({ inputs }) => inputs),
    );
    // `ofInputs` gives equal texts for equal inputs. This drops the holes that have an equal one on the other side.
    const differing = keepUnshared(inputsOfHoles, digests.ofInputs);
    return differing.old.length > 0 && differing.new.length > 0
      ? { written, reason: describeReason(differing) }
      : [];
  });
  return Array.from(
    groupedBy(reasons, ({ reason }) => reason),
    ([reason, alike]) =>
      `${nameSome(alike.map(({ written }) => inBrackets(shorten(showCode(written, true), 60))))} may change, because ${reason}`,
  );
}

/**
 * A hole, or a branch of an `if` or `for` that only a run decides: its code, and the variables and files that it has
 * read.
 */
interface Unknown {
  readonly written: string;
  readonly inputs: Inputs;
}

function listUnknown(segments: readonly Segment[]): readonly Unknown[] {
  return segments.flatMap((segment) => {
    if (segment.kind === 'open')
      return segment.branches.flatMap((branch) => [branch, ...listUnknown(branch.segments)]);
    return segment.kind === 'hole' ? segment : [];
  });
}
