/**
 * Tells the user what `lint` could not check, with one hint for each kind of cause:
 *
 *     roles:
 *       - mail    # not installed, so its variables are not checked
 *
 * A *gap* is such a playbook, role or file, which a play needs and which could not be read. A playbook that cannot be
 * parsed gets a finding of its own; `broken-files.ts` reports other such files.
 * The roles that Ansible would not find, and whose folder this tool has guessed, are reported here too.
 * Hints with the same `fold.key` are later printed as one, whose message `fold.describe` gives.
 */
import { listRoleUses } from '../../analysis/search/role-uses.js';
import { adviseOnSettings, dismissGuesses } from '../../analysis/playbooks/needed-setting.js';
import { inAbsentSubmodules } from '../../analysis/playbooks/absent-submodules.js';
import { realFileOf, type Project } from '../../analysis/playbooks/model.js';
import { maxLength, type Gap } from '../../analysis/playbooks/project-files.js';
import { findYamlFault } from '../../analysis/playbooks/refusals/yaml-faults.js';
import { displayName } from '../../base/source/display-name.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { someNames } from '../../base/text/some-names.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles } from '../inputs.js';
import { yieldToSlip } from './absent-files.js';
import { listGaps, listInvalidPlaybooks } from './play-gaps.js';
import { isThirdParty } from './third-party.js';
import { listUnloadableFiles, mayBeNeverLoaded } from './unloadable-files.js';

/** For each kind of gap that is reported: what the message says of several of them, and the help. */
const reportedGaps: Readonly<
  Partial<Record<Gap['kind'], readonly [plural: string, help: string]>>
> = {
  'missing-role': [
    'are roles that are not installed',
    'install the roles, so that their variables are checked too',
  ],
  'missing-playbook': ['are playbooks that were not found', 'install or restore the playbooks'],
  invalid: ['cannot be read', 'fix the files, so that they are checked too'],
  limit: ['were not read to the end', 'name the playbooks with `--playbook`'],
};

export function findUnreadPlayFiles({ project }: LintedFiles): readonly RuleFinding[] {
  return [...reportGaps(project), ...reportGuesses(project)];
}

/**
 * Reports the guessed roles. They get the same code as missing roles, so that a project whose check fails on one kind
 * fails on both.
 */
function reportGuesses(project: Project): readonly RuleFinding[] {
  const hints = new Map<string, RuleFinding>();
  const uses = listRoleUses(project);
  // These hints name the guesses, so the general notices about them are withdrawn.
  dismissGuesses(
    project.files.system,
    uses.map(({ role }) => role),
  );
  for (const { role, node } of uses) {
    const { name, path, needs } = role;
    // `needs` is set only for a guessed role. It is the entry that the search path in `ansible.cfg` lacks.
    if (needs === undefined) continue;
    const help = adviseOnSettings([needs]);
    const place = displayName(project.files.system, path);
    const message = `Ansible does not find the role \`${name}\`; it was guessed to be \`${place}\``;
    const describe = (names: readonly string[]): string =>
      `${someNames(names)} are roles that Ansible does not find; they were guessed to be in \`${displayName(project.files.system, needs.folder) || '.'}\``;
    memo(hints, `${name}\n${help}`, () => ({
      diagnostic: diagnostic('lint/not-checked', node, message, { help }),
      fold: { key: help, name, describe, isBrief: true },
    }));
  }
  return [...hints.values()];
}

function reportGaps(project: Project): readonly RuleFinding[] {
  return listGaps(project).flatMap((gap) => {
    const { kind, name, span, message, submodule } = gap;
    if (isBrokenPlaybook(project, gap)) {
      const { path } = span.source;
      const isCertainFailure =
        findYamlFault(project.files.all, path) !== undefined && !mayBeNeverLoaded(project, path);
      const finding = diagnostic(
        'lint/broken-playbook',
        span,
        `the playbook ${message}, so Ansible cannot run it`,
        { help: 'pass the file to `lint` to see the error' },
      );
      return { diagnostic: finding, isCertainFailure };
    }
    // `broken-files.ts` reports this file.
    if (kind === 'invalid' && listUnloadableFiles(project).has(realFileOf(project, span)))
      return [];
    // The message on a submodule that is not checked out has the command for that, so it needs no help.
    const [plural, help] =
      submodule === undefined ? (reportedGaps[kind] ?? []) : [inAbsentSubmodules];
    // The other kinds of gaps are not reported. Nor are this tool's own roles, which read no variable that users name.
    if (plural === undefined || name.startsWith('inventory_script.core.')) return [];
    const describe = (names: readonly string[]): string => `${someNames(names)} ${plural}`;
    return {
      diagnostic: diagnostic('lint/not-checked', span, message, { help }),
      fold: { key: plural, name, describe, isBrief: true },
      // A finding that calls the name of the role misspelled replaces this hint.
      ...(kind === 'missing-role' && yieldToSlip(span, name)),
    };
  });
}

/**
 * Whether a gap is one of the project's own playbooks, and is not text or not valid YAML. A file that cannot
 * be opened may be no playbook at all.
 */
function isBrokenPlaybook(project: Project, { kind, span }: Gap): boolean {
  const { files } = project;
  const { path } = span.source;
  if (kind !== 'invalid' || !listInvalidPlaybooks(project).has(path) || isThirdParty(project, path))
    return false;
  const read = files.all.read(path, maxLength);
  return read.ok ? files.parseIf(path).root === undefined : read.error.failure === 'not-text';
}
