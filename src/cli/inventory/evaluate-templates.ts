/**
 * The parts of `explain`, `hosts` and `report` that evaluate templates.
 * Loads late: only templates and `--evaluate` need it.
 */
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { FindResult } from '../../query/report/page-hosts.js';
import { type HostEvaluator, evaluateInPlays } from '../../analysis/answers/evaluate-in-plays.js';
import { type HostsEvaluation, evaluateHosts } from '../../query/hosts/evaluate-hosts.js';
import type { Leaf } from '../../ansible/layers/fold.js';
import type { LeafAddition } from '../../query/explain/explain-text.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import type { Subject } from '../../analysis/answers/ask-variable.js';
import { describeLeaves } from '../../query/explain/result-text.js';
import { explainTemplates } from '../../analysis/answers/explain-templates.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { isDisagreement } from '../../analysis/answer-model/agree.js';
import { notesText } from '../../query/show/notes-text.js';
import { withoutUnsafeMarks } from '../../analysis/templates/evaluate-value.js';

/** What `explain` adds to the leaves of its one host. */
export async function describeLeafResults(
  subject: Subject,
  leaves: readonly Leaf[],
  withReads: boolean,
): Promise<ReadonlyMap<Leaf, LeafAddition>> {
  return describeLeaves(await explainTemplates(subject, leaves, withReads));
}

/** For `report`. A result that has read a secret is hidden. Undefined if it is not known, or omitted. */
export function openResults(subject: Subject): Promise<FindResult> {
  return evaluateInPlays(subject, { isPublished: true }, (open): FindResult => {
    let last: { readonly host: ResolvedHost; readonly evaluator: HostEvaluator } | undefined;
    return (host, node, path) => {
      if (last?.host !== host) last = { host, evaluator: open(host) };
      const agreed = last.evaluator.evaluate(node, path);
      const result = isDisagreement(agreed) ? undefined : agreed?.result;
      return result?.value && result.obstacles.length === 0
        ? hidePlainSecrets(withoutUnsafeMarks(result.value), path)
        : undefined;
    };
  });
}

/** `hosts --evaluate`: the hosts that match, with the results of the templates that are shown. */
export async function evaluateShownHosts(
  subject: Subject,
  request: HostsEvaluation,
  warnings: readonly Diagnostic[],
): Promise<Outcome<readonly ResolvedHost[]> & { readonly notes: string }> {
  const { hosts, diagnostics, notes, isEvaluated } = await evaluateInPlays(
    subject,
    { isPublished: false },
    (open) => evaluateHosts(open, subject.shown, request),
  );
  const isOfInventory = isEvaluated && subject.play.playbooks.length === 0;
  return { value: hosts, diagnostics, notes: notesText(notes, isOfInventory, warnings) };
}
