/**
 * Gathers the warnings of one inventory for `diff --fail-on warning`: the findings of `lint` that the old side lacks,
 * such as a newly misspelled variable, and the warnings that the comparison has found itself. It leaves out those that
 * the new side turns off, and those in files that are no part of the repository.
 * Loads late: only `--fail-on warning` needs it.
 */
import type { Files } from '../../ansible/files/files.js';
import { maxEntries } from '../../analysis/playbooks/project-files.js';
import { walkProject } from '../../analysis/playbooks/project-walk.js';
import { hasWord } from '../../analysis/playbooks/word-search.js';
import { once } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import { isNowhere } from '../../base/source/source.js';
import { mapBoth, type Both } from '../model/both.js';
import type { Comparison } from '../model/comparison.js';
import type { GateWarning } from '../model/gate-warning.js';
import { findNewFindings } from './new-findings.js';
import type { ChangedFile } from '../plays/changed-files.js';
import type { ChangedFiles } from '../account/unclaimed-files.js';
import type { PlaySide } from '../plays/play-side.js';
import type { LintFinding, OpenLinter, SideLinter } from './side-linter.js';
import type { LoadedSide, SideOrigin } from '../sides/side.js';
import { listProjectWarnings } from '../warnings/project-warnings.js';
import { varsFoldersIn } from '../../analysis/vars-use/vars-paths.js';
import { readText } from '../../ansible/files/read-text.js';

export interface WarningRequest {
  readonly openLinter: OpenLinter;
  /** The files of this machine, also those that Git ignores. */
  readonly machine: Files;
  readonly origins: Both<SideOrigin>;
  readonly loaded: Both<LoadedSide>;
}

interface ComparedChange {
  readonly comparison: Comparison;
  readonly changed: ChangedFiles & { readonly sources: readonly ChangedFile[] };
  /** The warnings from the comparison of the evaluated tasks. */
  readonly ofCalls: readonly GateWarning[];
}

export interface FoundWarnings
  extends Pick<Comparison, 'loadFailures'>, Pick<SideLinter, 'isAboutUnreadableFile'> {
  /** They may repeat each other, or one of the `loadFailures`. */
  readonly warnings: readonly GateWarning[];
  readonly hasPrivateSources: boolean;
}

/** Undefined if the change touches nothing that could cause a warning. */
export async function listWarnings(
  sides: Both<PlaySide>,
  { openLinter, machine, origins, loaded }: WarningRequest,
  { comparison, changed, ofCalls }: ComparedChange,
): Promise<FoundWarnings | undefined> {
  const ofComparison = listProjectWarnings(sides, { changed, ofCalls });
  // Linting is skipped unless something has changed that could cause a warning: a file that a play may use, the
  // `group_vars` or `host_vars` of some group or host (`owners`), a source of the inventory, or what the comparison has
  // found.
  const causes = [
    changed.reachable,
    changed.owners,
    changed.sources,
    comparison.changes,
    ofComparison,
  ];
  if (causes.every(({ length }) => length === 0)) return undefined;
  const linter = await openLinter({
    sides: mapBoth(sides, (side, key) => ({
      ...side,
      environment: origins[key].environment,
      diagnostics: loaded[key].diagnostics,
    })),
    others: ofComparison,
  });
  const isTracked = (warning: GateWarning): boolean => isInRepository(origins.new, warning);
  // A nested project that uses the inventory of an outer one has its folder in `borrower`. Only its own files count,
  // because the others have their own settings.
  const candidates = linter.current.findings.filter(
    (finding) =>
      isTracked(finding) && isWithin(sides.new.borrower ?? '/', finding.span.source.path),
  );
  const newFindings = await findNewFindings(sides, linter, candidates);
  const isInIgnoredFile = createIgnoredTest(machine, origins.new, sides.new.root);
  // A name that seems to be missing may be set or read in a file that Git ignores.
  const isExcused = (code: LintFinding['code'], name = ''): boolean =>
    linter.isAboutAbsence(code) && isInIgnoredFile(name);
  const warnings = [
    ...newFindings.filter(({ code, text }) => !isExcused(code, text)),
    // `others` are the warnings of the comparison that the new side does not turn off.
    ...linter.current.others.filter(
      (warning) => isTracked(warning) && !isExcused(warning.code, warning.subject),
    ),
  ];
  return {
    warnings,
    loadFailures: comparison.loadFailures,
    isAboutUnreadableFile: linter.isAboutUnreadableFile,
    hasPrivateSources: origins.new.privateSources !== undefined,
  };
}

/**
 * False for a warning without a file, and for one in a file that Git does not track: a source that is kept out of Git,
 * the variables files beside it, or an installed role.
 */
function isInRepository(origin: SideOrigin, { span }: GateWarning): boolean {
  const { path } = span.source;
  return !(
    isNowhere(span) ||
    origin.privateSources?.paths.some((source) => isWithin(source, path)) === true ||
    origin.isIgnored?.(path) === true ||
    origin.isForeign?.(path) === true
  );
}

/** Matches the paths of YAML, JSON and templates, and of the variables files without an extension. */
const mayHoldVariables = /\.(?:ya?ml|json|j2)$|\/(?:group|host)_vars\/[^.]+$/;

/** Returns a test for whether a file that Git ignores on this machine mentions a name, and so may set it. */
function createIgnoredTest(
  machine: Files,
  { isIgnored, isInstalled }: SideOrigin,
  root: string,
): (name: string) => boolean {
  const listTexts = once(() => {
    const { files, varsParents } = walkProject(machine, root);
    const varsFolders = varsParents.flatMap(varsFoldersIn);
    return [...files, ...machine.walk(varsFolders, { maxEntries }).files].flatMap((path) => {
      if (isIgnored?.(path) !== true || isInstalled(path) || !mayHoldVariables.test(path))
        return [];
      return readText(machine, path);
    });
  });
  return (name) => name !== '' && listTexts().some((text) => hasWord(text, name));
}
