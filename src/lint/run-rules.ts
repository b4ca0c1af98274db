/**
 * Runs the rules that `records/` lists, and takes their findings through these steps:
 *
 * 1. Ignore comments silence findings (`silencer.ts`).
 * 2. A finding in an installed role gets other advice (`installed-advice.ts`).
 * 3. Findings get their configured levels, and one that another explains is dropped (`apply-levels.ts`).
 * 4. Findings with one cause are joined into one, which is called folding.
 *
 * A *typed* inventory is one in this tool's own format, not in Ansible's. It has already been checked by `validate`.
 */
import type { Steps } from '../base/data/steps.js';
import { secretsOf } from '../base/diagnostics/conceal.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import { foldFindings, identify } from '../base/diagnostics/folding.js';
import { mistakeCodes } from '../base/diagnostics/lint-codes.js';
import type { Span } from '../base/source/source.js';
import { applyLevels } from './apply-levels.js';
import { plain, type Finding, type RuleFinding } from './finding.js';
import { adviseOnInstalled } from './installed-advice.js';
import { lintRules } from './records/all-records.js';
import type { LintInputs, LintRule } from './rule.js';
import { asHint } from './seriousness.js';
import { levelUnreadSource, type LintSettings } from './settings.js';
import { createSilencer } from './silencer.js';
import { createElsewhereTest } from './unchecked-comments.js';
import { isKeptOut } from './unread-sources.js';
import { reviseAnsibleWarnings } from './written/ansible-warnings.js';
import { withoutSecretHosts } from './written/assigned-secrets.js';
import type { Silencing } from '../inventory/resolve/add-warnings.js';

interface RunOptions {
  readonly settings: LintSettings;
  readonly realPath: (path: string) => string;
  /** The warnings from reading the inventory. They count as findings. */
  readonly earlier?: readonly Diagnostic[];
  /** The diagnostics that the caller prints together with the findings. They have their levels already. */
  readonly printed?: readonly Diagnostic[];
}

/** The findings of a run before they are folded. */
interface Unfolded {
  readonly findings: readonly RuleFinding[];
  /** The parts of files that no excerpt may show. */
  readonly secrets: readonly Span[];
}

/** Runs all rules, folds their findings, and marks the secrets that no message or excerpt may show. */
export function* runRules(inputs: LintInputs, options: RunOptions): Steps<Finding[]> {
  const { findings, secrets } = yield* collectFindings(inputs, options, lintRules);
  // Folding takes and gives diagnostics without their fixes, so each fix is looked up afterwards. A joined finding is a
  // new diagnostic, and so has no fix.
  const fixes = new Map(findings.map(({ diagnostic, fix }) => [diagnostic, fix]));
  const folded = foldFindings(findings);
  const foldedFixes = folded.map((finding) => fixes.get(finding));
  const hosts = inputs.hosts?.inventory.listHosts() ?? [];
  // A line such as `ansible_password=…` in an inventory becomes the name of a host, which messages must not show.
  // Hiding it copies the diagnostics but keeps their order, so the index leads to the fix.
  return withoutSecretHosts(folded, hosts).map((diagnosticToShow, index) => ({
    diagnostic:
      secrets.length === 0
        ? diagnosticToShow
        : { ...diagnosticToShow, secrets: [...(diagnosticToShow.secrets ?? []), secrets] },
    fix: foldedFixes[index],
  }));
}

/** Runs `rules`, and applies the comments and levels. */
export function* collectFindings(
  inputs: LintInputs,
  { settings, realPath, earlier = [], printed = [] }: RunOptions,
  rules: readonly LintRule[],
): Steps<Unfolded> {
  // The findings of the rules that need a typed inventory, and all other findings.
  const typedFindings: RuleFinding[] = [];
  const projectFindings: RuleFinding[] = earlier.map(plain);
  // Each `yield` lets the caller pause or abandon the run. A slow rule asks for that by giving `undefined`.
  for (const { needs, find } of rules) {
    const findings = needs.includes('typed') ? typedFindings : projectFindings;
    for (const finding of find(inputs)) {
      if (finding === undefined) yield undefined;
      else findings.push(finding);
    }
    yield undefined;
  }
  const { files } = inputs;
  const reported = applyComments(inputs, realPath, typedFindings, projectFindings).map((finding) =>
    files ? adviseOnInstalled(files.project, finding) : finding,
  );
  // Two kinds of findings come from no rule: those about unread sources, and those about the settings of `lint`.
  const levelled = [
    ...listUnreadSources(inputs)
      .flatMap((error) => levelUnreadSource(error, settings))
      .map(plain),
    ...applyLevels<RuleFinding>(
      [...reported, ...settings.diagnostics.map(plain)],
      settings,
      printed,
    ),
  ];
  // The secrets come from `projectFindings`, which still has the silenced and dropped findings, so that those secrets
  // are hidden in all excerpts too. A secret in `typedFindings` is hidden only through its own finding.
  return {
    findings: levelled,
    secrets: secretsOf(projectFindings.map(({ diagnostic }) => diagnostic)),
  };
}

/** Returns the findings that no ignore comment silences, and the findings about invalid or unused comments. */
function applyComments(
  inputs: LintInputs,
  realPath: RunOptions['realPath'],
  typedFindings: readonly RuleFinding[],
  projectFindings: readonly RuleFinding[],
): readonly RuleFinding[] {
  const silencing: Partial<Silencing> = inputs.typed?.resolution.silencing ?? {};
  const { files } = inputs;
  const filesWithComments = files === undefined ? [] : [...files.scanned, ...files.scanTasks()];
  const silencer = createSilencer(realPath, filesWithComments, silencing);
  // `filter` also marks each comment that matches as used. The warnings of `validate` pass through it only for that.
  const validateWarnings = silencing.unfiltered ?? [];
  silencer.filter(validateWarnings.map(plain));
  // No rule may repeat a likely mistake that `validate` has reported, or that a comment has accepted there.
  const alreadyReported = new Set(
    validateWarnings.filter(({ code }) => mistakeCodes.has(code)).map(identify),
  );
  const isNew = ({ diagnostic }: RuleFinding): boolean =>
    !alreadyReported.has(identify(diagnostic));
  // Ansible's own warnings, which are among `projectFindings`, are reworded or replaced with findings at better places.
  // The silencer runs before and after that, so that a comment works at either place.
  const revised = reviseAnsibleWarnings(silencer.filter(projectFindings.filter(isNew)), inputs);
  const remaining = silencer.filter([...typedFindings, ...revised]);
  // A comment that has silenced nothing is not reported if another run may need it, as for another inventory.
  const mayBeUsedElsewhere = createElsewhereTest(inputs);
  return [...remaining, ...silencer.checkComments(mayBeUsedElsewhere)];
}

/**
 * The errors about sources of the inventory that were not read. The error becomes a hint for a script or plugin that
 * was not run, and for a missing source that Git ignores.
 */
function listUnreadSources({ files, hosts }: LintInputs): readonly Diagnostic[] {
  return (hosts?.inventory.unreadSources ?? []).map((error) => {
    const isExcused =
      error.code === 'import/needs-running' ||
      (files && isKeptOut(files.project.files.all, error.span.source.path));
    return isExcused ? asHint(error) : error;
  });
}
