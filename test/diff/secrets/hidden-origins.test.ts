/** A review shows no value that a reader of the repository cannot read, and no result of one. */
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files } from '../../support/repository.js';

const inventory = (more = ''): string =>
  `plugin: inventory-script\n${more}\nhosts: [{name: web1}]\n`;
const site = (verb: string): Files => ({
  'site.yml': `- hosts: all
  tasks:
    - command: ${verb} {{ word | upper }} {{ pin }}
    - copy: {dest: /etc/a, content: "${verb} {{ word }} {{ pin }}"}
`,
});
const values = 'word: planted\npin: 4711\n';
const planted = /planted|4711/i;
const upstream = `plugin: inventory-script\nhosts: []\nexports: {word: {type: string}, pin: {type: number}}\n`;
const other = testRepository({ 'all.yml': values });

interface Row {
  readonly files?: Files;
  readonly untracked?: Files;
  /** Runs after the first commit. */
  readonly prepare?: (repository: ReturnType<typeof testRepository>) => unknown;
  readonly flags?: readonly string[];
  /** The formats that show the values. */
  readonly shownIn?: readonly string[];
}

const rows: Record<string, Row> = {
  'a tracked file': { files: { 'group_vars/all.yml': values }, shownIn: ['text', 'markdown'] },
  'a tracked file of -e': {
    files: { 'e.yml': values },
    flags: ['-e', '@e.yml'],
    shownIn: ['text', 'markdown'],
  },
  'an untracked file': {
    untracked: { 'group_vars/all.yml': values },
    shownIn: ['text'],
  },
  'the text of -e': { flags: ['-e', 'word=planted pin=4711'] },
  'an untracked file of -e': {
    untracked: { 'e.yml': values },
    flags: ['-e', '@e.yml'],
  },
  'a file of -e in another repository': { flags: ['-e', `@${join(other.root, 'all.yml')}`] },
  'a file with a filter': {
    files: { '.gitattributes': 'all.yml filter=crypt\n', 'group_vars/all.yml': values },
  },
  'a submodule': {
    prepare({ git, commit }) {
      git('submodule', '--quiet', 'add', other.root, 'group_vars');
      commit({});
    },
  },
  'an untracked state': {
    files: {
      '.gitignore': '*.state.json\n',
      'net/inventory.yaml': upstream,
      'inventory.yaml': inventory(
        'upstreams: {net: {source: net}}\nvars: {word: "${net.word}", pin: "${net.pin}"}',
      ),
    },
    async prepare({ system }) {
      const args = [
        'apply',
        '-i',
        'net/inventory.yaml',
        '--set',
        'word=planted',
        '--set',
        'pin=4711',
      ];
      const { exitCode, stderr } = await runCommandLine(system(), args);
      expect(exitCode, stderr).to.equal(0);
    },
    flags: ['-i', 'inventory.yaml'],
  },
};

for (const [title, { files, untracked, prepare, flags = [], shownIn = [] }] of Object.entries(rows))
  it(`a review shows the values of ${title} in ${shownIn.join(' and ') || 'no format'}`, async () => {
    const repository = testRepository({ 'inventory.yaml': inventory(), ...site('open'), ...files });
    await prepare?.(repository);
    repository.write({ ...untracked, ...site('close') });
    for (const format of ['text', 'markdown']) {
      const args = ['diff', '--tasks', '--format', format, ...flags];
      const { stdout, stderr } = await runCommandLine(repository.system(), args);
      expect(stdout, stderr).to.include('close').and.include('/etc/a');
      expect(planted.test(stdout + stderr), stdout).to.equal(shownIn.includes(format));
    }
  });
