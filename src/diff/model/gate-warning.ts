/**
 * The warnings of `diff --fail-on warning`: what a change introduces that is probably a mistake, such as a
 * misspelled variable. Only a `DescribedWarning` may be published.
 */
import type { Code } from '../../base/diagnostics/codes.js';
import type { Span } from '../../base/source/source.js';
import type { FileWrite } from '../../analysis/host-files/model.js';
import type { FailureReason, NameReason } from './reasons.js';

export interface GateWarning {
  /** The comments and levels of `lint` accept it by this code. */
  readonly code: Code;
  /** Its place on the new side. */
  readonly span: Span;
  /** Set if the mistake lies elsewhere, such as in the template of the task at `span`. */
  readonly cause?: Span | undefined;
  /** The name that it is about, such as that of a variable or a role. */
  readonly subject?: string | undefined;
  /** The written file that it is about. Its path may hold a secret, and becomes the subject only when it is published. */
  readonly write?: FileWrite;
  /** The name that was probably meant. */
  readonly suggestion?: string | undefined;
  /** A sentence of `lint` on what is wrong. It takes the place of the code's first sentence in the catalogue. */
  readonly description?: string | undefined;
  readonly reason?: FailureReason | NameReason;
}

/** A warning as a review lists it. */
export interface DescribedWarning extends Omit<GateWarning, 'write' | 'reason'> {
  readonly description: string;
  /** A sentence beside the description of the code, such as what may still set a name. It quotes no value and no host. */
  readonly remark?: string | undefined;
}
