/** Forms of conditions, what `lint` says of each, and one playbook that has them all. */
import { listFindings, systemWith, type ReportedFinding } from '../../support/lint-findings.js';

/**
 * - `sound`: no finding, and it works on all versions.
 * - `truthy`: a warning with an edit. It fails since 2.19.
 * - `no edit`: the same without an edit.
 * - `always true`: a warning of its own, and true before 2.19.
 * - `hint`: it works with these values, but not with all.
 */
export type Verdict = 'sound' | 'truthy' | 'no edit' | 'always true' | 'hint';

/** The condition is YAML. `more` has further lines of the task. */
export type Form = readonly [verdict: Verdict, condition: string, keyword?: string, more?: string];

const variables = `
packages: [git]
no_packages: []
settings: {port: 22, tls: true, name: ''}
users: [{name: a, keys_file: a.pub, admin: true}, {name: b, keys_file: '', admin: false}]
domain: example.org
blank: ''
count: 2
zero: 0
nothing: null
flag: true
lowered: false
word_yes: 'yes'
word_no: 'no'
word_false: 'false'
forgotten: count == 3
same_list: '{{ packages }}'
same_flag: '{{ flag }}'
folded_flag: "{{ count > 1 }}\\n"
size: '{{ no_packages | length }}'
url: 'https://{{ domain }}'
branching: '{% if lowered %}True{% else %}False{% endif %}'
branching_flag: '{% if lowered %}{{ true }}{% else %}{{ flag }}{% endif %}'
from_env: "{{ lookup('env', 'NO_SUCH_VARIABLE') | default(true, true) }}"
checks: [count == 2, flag]
code: count == 2
`;

export const forms: readonly Form[] = [
  ['truthy', 'packages'],
  ['truthy', 'no_packages'],
  ['truthy', 'settings'],
  ['truthy', 'settings.port'],
  ['truthy', "settings['name']"],
  ['truthy', "settings.get('other')"],
  ['truthy', 'domain'],
  ['truthy', '"domain"'],
  ['truthy', "'blank'"],
  ['truthy', 'count'],
  ['truthy', 'zero'],
  ['truthy', 'nothing'],
  ['truthy', 'word_yes'],
  ['truthy', 'same_list'],
  ['truthy', '1'],
  ['truthy', 'count - 2'],
  ['truthy', 'packages | length'],
  ['truthy', 'packages | first'],
  ['truthy', "packages | select('equalto', 'vim')"],
  ['truthy', "packages | ansible.builtin.intersect(['git'])"],
  ['truthy', "domain | regex_search('^www')"],
  ['truthy', "domain.find('example')"],
  ['truthy', 'settings.keys()'],
  ['truthy', "unset | default('')"],
  ['truthy', 'packages | default(false)'],
  ['truthy', "lookup('env', 'NO_SUCH_VARIABLE')"],
  ['truthy', "groups['all']"],
  ['truthy', 'hostvars[inventory_hostname].out.stdout'],
  ['no edit', '(out)'],
  ['truthy', 'out.stdout'],
  ['truthy', 'out.stderr_lines'],
  ['truthy', 'out.stdout_lines[0]'],
  ['truthy', 'out.rc'],
  ['truthy', 'flag and packages'],
  ['truthy', 'domain is defined and domain'],
  ['truthy', 'no_packages and flag'],
  ['truthy', 'no_packages | length and flag'],
  ['truthy', 'packages or flag'],
  ['truthy', 'lowered or blank'],
  ['truthy', '(domain if flag else false)'],
  ['truthy', '[flag, packages]'],
  ['truthy', '>\n          flag and\n          packages'],
  ['truthy', 'item.keys_file', 'when', 'loop: "{{ users }}"'],
  ['truthy', 'own', 'when', 'vars: {own: [1]}'],
  ['truthy', 'out.stdout', 'changed_when'],
  ['truthy', 'out.rc', 'failed_when'],
  ['truthy', 'out.stdout', 'until', 'retries: 1'],
  ['truthy', 'packages', 'that'],
  ['truthy', '[flag, domain]', 'that'],
  ['no edit', 'size'],
  ['no edit', 'url'],
  ['no edit', 'branching'],
  ['no edit', 'fact_no'],
  ['no edit', '"{{ packages }}"'],
  ['no edit', '"{{ packages | length }}"'],
  ['no edit', 'count == {{ count }}'],
  ['no edit', '"{{ count }} == 2"'],
  ['no edit', '"{{ count }} > {{ zero }}"'],
  ['no edit', '["{{ flag }} and {{ flag }}"]', 'that'],
  ['no edit', '[""]'],
  ['no edit', '["{{ code }} or flag"]', 'that'],
  ['no edit', `"{{ domain | regex_search('^www') }}"`],
  ['always true', `"'count == 3'"`],
  ['always true', "domain == 'a' or 'b'"],
  ['always true', 'flag and "count == 3"'],
  ['always true', "domain is eq 'a' ~ 'b'"],
  ['always true', 'word_no'],
  ['always true', 'word_false'],
  ['always true', "unset | default('false')"],
  ['always true', 'lowered | lower'],
  ['always true', 'forgotten'],
  ['always true', '\n          - domain == "a: b"'],
  ['hint', 'out.stdout and flag'],
  ['hint', 'from_env'],
  ['sound', 'flag'],
  ['sound', 'false'],
  ['sound', 'null'],
  ['sound', '[flag, null]'],
  ['sound', '"count == 3"'],
  ['sound', `"'git' in packages"`],
  ['sound', 'not packages'],
  ['sound', 'not packages | length'],
  ['sound', 'packages and flag'],
  ['sound', 'packages | length and flag'],
  ['sound', 'no_packages or flag'],
  ['sound', 'packages | length > 0'],
  ['sound', 'word_no | bool'],
  ['sound', 'settings.tls'],
  ['sound', "settings.get('tls', '')"],
  ['sound', "flag | default('')"],
  ['sound', 'unset | default(false)'],
  ['sound', 'nothing | default(false, true)'],
  ['sound', 'nothing is not none and nothing'],
  ['sound', "[blank != '', blank and flag]"],
  ['sound', 'domain is boolean and domain'],
  ['sound', "domain.startswith('e')"],
  ['sound', 'same_flag'],
  ['sound', 'folded_flag'],
  ['sound', 'branching_flag'],
  ['sound', 'out.changed'],
  ['sound', 'out is failed'],
  ['sound', 'replaced'],
  ['sound', 'item.admin', 'when', 'loop: "{{ users }}"'],
  ['sound', 'packages', 'when', 'vars: {packages: true}'],
  ['sound', '"{{ flag }}"'],
  ['sound', '"{{ code }}"'],
  ['sound', `"'{{ domain }}' == domain"`],
  ['sound', '"{{ checks }}"', 'that'],
];

