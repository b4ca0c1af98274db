/** Makes Ansible's own warnings fit among the findings: it names no invalid group, and repeats what a rule explains. */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { positionAt } from '../../base/source/position.js';
import { textAt } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, LintedHosts, ProjectInputs } from '../inputs.js';
import { outlineInventories } from './scanned-file.js';
import { indexSecondNames } from '../../inventory/model/tag-groups.js';

const aboutNames: readonly Code[] = ['lint/replaced-by-ansible', 'lint/missing-prefix'];

export function reviseAnsibleWarnings(
  findings: readonly RuleFinding[],
  { files, hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const byLine = groupedBy(
    findings.map((finding) => finding.diagnostic).filter(({ code }) => aboutNames.includes(code)),
    identifyLine,
  );
  const dottedByFile = groupedBy(
    findings.map((finding) => finding.diagnostic).filter(({ code }) => code === 'lint/dotted-name'),
    ({ span }) =>
      `${textAt(span).replaceAll(/["']/g, '').split(/\s*=/, 1).join()} ${span.source.path}`,
  );
  const isAboutGroups = ({ code, message }: Diagnostic): boolean =>
    code === 'import/ansible-warning' &&
    message.includes('Invalid characters were found in group names');
  const first = findings.find((finding) => isAboutGroups(finding.diagnostic));
  return findings.flatMap((finding) => {
    const { diagnostic: warning } = finding;
    if (warning.code !== 'import/ansible-warning') return finding;
    if (files && hosts && isAboutGroups(warning))
      return finding === first ? nameInvalidGroups(warning, files, hosts) : [];
    // A typed inventory has this code for the same mistake.
    if (warning.message.includes('both group and host with same name'))
      return { ...finding, diagnostic: { ...warning, code: 'check/group-like-host' } };
    const invalid = /variable with invalid name '(.+)'/.exec(warning.message)?.[1];
    if (invalid !== undefined)
      return {
        ...finding,
        explainedBy: dottedByFile.get(`${invalid} ${warning.span.source.path}`) ?? [],
      };
    if (!warning.message.includes('reserved name')) return finding;
    return { ...finding, explainedBy: byLine.get(identifyLine(warning)) ?? [] };
  });
}

function identifyLine({ span }: Diagnostic): string {
  return `${positionAt(span.source, span.start).line} ${span.source.path}`;
}

/** A group that a script or plugin provides is reported where Ansible's warning is. */
function nameInvalidGroups(
  warning: Diagnostic,
  { scanned }: LintedFiles,
  { inventory }: LintedHosts,
): readonly RuleFinding[] {
  const groups = new Set(inventory.listGroups().map(({ name }) => name));
  const outline = outlineInventories(scanned, groups);
  const { renamesGroups } = inventory.readSettings(undefined);
  const describe = (names: readonly string[]): string =>
    `${agreeing(names, 'the group', 'the groups')} ${someNames(names)} ${agreeing(names, 'has', 'have')} invalid characters, which Ansible ${renamesGroups ? 'replaces with `_`' : 'warns of on every run'}`;
  const help = `use only letters, digits and \`_\`, with no digit first, or set \`force_valid_group_names = ${renamesGroups ? 'silently' : 'ignore'}\` in ansible.cfg`;
  const forGate = { cause: 'The name of a group has characters that Ansible calls invalid.' };
  const secondNames = inventory.loaded && indexSecondNames(inventory.loaded.inventory);
  const findings = [...groups].flatMap((group) => {
    if (secondNames?.has(group) === true) return [];
    const { mentions } = outline.of({ kind: 'group', name: group });
    const item = (mentions.find(({ role }) => role !== 'member') ?? mentions[0])?.item;
    const name = (item?.form === 'ini' ? item.key?.split(':')[0] : item?.key) ?? group;
    if (!/^\p{Nd}|[^\p{L}\p{N}_]/u.test(name)) return [];
    const span = item ?? warning.span;
    return {
      diagnostic: diagnostic(warning.code, span, describe([name]), { help, forGate }),
      fold: { key: span.source.path, name, describe },
    };
  });
  return findings.length > 0 ? findings : [{ diagnostic: warning }];
}
