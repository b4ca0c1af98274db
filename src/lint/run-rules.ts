/**
 * Runs the rules that `records/` lists, and treats all findings alike: comments silence them, then the
 * settings give them their levels, and then those with one cause are folded.
 * If one mistake breaks two rules, only the finding that names the cause is reported. The other stays if it is
 * an error, if its level is higher, or if the first is turned off. A comment that silences the first hides the
 * other only if that is a hint. A finding in an installed role gets other advice (`installed-advice.ts`).
 */
import type { Steps } from '../base/data/steps.js';
import { secretsOf } from '../base/diagnostics/conceal.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import { foldFindings, identify } from '../base/diagnostics/folding.js';
import { mistakeCodes } from '../base/diagnostics/lint-codes.js';
import type { Span } from '../base/source/source.js';
import { applyLevels } from './apply-levels.js';
import { plain, type Finding, type RuleFinding } from './finding.js';
import { adviseOnInstalled, adviseOnInstalledWinner } from './installed-advice.js';
import type { LintInputs, LintRule } from './rule.js';
import { asHint } from './seriousness.js';
import { levelUnreadSource, type LintSettings } from './settings.js';
import { sharedRules } from './share-rules.js';
import { createSilencer } from './silencer.js';
import { createElsewhereTest } from './unchecked-comments.js';
import { isKeptOut } from './unread-sources.js';
import { reviseAnsibleWarnings } from './written/ansible-warnings.js';
import { withoutSecretHosts } from './written/assigned-secrets.js';

interface RunOptions {
  readonly settings: LintSettings;
  readonly realPath: (path: string) => string;
  /** The warnings from reading the inventory. They count as findings. */
  readonly earlier?: readonly Diagnostic[];
  /** What the caller prints together with the findings. It has its levels already. */
  readonly printed?: readonly Diagnostic[];
}

/** The findings of a run before they are folded. */
interface Unfolded {
  readonly findings: readonly RuleFinding[];
  /** The parts of files that no excerpt may show. */
  readonly secrets: readonly Span[];
}

export function* runRules(inputs: LintInputs, options: RunOptions): Steps<Finding[]> {
  const { findings, secrets } = yield* collectFindings(inputs, options, sharedRules);
  const fixes = new Map(findings.map(({ diagnostic, fix }) => [diagnostic, fix]));
  const folded = foldFindings(findings);
  const foldedFixes = folded.map((finding) => fixes.get(finding));
  const hosts = inputs.hosts?.inventory.listHosts() ?? [];
  return withoutSecretHosts(folded, hosts).map((shown, index) => ({
    diagnostic:
      secrets.length === 0 ? shown : { ...shown, secrets: [...(shown.secrets ?? []), secrets] },
    fix: foldedFixes[index],
  }));
}

/** Runs `rules`, and applies the comments and levels. */
export function* collectFindings(
  inputs: LintInputs,
  { settings, realPath, earlier = [], printed = [] }: RunOptions,
  rules: readonly LintRule[],
): Steps<Unfolded> {
  const ofTyped: RuleFinding[] = [];
  const ofProject: RuleFinding[] = earlier.map(plain);
  for (const { needs, find } of rules) {
    for (const finding of find(inputs)) {
      if (finding === undefined) yield undefined;
      else (needs.includes('typed') ? ofTyped : ofProject).push(finding);
    }
    yield undefined;
  }
  const resolution = inputs.typed?.resolution;
  const { files } = inputs;
  const commented = files === undefined ? [] : [...files.scanned, ...files.scanTasks()];
  const silencer = createSilencer(realPath, commented, resolution?.silencing ?? {});
  // The inventory has judged the variables files beside it. Its findings use their comments, and no rule repeats one.
  const ofInventory = resolution?.silencing?.unfiltered ?? [];
  silencer.filter(ofInventory.map(plain));
  const judged = new Set(ofInventory.filter(({ code }) => mistakeCodes.has(code)).map(identify));
  const isNew = ({ diagnostic }: RuleFinding): boolean => !judged.has(identify(diagnostic));
  const asInstalled = (finding: RuleFinding): RuleFinding | undefined =>
    files && adviseOnInstalled(files.use.project, finding);
  const reported = [
    // For these, the editor offers to add the comment.
    ...silencer.filter(ofTyped).map((finding) => asInstalled(finding) ?? finding),
    // A comment for one of Ansible's warnings also silences the findings that stand for it.
    ...silencer
      .filter(reviseAnsibleWarnings(silencer.filter(ofProject.filter(isNew)), inputs))
      .map(
        (finding) =>
          asInstalled(finding) ??
          (files ? adviseOnInstalledWinner(files.use.project, finding) : finding),
      ),
  ];
  const ofSettings = [
    ...silencer
      .checkComments(createElsewhereTest(inputs))
      .map((finding) => asInstalled(finding) ?? finding),
    ...settings.diagnostics.map(plain),
  ];
  // A script or plugin that is not run, or a source that is kept out of Git, is a limit of this check, and no fault of the project.
  const unreadSources = (inputs.hosts?.inventory.unreadSources ?? []).map((error) =>
    error.code === 'import/needs-running' ||
    (files && isKeptOut(files.use.project.files.all, error.span.source.path))
      ? asHint(error)
      : error,
  );
  const levelled = [
    ...unreadSources.flatMap((error) => levelUnreadSource(error, settings)).map(plain),
    ...applyLevels<RuleFinding>([...reported, ...ofSettings], settings, printed),
  ];
  return { findings: levelled, secrets: secretsOf(ofProject.map(({ diagnostic }) => diagnostic)) };
}
