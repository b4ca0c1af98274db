/**
 * Revises the warnings that Ansible prints while it reads an inventory, so that they fit among the findings of `lint`.
 * Its one warning "Invalid characters were found in group names" becomes a finding at each such group. A warning about
 * a variable's name gets `explainedBy`, which hides it if a rule reports the same variable in better words.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { textAt, type Span } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, LintedHosts, ProjectInputs } from '../inputs.js';
import { outlineInventories } from './scanned-file.js';
import { indexSecondNames } from '../../inventory/model/tag-groups.js';
import { lineNumberOf } from '../../analysis/playbooks/model.js';

/** The codes that explain Ansible's warning about a reserved name. */
const aboutNames: readonly Code[] = ['lint/replaced-by-ansible', 'lint/missing-prefix'];

export function reviseAnsibleWarnings(
  findings: readonly RuleFinding[],
  { files, hosts }: Partial<ProjectInputs>,
): readonly RuleFinding[] {
  const diagnostics = findings.map((finding) => finding.diagnostic);
  const aboutNamesByLine = groupedBy(
    diagnostics.filter(({ code }) => aboutNames.includes(code)),
    identifyLine,
  );
  const dottedByFile = groupedBy(
    diagnostics.filter(({ code }) => code === 'lint/dotted-name'),
    ({ span }) => `${readName(span)} ${span.source.path}`,
  );
  const isAboutGroups = ({ code, message }: Diagnostic): boolean =>
    code === 'import/ansible-warning' &&
    message.includes('Invalid characters were found in group names');
  // Ansible may print the warning about groups several times. The first is replaced, and the others are dropped.
  const firstAboutGroups = findings.find((finding) => isAboutGroups(finding.diagnostic));
  return findings.flatMap((finding) => {
    const { diagnostic: warning } = finding;
    if (warning.code !== 'import/ansible-warning') return finding;
    if (files && hosts && isAboutGroups(warning))
      return finding === firstAboutGroups ? nameInvalidGroups(warning, files, hosts) : [];
    // A typed inventory has this code for the same mistake.
    if (warning.message.includes('both group and host with same name'))
      return { ...finding, diagnostic: { ...warning, code: 'check/group-like-host' } };
    const invalidName = /variable with invalid name '(.+)'/.exec(warning.message)?.[1];
    if (invalidName !== undefined)
      return {
        ...finding,
        explainedBy: dottedByFile.get(`${invalidName} ${warning.span.source.path}`) ?? [],
      };
    if (!warning.message.includes('reserved name')) return finding;
    return { ...finding, explainedBy: aboutNamesByLine.get(identifyLine(warning)) ?? [] };
  });
}

/** The name in a key such as `"shop.port"`, or in an INI assignment such as `shop.port=80`. */
function readName(span: Span): string {
  return textAt(span)
    .replaceAll(/["']/g, '')
    .replace(/\s*=.*/s, '');
}

function identifyLine({ span }: Diagnostic): string {
  return `${lineNumberOf(span)} ${span.source.path}`;
}

/**
 * Reports each invalid group where it is written. One that a script or plugin provides is reported at Ansible's
 * warning.
 */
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
  // The sentence that `diff --fail-on` prints for this finding.
  const forGate = { cause: 'The name of a group has characters that Ansible calls invalid.' };
  // Under `group_names: both`, the group of a tag has a second name such as `web-eu` on purpose.
  const secondNames = inventory.loaded && indexSecondNames(inventory.loaded.inventory);
  const findings = [...groups].flatMap((group) => {
    if (secondNames?.has(group) === true) return [];
    const { mentions } = outline.of({ kind: 'group', name: group });
    // The place that defines the group is better than one that only lists it as a member.
    const item = (mentions.find(({ role }) => role !== 'member') ?? mentions[0])?.item;
    // The name as it is written, since Ansible may have renamed the group. An INI section may be `[web-eu:children]`.
    const name = (item?.form === 'ini' ? item.key?.split(':')[0] : item?.key) ?? group;
    // A valid name has only letters, digits and `_`, and no digit first.
    if (!/^\p{Nd}|[^\p{L}\p{N}_]/u.test(name)) return [];
    const span = item ?? warning.span;
    return {
      diagnostic: diagnostic(warning.code, span, describe([name]), { help, forGate }),
      fold: { key: span.source.path, name, describe },
    };
  });
  return findings.length > 0 ? findings : [{ diagnostic: warning }];
}
