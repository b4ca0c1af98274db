/**
 * Runs `lint` on the two sides of a comparison, so that `diff --fail-on` can tell the findings that a change brings
 * from those that were there before. It uses the files and inventories that the sides have already loaded. The new side
 * is linted at once, and the old side only on request.
 * Loads late: only `--fail-on`, which is called the *gate*, needs it.
 */
import type { OpenOptions } from '../../analysis/analysis.js';
import { isMixed } from '../../ansible/environments/environment.js';
import { sortDiagnostics } from '../../ansible/layers/open-inventory.js';
import { isOldCore } from '../../ansible/plugin-setup/python-packages.js';
import { once } from '../../base/data/memo.js';
import { runSteps } from '../../base/data/steps.js';
import { secretsOf } from '../../base/diagnostics/conceal.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { identify } from '../../base/diagnostics/folding.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { overlapTest } from '../../base/source/ranges.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Span } from '../../base/source/source.js';
import { listLeftOut } from '../../inventory/model/disabled-hosts.js';
import { everything } from '../../inventory/resolve/select.js';
import { validatePath } from '../../inventory/pipeline.js';
import type { GateWarning } from '../model/gate-warning.js';
import type {
  LintedSide,
  LinterRequest,
  LintFinding,
  SideLinter,
  SideToLint,
} from './side-linter.js';
import { adaptRules } from '../../lint/adapt-rules.js';
import { nameFinding } from '../../lint/finding-names.js';
import type { RuleFinding } from '../../lint/finding.js';
import { lintedOf } from '../../lint/linted.js';
import { lintOptionsFor } from '../../lint/neighbours.js';
import { openInputs, openInputsWithoutHosts } from '../../lint/open-inputs.js';
import {
  openLintedProject,
  openProjectRules,
  type PlaybookChoice,
} from '../../lint/plays/open-project.js';
import { lintRules, recordOf } from '../../lint/records/all-records.js';
import type { LintInputs, LintRule } from '../../lint/rule.js';
import { collectFindings } from '../../lint/run-rules.js';
import { readConfiguredLevels, readSettings, type LintSettings } from '../../lint/settings.js';
import { withDisabledHosts } from '../../lint/with-disabled.js';
import { mergeOtherSources } from '../../lint/other-sources.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { realPathOn, nameOn, listSourcePaths, areHostsKnown } from '../plays/play-side.js';

/** What the rules get for a side. */
interface OpenedSide {
  readonly side: SideToLint;
  readonly inputs: LintInputs;
  /** The diagnostics that exist before any rule runs, such as those from reading its inventory. */
  readonly earlier: readonly Diagnostic[];
  readonly settings: LintSettings;
}

/** `reading` says how Ansible has read the sources of the sides. */
export async function openSideLinter(
  { sides, others: warningsOfDiff }: LinterRequest,
  reading: OpenOptions,
): Promise<SideLinter> {
  const openedNew = await openSide(sides.new, reading);
  // The warnings that `diff` has found itself can be turned off like findings, by a comment or a configured level. So
  // each goes through `lint` as a diagnostic without a message, and is kept if its code and place come out in `warned`.
  const asDiagnostic = ({ code, span }: GateWarning): Diagnostic => diagnostic(code, span, '');
  // Collects the rules that warn on the new side. The old side is first linted with only these, which is faster and
  // usually enough.
  const rulesWithFindings = new Set<LintRule>();
  const { warned, ...current } = lintSide(
    { ...openedNew, earlier: [...openedNew.earlier, ...warningsOfDiff.map(asDiagnostic)] },
    lintRules.map((rule) => watchRule(rule, () => rulesWithFindings.add(rule))),
  );
  const codesOfDiff = new Set(warningsOfDiff.map(({ code }) => code));
  // Both sides are judged by the levels that the new side configures.
  const openOld = once(async (): Promise<OpenedSide> => {
    const old = await openSide(sides.old, reading);
    return { ...old, settings: { ...old.settings, levelOf: openedNew.settings.levelOf } };
  });
  return {
    current: {
      ...current,
      // The warnings of `diff` are taken out again, and those that have not been turned off are returned as `others`.
      findings: current.findings.filter(({ code }) => !codesOfDiff.has(code)),
      others: warningsOfDiff.filter((warning) => warned.has(identify(asDiagnostic(warning)))),
    },
    isAboutAbsence: (code) => recordOf(code).about === 'absence',
    isAboutUnreadableFile: (code) => recordOf(code).about === 'unreadable file',
    lintOld: async (rules) =>
      lintSide(await openOld(), rules === 'all' ? lintRules : [...rulesWithFindings]),
  };
}

/** The same rule, which calls `onWarning` when it finds more than a hint. */
function watchRule(rule: LintRule, onWarning: () => void): LintRule {
  return {
    ...rule,
    *find(inputs) {
      for (const finding of rule.find(inputs)) {
        if (finding !== undefined && finding.diagnostic.severity !== 'hint') onWarning();
        yield finding;
      }
    },
  };
}

/**
 * Prepares the inputs of the rules in one of three ways: without hosts, for a typed inventory (this tool's own format),
 * or for an ordinary one.
 */
