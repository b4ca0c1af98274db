/** The variables file that `first_found` chooses. */
import { loads } from './loads.js';
import { after, files, open, play, row, setFact, tasks, typed, withFacts } from './row.js';

const first = (terms: string): string => `include_vars: "{{ item }}", with_first_found: ${terms}`;
const lookup = (terms: string): string => `include_vars: "{{ lookup('first_found', ${terms}) }}"`;

export const firstFoundRows = [
  loads(
    'with_first_found takes the first file that exists',
    'a',
    'a b',
    first('[absent.yml, "{{ y }}.yml", b.yml]'),
  ),
  loads('with_first_found looks in vars/', 'vars/a', 'vars/a b', first('[a.yml, b.yml]')),
  loads(
    'with_first_found with `paths`',
    'd/b',
    'd/b e/a',
    first('[{files: [a.yml, b.yml], paths: [d/, e]}]'),
  ),
  loads('with_first_found with `skip`', 'UNSET', 'b', first('[{files: [a.yml], skip: true}]')),
  loads(
    'with_first_found over a variable',
    'b',
    'a b',
    first('"{{ names }}"'),
    'vars: {names: [b.yml, a.yml]}',
  ),
  loads(
    'with_first_found with `files` from a variable',
    'b',
    'a b',
    first('[{files: "{{ names }}"}]'),
    'vars: {names: [b.yml, a.yml]}',
  ),
  loads(
    'with_first_found with a name that only a run decides',
    'UNSET or b or os/a: os/a',
    'os/a b c',
    first(`["os/${open}.yml", b.yml, c.yml]`),
  ),
  loads('first_found with a list', 'a', 'a b', lookup("['absent.yml', y ~ '.yml', 'b.yml']")),
  loads(
    'first_found with a variable',
    'd/a',
    'a d/a',
    `include_vars: {file: "{{ lookup('first_found', terms, errors='ignore') }}"}`,
    'vars: {terms: {files: ["{{ y }}.yml"], paths: [d]}}',
  ),
  loads(
    'a loop over first_found',
    'b',
    'a b',
    `include_vars: "{{ item }}", loop: "{{ query('ansible.builtin.first_found', 'b.yml', 'a.yml') }}"`,
  ),
  row(
    'with_first_found with a fact',
    'UNSET or b or os/Linux: os/Linux',
    files('os/Linux b c'),
    withFacts(`{${first('["os/{{ ansible_system }}.yml", b.yml, c.yml]')}}`),
  ),
  row(
    'with_first_found with a fact that no file fits',
    'b',
    files('b c'),
    withFacts(`{${first('["os/{{ ansible_system }}.yml", b.yml, c.yml]')}}`),
  ),
  loads(
    'with_first_found does not look in files/',
    'UNSET',
    'files/a',
    first('[{files: [a.yml], skip: true}]'),
  ),
  loads(
    'with_first_found with a deep path',
    'd/e/a',
    'd/e/a',
    first('[{files: [a.yml], paths: [d/e]}]'),
  ),
  loads(
    'with_first_found over a map in a variable',
    'd/a',
    'a d/a',
    first('["{{terms}}"]'),
    'vars: {terms: {files: [a.yml], paths: [d]}}',
  ),
  loads(
    'with_first_found with text beside a variable',
    'b',
    'b',
    first('["{{ names }}.yml", "x{{ names }}", b.yml]'),
    'vars: {names: c}',
  ),
  loads(
    'with_first_found without names',
    'UNSET or UNREAD: UNSET',
    'a',
    `${first('[{paths: [d]}]')}, ignore_errors: true`,
  ),
  loads(
    'with_first_found with an open name that no file fits',
    'b',
    'b',
    first(`["os/${open}.yml", b.yml]`),
  ),
  loads(
    'first_found with a variable whose first name only a run decides',
    'UNSET or b or os/a: os/a',
    'os/a b',
    lookup(' terms '),
    `vars: {terms: ["os/${open}.yml", b.yml]}`,
  ),
  loads(
    'first_found with an expression',
    'b',
    'a b',
    lookup('[y] + names'),
    'vars: {names: [b.yml]}',
  ),
  row(
    'with_first_found with only a fact',
    'UNSET or os/Linux: os/Linux',
    files('os/Linux'),
    withFacts(`{${first('["os/{{ ansible_system }}.yml"]')}}`),
  ),
  loads(
    'first_found looks in files/ on older cores',
    'UNSET or files/b or vars/a: files/b, vars/a',
    'vars/a files/b',
    lookup("'a.yml', 'b.yml'"),
  ),
  loads(
    'a loop over first_found looks in files/ on older cores',
    'UNSET or files/b or vars/a: files/b, vars/a',
    'vars/a files/b',
    `include_vars: "{{ item }}", loop: "{{ q('first_found', 'a.yml', 'b.yml') }}"`,
  ),
  row(
    'first_found in a role',
    'UNSET or roles/r/files/b or roles/r/vars/a: roles/r/files/b, roles/r/vars/a',
    files('roles/r/vars/a roles/r/files/b'),
    tasks('r', `{${lookup("'a.yml', 'b.yml'")}}`),
    play('roles: [r], tasks: [SHOW]'),
  ),
  row(
    'with_first_found in a role',
    'roles/r/vars/b',
    files('roles/r/files/a roles/r/vars/b'),
    tasks('r', `{${first('[a.yml, b.yml]')}}`),
    play('roles: [r], tasks: [SHOW]'),
  ),
  row(
    'with_first_found for tasks with an open name that no file fits',
    'UNSET',
    typed('', 'vars: {y: a}'),
    after(
      `{include_tasks: "{{ item }}", with_first_found: [{files: ["d/${open}.yml"], skip: true}]}`,
    ),
  ),
  row(
    'with_first_found for tasks looks in files/',
    'fact',
    { 'files/t.yml': `[${setFact}]` },
    after('{include_tasks: "{{ item }}", with_first_found: [t.yml]}'),
  ),
  row(
    'with_first_found with a fact, before a name that is known',
    'UNSET or b or os/Linux: os/Linux',
    files('os/Linux b'),
    withFacts(`{${first('["os/{{ ansible_system }}.yml", b.yml]')}}`),
  ),
];
