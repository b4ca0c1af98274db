/**
 * Gathers the warnings of one inventory: the new findings of `lint`, and those that `diff` finds itself. It leaves
 * out what the new side accepts, what is no part of the repository, and what the review says elsewhere.
 * Loads late: only `--fail-on warning` needs it.
 */
import { join } from 'node:path';
import type { Files } from '../ansible/files/files.js';
import { maxEntries } from '../analysis/playbooks/project-files.js';
import { walkProject } from '../analysis/playbooks/project-walk.js';
import { hasWord } from '../analysis/playbooks/word-search.js';
import { varsKinds } from '../inventory/vars-files/vars-folder.js';
import { once } from '../base/data/memo.js';
import { byCodeUnit } from '../base/data/order.js';
import { summarizeCode } from '../base/diagnostics/catalogue.js';
import { isWithin } from '../base/source/relative-path.js';
import { isNowhere, textAt } from '../base/source/source.js';
import { listLeftOut } from '../inventory/model/disabled-hosts.js';
import { mapBoth, type Both } from './both.js';
import type { Comparison } from './comparison.js';
import { keepDistinct } from './distinct-warnings.js';
import type { DescribedWarning, GateWarning } from './gate-warning.js';
import { findNewFindings } from './new-findings.js';
import type { ChangedFile } from './plays/changed-files.js';
import type { ChangedFiles } from './account/unclaimed-files.js';
import type { PlaySide } from './plays/play-side.js';
import type { LintFinding, OpenLinter } from './side-linter.js';
import type { LoadedSide, SideOrigin } from './sides/side.js';
import { withoutOfferedSlip } from './warnings/offered-slips.js';
import { listProjectWarnings } from './warnings/project-warnings.js';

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
  /** The warnings from the comparison of calls. */
  readonly ofCalls: readonly GateWarning[];
}

export async function listWarnings(
  sides: Both<PlaySide>,
  { openLinter, machine, origins, loaded }: WarningRequest,
  { comparison, changed, ofCalls }: ComparedChange,
): Promise<readonly DescribedWarning[]> {
  const others = listProjectWarnings(sides, { changed, ofCalls });
  const causes = [changed.reachable, changed.owners, changed.sources, comparison.changes, others];
  if (causes.every(({ length }) => length === 0)) return [];
  const linter = await openLinter({
    sides: mapBoth(sides, (side, key) => ({
      ...side,
      environment: origins[key].environment,
      diagnostics: loaded[key].diagnostics,
    })),
    others,
  });
  const isOwn = (warning: GateWarning): boolean => isInRepository(origins.new, warning);
  // The other files are linted with their own settings.
  const candidates = linter.current.findings.filter(
    (finding) => isOwn(finding) && isWithin(sides.new.borrower ?? '/', finding.span.source.path),
  );
  const added = await findNewFindings(sides, linter, candidates);
  const isInIgnoredFile = createIgnoredTest(machine, origins.new, sides.new.root);
  const isExcused = ({ code, text }: Pick<LintFinding, 'code' | 'text'>): boolean =>
    linter.isAboutAbsence(code) && isInIgnoredFile(text);
  const warnings = [
    ...added.filter((finding) => !isExcused(finding)),
    ...linter.current.others
      .filter(isOwn)
      .filter(({ code, subject = '' }) => !isExcused({ code, text: subject })),
  ];
  const hide = createNameHider(origins.new, sides.new);
  return keepDistinct(warnings, comparison, linter)
    .map(hide)
    .map((warning) => withoutOfferedSlip(sides, warning))
    .map(describe)
    .sort(
      ({ span: left }, { span: right }) =>
        byCodeUnit(left.source.path, right.source.path) || left.start - right.start,
    );
}

/** False for a private source, the variables files beside one, and an installed role. */
function isInRepository(origin: SideOrigin, { span }: GateWarning): boolean {
  const { path } = span.source;
  return !(
    isNowhere(span) ||
    origin.privateSources?.paths.some((source) => isWithin(source, path)) === true ||
    origin.isIgnored?.(path) === true ||
    origin.isForeign?.(path) === true
  );
}

/** Returns a test for a name that is mentioned in a file of this machine which Git ignores. That file may set the name. */
function createIgnoredTest(
  machine: Files,
  { isIgnored, isInstalled }: SideOrigin,
  root: string,
): (name: string) => boolean {
  const listTexts = once(() =>
    listProjectFiles(machine, root)
      .filter((path) => isIgnored?.(path) === true && !isInstalled(path))
      .filter((path) => /\.(?:ya?ml|json|j2)$|\/(?:group|host)_vars\/[^.]+$/.test(path))
      .map((path) => machine.read(path))
      .flatMap((source) => (source.ok ? source.value.text : [])),
  );
  return (name) => name !== '' && listTexts().some((text) => hasWord(text, name));
}

function listProjectFiles(machine: Files, root: string): readonly string[] {
  const { files, varsParents } = walkProject(machine, root);
  const varsFolders = varsParents.flatMap((parent) => varsKinds.map((kind) => join(parent, kind)));
  return [...files, ...machine.walk(varsFolders, { maxEntries }).files];
}

/** Beside a private source, a name of a host or group is shown only if the place of the warning has it. */
function createNameHider(
  { privateSources }: SideOrigin,
  { inventory }: PlaySide,
): (warning: GateWarning) => GateWarning {
  if (privateSources === undefined) return (warning) => warning;
  const names = new Set([
    ...inventory.listHosts(),
    ...(inventory.loaded ? listLeftOut(inventory.loaded.inventory) : []).map(({ name }) => name),
    ...inventory.listGroups().map(({ name }) => name),
  ]);
  return (warning) => {
    const show = (name: string | undefined): string | undefined =>
      name !== undefined && names.has(name) && !hasWord(textAt(warning.span), name)
        ? undefined
        : name;
    return { ...warning, subject: show(warning.subject), suggestion: show(warning.suggestion) };
  };
}

/** Takes only the fields that may be published. */
function describe(warning: GateWarning): DescribedWarning {
  const { code, span, subject, suggestion, remark, description = summarizeCode(code) } = warning;
  return { code, span, subject, suggestion, remark, description };
}
