/** Combines verdicts, which are `yes`, `no`, or `may` if only a run decides. */
import { type Verdict, lowest, negate } from '../playbooks/value.js';

export function holdsForAny(verdicts: readonly Verdict[]): Verdict {
  return negate(verdicts.map(negate).reduce(lowest, 'yes'));
}

/** The verdict on which all agree, or else `may`. Without any, it is `no`. */
export function commonVerdict(verdicts: readonly Verdict[]): Verdict {
  const [first = 'no', second] = new Set(verdicts);
  return second === undefined ? first : 'may';
}
