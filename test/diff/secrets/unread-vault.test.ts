/** An unread vault may set any name that nothing else sets. `diff` hides the text that such a name replaces, and no other. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';

type Files = Record<string, string>;

const plain = 'zq81marker';
const play = (...tasks: string[]): string =>
  `- hosts: kilns\n  vars_files: [locked.yml]\n  vars: {shelves: [{a: 1}]}\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`;
const common: Files = {
  'inventory.yaml': 'tags: {kilns: {}}\nhosts: [{name: first, tags: [kilns]}]\n',
  'locked.yml': '$ANSIBLE_VAULT;1.1;AES256\n6162636465666768\n',
  'fire.yml': '[]\n',
  'glaze.yml': '[]\n',
};

async function review(old: Files, current: Files): Promise<string> {
  const { stdout, stderr } = await diffFolders({ ...common, ...old }, current, ['--tasks', '-v']);
  expect(stdout, stderr).to.include('Compared');
  return stdout;
}

/** The reviews of a change and of its reversal. */
function reviewBothWays(old: Files, current: Files): Promise<readonly string[]> {
  return Promise.all([review(old, current), review(current, old)]);
}

/** Each text is the inside of a task that no host runs. */
function skipped(...tasks: string[]): Files {
  return { 'site.yml': play('ping:', ...tasks.map((task) => `{${task}, when: false}`)) };
}

describe('diff with an unread vault, in a skipped task', () => {
  const mix = (code: string, rest = ''): string => `command: "mix ${code}"${rest}`;
  const hidden: Record<string, readonly [string, string]> = {
    'a name': [mix(plain), mix('{{ cone }}')],
    'a name with a filter': [mix(`{{ '${plain}' | trim }}`), mix('{{ cone | trim }}')],
    'another key of a name': [mix(`{{ cone.a }} ${plain}`), mix('{{ cone.a }} {{ cone.b }}')],
    'an item': [mix(plain, ', loop: "{{ cones }}"'), mix('{{ item }}', ', loop: "{{ cones }}"')],
    'a variable of a host': [mix(plain), mix('{{ hostvars[inventory_hostname].cone }}')],
    'a lookup': [mix(plain), mix("{{ lookup('vars', 'cone') }}")],
    'an extracted name': [mix(plain), mix("{{ groups.kilns | map('extract', hostvars, 'cone') }}")],
    'broken code': [mix(plain), mix('{{ cone | }}')],
    'a name in another argument': [mix(plain), mix('$A', ', environment: {A: "{{ cone }}"}')],
    'a name in one of two places': [
      `ping: , environment: {A: ${plain}, B: ${plain}}`,
      `ping: , environment: {A: ${plain}, B: "{{ cone }}"}`,
    ],
  };
  for (const [title, [before, after]] of Object.entries(hidden))
    it(`has no text that gives way to ${title}`, async () => {
      for (const text of await reviewBothWays(skipped(before), skipped(after)))
        expect(text).to.include('every host skips it').and.not.include(plain);
    });
});

describe('diff with an unread vault, if a host goes', () => {
  const inventory = (...names: string[]): Files => ({
    'inventory.yaml': `tags: {kilns: {}}\nhosts: [${names.map((name) => `{name: ${name}, tags: [kilns]}`).join()}]\n`,
  });
  const change = (kept: string, added: string): Promise<readonly string[]> =>
    reviewBothWays(
      { ...inventory('first', 'second'), 'site.yml': play(kept) },
      { ...inventory('first'), 'site.yml': play(kept, added) },
    );

  it('does not tie its tasks to the `name` of a new task', async () => {
    const added = 'user: {name: "{{ potter }}", shell: /bin/fish}';
    for (const text of await change('package: {name: fish}', added))
      expect(text).to.include('/bin/fish').and.not.include('redacted');
  });

  it('hides only the value that the host which takes over its task lacks', async () => {
    const site = { 'site.yml': play('command: enrol quietly --as {{ potter }}') };
    const old = { ...site, ...inventory('first'), 'host_vars/first.yml': `potter: ${plain}\n` };
    const added = play('command: enrol quietly --as {{ potter }}', 'command: enrol again');
    const text = await review(old, { ...inventory('second'), 'site.yml': added });
    expect(text).to.include('enrol again').and.not.include(plain);
  });
});

describe('diff with an unread vault, in a template', () => {
  it('shows a line in which one unset name replaces another', async () => {
    const files = (name: string): Files => ({
      'site.yml': play(
        '{template: {src: kiln.j2, dest: /etc/kiln}, when: false}',
        'template: {src: kiln.j2, dest: /etc/oven}',
      ),
      'templates/kiln.j2': `root /srv/{{ ${name} }}/shelf\n`,
    });
    for (const text of await reviewBothWays(files('cone'), files('slab')))
      expect(text).to.include('/srv/⟦cone⟧/shelf').and.not.include('redacted');
  });
});

describe('diff of several inventories', () => {
  it('says in one sentence why values are hidden', async () => {
    const inventory = (value: string): string => `hosts: [{name: first, vars: {heat: ${value}}}]\n`;
    const files = (east: string, west: string): Files => ({
      'inventories/east/inventory.yaml': inventory(east),
      'inventories/west/inventory.yaml': inventory(west),
      'site.yml': '- {hosts: all, vars_files: [locked.yml], tasks: [command: "mix {{ heat }}"]}\n',
      'locked.yml': common['locked.yml'] ?? '',
    });
    const reference = '"{{ cone }}"';
    const [old, current] = [files(plain, reference), files(reference, `other${plain}`)];
    const { stdout, stderr } = await diffFolders(old, current, ['--tasks']);
    expect(stdout.match(/Some [\w ]+ values are hidden/g), stdout + stderr).to.deep.equal([
      'Some old and new values are hidden',
    ]);
  });
});