/** Each form is a task named after its index, and a failure does not end the play. */
function writePlaybook(): string {
  const tasks = forms.map(([, condition, keyword = 'when', more = ''], index) => {
    const action =
      keyword === 'that' ? 'assert:\n        that' : `debug: {msg: ran}\n      ${keyword}`;
    return `    - name: form ${index}\n      ${action}: ${condition}\n      ${more}\n`;
  });
  return `- hosts: all
  gather_facts: false
  ignore_errors: true
  vars:${variables.replaceAll('\n', '\n    ')}replaced: 'no'
  tasks:
    - {command: echo hello, register: out}
    - set_fact: {fact_no: 'no', replaced: '{{ replaced | bool }}'}
${tasks.join('')}`;
}

export const playbook = writePlaybook();

const lines = playbook.split('\n');

/** The findings for each form. */
export async function lintForms(): Promise<readonly (readonly ReportedFinding[])[]> {
  const findings = await listFindings(systemWith({ 'site.yml': playbook }), []);
  const formAt = (line = 0): string | undefined =>
    lines
      .slice(0, line)
      .findLast((text) => text.includes('name: form '))
      ?.split(' ')
      .at(-1);
  return forms.map((_, index) =>
    findings.filter(
      ({ code, line }) => code !== 'lint/deprecated' && formAt(line) === String(index),
    ),
  );
}

/** The playbook after the suggested edits. */
export function applyEdits(findings: readonly ReportedFinding[]): string {
  const offsetOf = (line: number, column: number): number =>
    lines.slice(0, line - 1).join('\n').length + column;
  return findings
    .flatMap(({ suggestions = [] }) => suggestions)
    .reduceRight(
      (text, { line, column, endLine, endColumn, replacement }) =>
        text.slice(0, offsetOf(line, column)) +
        replacement +
        text.slice(offsetOf(endLine, endColumn)),
      playbook,
    );
}