async function openSide(side: SideToLint, reading: OpenOptions): Promise<OpenedSide> {
  const { inventory, environment, root } = side;
  const { files, loaded: typed } = inventory;
  const { isNamed, playbooks } = side.project();
  // Which playbooks are linted: those of `--playbook`, or with an empty list, all that are found.
  const choice = {
    playbooks: isNamed ? playbooks.map(({ path }) => path) : [],
    playbookDir: reading.playbookDir,
    opened: { root, inventoryFiles: listSourcePaths(side) },
  };
  const settings = readConfiguredLevels(files.system);
  // If made-up hosts stand in for unknown ones, the rules that need hosts do not run.
  if (!areHostsKnown(side) || environment === undefined) {
    const { inventoryFolders } = inventory.readSettings(undefined);
    const folder = inventoryFolders.find((path) => isWithin(root, path)) ?? root;
    const project = openLintedProject(files, [folder], choice);
    return { side, settings, inputs: openInputsWithoutHosts(files, folder, project), earlier: [] };
  }
  if (typed !== undefined) return await openTypedSide(side, choice, reading);
  const project = openLintedProject(files, environment.sources, choice);
  return {
    side,
    settings,
    inputs: openInputs(inventory, inventory.select(everything).value, project),
    earlier: side.diagnostics.filter(({ code }) => code.startsWith('import/')),
  };
}

/** Resolves a typed inventory once more, because `lint` reads its comments, and also judges its disabled hosts. */
async function openTypedSide(
  side: SideToLint,
  choice: PlaybookChoice,
  reading: OpenOptions,
): Promise<OpenedSide> {
  const { inventory, environment } = side;
  const { files, path } = inventory;
  const validated = validatePath(files.system, path, everything, { store: files.store() });
  // In a mixed environment, Ansible merges the typed inventory with other sources, and the rules get the result as
  // `merged`. The side's inventory is that result already, but lacks the disabled hosts. If there are any, the sources
  // are merged again, this time with those hosts.
  const hasDisabledHosts = listLeftOut(validated.loaded.inventory).length > 0;
  const otherSources =
    validated.valid && environment && isMixed(environment) && hasDisabledHosts
      ? await mergeOtherSources(files, validated, environment, reading)
      : { merged: inventory.merged && inventory };
  const { project } = adaptRules(openProjectRules(files, [path], choice), otherSources);
  const resolution = withDisabledHosts(validated);
  const options = { ...lintOptionsFor(files.system, validated, []), project };
  return {
    side,
    settings: readSettings(validated.loaded.workspace, project.levels),
    inputs: validated.valid
      ? { typed: lintedOf(resolution, options), ...project.openInputs(resolution) }
      : {},
    earlier: validated.diagnostics,
  };
}

/**
 * Runs the rules on one side, and keeps the warnings and errors. `warned` has the key of each, as `identify` gives it.
 */
function lintSide(
  { side, inputs, earlier, settings }: OpenedSide,
  rules: readonly LintRule[],
): LintedSide & { readonly warned: ReadonlySet<string> } {
  const { files } = side;
  const realPath = (path: string): string => realPathOn(side, path);
  const { findings, secrets } = runSteps(
    collectFindings(inputs, { settings, realPath, earlier }, rules),
  );
  const version = inputs.code?.coreVersion ?? '';
  const isOnNewCore = version !== '' && !isOldCore(version);
  // A finding about this machine, or about a version of Ansible that the project does not use, must not fail a gate.
  const warnings = findings.filter(
    ({ diagnostic: { code, severity }, needsNewCore = false }) =>
      severity !== 'hint' && recordOf(code).about !== 'machine' && (!needsNewCore || isOnNewCore),
  );
  const diagnostics = warnings.map((finding) => finding.diagnostic);
  // A finding must not quote a secret, so each is told whether its place overlaps one.
  const isSensitive = overlapTest([
    ...secrets,
    ...secretsOf(sortDiagnostics(side.inventory, diagnostics)),
  ]);
  const isSecret = (span: Span): boolean =>
    isEncrypted(files, span.source.path) || isSensitive(span);
  // A rule may report the same position once for each host, and once for each link to the file.
  const distinctFindings = firstOfEach(
    warnings.map((finding) => toLintFinding(side, finding, isSecret)),
    ({ code, span, text }) => `${code} ${realPath(span.source.path)} ${span.start} ${text}`,
  );
  const unreadable = diagnostics.filter(({ code }) => recordOf(code).about === 'unreadable file');
  return {
    findings: distinctFindings,
    unreadable: new Set(unreadable.map(({ span }) => span.source.path)),
    warned: new Set(diagnostics.map(identify)),
  };
}

/** Whether a file is encrypted in Git, even if it can be read here. */
function isEncrypted(files: SideToLint['files'], path: string): boolean {
  const stored = files.read(path);
  return (stored.ok && isVaultText(stored.value.text)) || files.isUnlocked(path);
}

/** Converts a finding for the review. A file name such as `HEAD:site.yml` loses its revision. */
function toLintFinding(
  side: SideToLint,
  finding: RuleFinding,
  isSecret: (span: Span) => boolean,
): LintFinding {
  const { code, span, forGate, severity } = finding.diagnostic;
  const { source } = span;
  const name = source.path === '' ? source.name : nameOn(side, source.path);
  const hasRevision = source.name.endsWith(`:${name}`);
  return {
    code,
    span: hasRevision ? { ...span, source: { ...source, name } } : span,
    isError: severity === 'error',
    description: forGate?.cause,
    ...nameFinding(finding, isSecret),
  };
}
