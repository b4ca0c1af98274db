/**
 * `lint` for a project whose hosts are not in Git. A deleted inventory looks the same, so that is an error unless the
 * user passes `--without-hosts`.
 * Loads late: most projects have an inventory.
 */
import { adviseOnStoppedSearch } from '../../ansible/environments/suggest-environments.js';
import { findMissingSource } from '../../ansible/environments/configured-sources.js';
import { describeSource, type Environment } from '../../ansible/environments/environment.js';
import { exists, findProject } from '../../ansible/environments/find-project.js';
import { listUnusualInventories } from '../../ansible/environments/find-environments.js';
import type { Files } from '../../ansible/files/files.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';
import { nowhere } from '../../base/source/source.js';
import { shellWord } from '../../base/text/shell-word.js';
import { lintWithoutHosts } from '../../lint/lint-project.js';
import type { PlaybookChoice } from '../../lint/plays/open-project.js';
import { asHint } from '../../lint/seriousness.js';
import type { CheckReport } from '../terminal/check-result.js';
import { applyStrict, distinctFindings, summarize } from './lint-report.js';

export interface Settings extends PlaybookChoice {
  readonly strict: boolean;
  /** True for `--without-hosts`. */
  readonly acceptsNoHosts: boolean;
}

const offer = 'pass `--without-hosts` to accept a check without hosts';

/** `failure` says that there is no inventory. */
export function lintOnlyPlaybooks(
  files: Files,
  folders: readonly string[],
  failure: CheckReport,
  settings: Settings,
): CheckReport {
  const findings = lintFolders(files, folders, settings);
  const errors = settings.acceptsNoHosts ? [] : explainAbsence(files, failure.diagnostics);
  return {
    ...failure,
    diagnostics: [...errors, ...findings],
    lines: [
      `playbooks and roles: ${summarize(true, findings)}`,
      'there is no inventory, so the rules that need hosts did not run',
    ],
  };
}

/** The flag is offered only if there is no inventory to name. */
function explainAbsence(files: Files, errors: readonly Diagnostic[]): readonly Diagnostic[] {
  const { system } = files;
  const folder = runFolder(system);
  if (hasReadableInventory(system)) return errors;
  const [unusual, other] = listUnusualInventories(files, folder);
  const example = unusual && `\`-i ${shellWord(describeSource(system, unusual))}\``;
  if (findMissingSource(system) === undefined) {
    const help = example
      ? `name ${other ? 'one, as with' : 'it with'} ${example}`
      : `${adviseOnStoppedSearch(system, folder) ?? 'name one with `-i FILE`'}, or ${offer}`;
    return [
      diagnostic(
        'load/not-found',
        nowhere,
        `no inventory was found${example ? ' in the usual places' : ''}`,
        { help },
      ),
    ];
  }
  return errors.map((error) => withHelp(error, example ? `try ${example}` : offer));
}

function hasReadableInventory(system: System): boolean {
  return findProject(system).environments.some(
    (environment) => exists(system, environment) && !environment.isOnlyDynamic,
  );
}

function withHelp(error: Diagnostic, more: string): Diagnostic {
  return { ...error, help: error.help === undefined ? more : `${error.help}; or ${more}` };
}

/** Makes hints of the sources that would have to run, and of those that the settings name and that are missing. */
export function acceptUnreadSources(
  system: System,
  { origin, sources }: Environment,
  findings: readonly Diagnostic[],
): readonly Diagnostic[] {
  const missing =
    origin === 'named' ? [] : sources.filter((source) => system.kindOf(source) === undefined);
  const isAccepted = ({ code, span }: Diagnostic): boolean =>
    code === 'import/needs-running' ||
    (code === 'import/ansible-failed' && missing.includes(span.source.path));
  return findings.map((finding) => (isAccepted(finding) ? asHint(finding) : finding));
}

/** Adds what the rules that need no hosts find in `folders` to a report that there is no inventory. */
export function addFindingsWithoutHosts(
  files: Files,
  folders: readonly string[],
  report: CheckReport,
  settings: Settings,
): CheckReport {
  const findings = lintFolders(files, folders, settings);
  if (findings.length === 0) return report;
  return {
    ...report,
    diagnostics: [...report.diagnostics, ...findings],
    lines: [...report.lines, `the rules that need no hosts found ${summarize(true, findings)}`],
  };
}

/** Folders of one repository share their project, so a finding may come from several. */
function lintFolders(
  files: Files,
  folders: readonly string[],
  settings: Settings,
): readonly Diagnostic[] {
  const findings = folders.flatMap((folder) => lintWithoutHosts(files, folder, settings));
  return applyStrict(distinctFindings(findings), settings.strict);
}
