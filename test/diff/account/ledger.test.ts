/** The ledger with Git, with several inventories and with hostile files. `transcripts/diff-ledger.txt` has the fates. */
import { expect } from 'chai';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import { findSides } from '../../../src/diff/sides/find-sides.js';
import { readPlayFlags } from '../../../src/cli/inventory/play-flags.js';
import { compare } from '../../../src/diff/compare/compare-sides.js';
import { makeReview } from '../../../src/diff/make-review.js';
import { comparisonOf } from '../../../src/diff/sides/operands.js';
import { diffFolders, diffWorkingTree } from '../../support/diff/diff-edits.js';
import { testRepository } from '../../support/repository.js';

const inventory = (host: string): string => `plugin: inventory-script\nhosts: [{name: ${host}}]\n`;
const project = {
  'inventory.yaml': inventory('web1'),
  'site.yml': '- {hosts: all, roles: [app]}\n',
  'roles/app/tasks/main.yml': '- command: start {{ app_port }}\n',
  'roles/app/defaults/main.yml': 'app_port: 80\n',
};
const misspelled = { 'roles/app/defaults/main.yml': 'app_port: 80\napp_prot: 81\n' };
const line = /^\? app_prot .*no task that runs reads it .*roles\/app\/defaults\/main\.yml:2$/gm;

describe('the ledger of diff --tasks', () => {
  it('sees a file that Git does not track yet', async () => {
    const added = { 'roles/app/vars/main.yml': 'app_prot: 81\n' };
    const { exitCode, stdout } = await diffWorkingTree(project, added, ['--tasks']);
    expect(stdout).to.match(
      /app_prot .* no task that runs reads it {2}roles\/app\/vars\/main\.yml:1/,
    );
    expect(exitCode).to.equal(1);
  });

  describe('with a service', () => {
    const withService = {
      'inventory.yaml': `plugin: inventory-script
services:
  app: {order: 1, pre_tasks: pre.yml, configs: {main: {path: /etc/a, template: {file: a.j2}}}}
tags: {web: {services: {app: {}}, vars: {port: 80}}}
hosts: [{name: web1, tags: [web]}]
`,
      'pre.yml': '- command: prepare\n',
      'a.j2': 'listen {{ port }}\n',
    };
    const edits = {
      'its template': { 'a.j2': 'listen {{ port }};\n' },
      'its tasks': { 'pre.yml': '- command: prepare again\n' },
      'its variable': { 'inventory.yaml': withService['inventory.yaml'].replace('80', '81') },
    };
    for (const [title, edit] of Object.entries(edits))
      it(`has no line for ${title}`, async () => {
        const { stdout } = await diffWorkingTree(withService, edit, ['--tasks']);
        expect(stdout).to.match(/^Changes 1 of 1 host \(web1\)\.\n/);
        expect(stdout).to.not.include('no effect was found');
      });
  });

  describe('with two inventories', () => {
    const several = {
      ...project,
      'inventory.yaml': undefined,
      'live/inventory.yaml': inventory('web1'),
      'test/inventory.yaml': inventory('test1'),
      'site.yml': '- {hosts: all, roles: [app]}\n- {hosts: test1, tasks: [command: probe a]}\n',
    };

    it('names an edit once', async () => {
      const { exitCode, stdout } = await diffWorkingTree(several, misspelled, ['-r', '--tasks']);
      expect(stdout.match(line)).to.have.length(1);
      expect(exitCode).to.equal(1);
      const json = await diffWorkingTree(several, misspelled, ['-r', '--tasks', '--format=json']);
      const { equal, unexplained } = JSON.parse(json.stdout) as {
        equal: boolean;
        unexplained: { key: string }[];
      };
      expect([equal, unexplained.map(({ key }) => key)]).to.deep.equal([false, ['app_prot']]);
    });

    it('takes an explanation from either', async () => {
      const edit = { 'site.yml': several['site.yml'].replace('probe a', 'probe b') };
      const { stdout } = await diffWorkingTree(several, edit, ['-r', '--tasks']);
      expect(stdout).to.include('probe a → probe b').and.not.include('no effect was found');
    });
  });

  it('ends on aliases that stand for a billion values, and gives no all-clear', async () => {
    const levels = Array.from(
      { length: 9 },
      (_item, level) => `l${level + 1}: &l${level + 1} [${`*l${level}, `.repeat(10)}]\n`,
    );
    const bomb = (value: string) => ({
      'roles/app/defaults/main.yml': `app_port: 80\nl0: &l0 ${value}\n${levels.join('')}`,
    });
    const { exitCode } = await diffFolders({ ...project, ...bomb('a') }, bomb('b'), ['--tasks']);
    expect(exitCode).to.equal(1);
  });
});

describe('a review', () => {
  for (const audience of ['people', 'programs'] as const)
    it(`for ${audience} is plain data, without the text of a file`, async () => {
      const files = (port: number, password: string) => ({
        'group_vars/all.yml': `app_port: ${port}\ndb_password: ${password}\n# a comment\n`,
        'roles/app/tasks/main.yml':
          '- command: start {{ app_port }}\n- copy: {dest: /a, content: "{{ db_password }}"}\n',
      });
      const repository = testRepository({ ...project, ...files(80, 'first-secret') });
      repository.write({ ...files(81, 'second-secret'), ...misspelled });
      const system = repository.system();
      const machine = { system, analysis: openAnalysis(system) };
      const request = { scriptPath: '/none', files: ['inventory.yaml'], hasPassword: false };
      const origins = await findSides(machine, comparisonOf(system, [], false), {
        ...request,
        onDisk: undefined,
        purpose: { asksForTasks: true, playbooks: [], isPublished: false },
        mayLackHistory: false,
      });
      if (!origins.ok) throw new Error('The sides were not found');
      const flags = readPlayFlags(system, { 'playbook-dir': undefined });
      const play = { ...flags, asksForTasks: true, isPublished: false, audience } as const;
      const changed = ['group_vars/all.yml', ...Object.keys(misspelled)];
      const result = await compare(
        machine,
        origins.value,
        {
          open: { vault: [], runsSources: false, playbookDir: undefined },
          play,
          consumers: undefined,
          standIns: 'offered',
          openOrdinaryKeyring: flags.openKeyring,
        },
        changed.map((path) => `${system.cwd}/${path}`),
      );
      if (!result?.ok || !result.value.compared) throw new Error('The sides were not compared');

      const { compared } = result.value;
      const outcome = { status: 'compared', result: compared } as const;
      const inventories = [
        { file: 'inventory.yaml', causes: [], isReached: false, isMain: true, outcome },
      ];
      const comparisons = { inventories, coverages: [compared], comparesTasks: true, doubts: [] };
      const published = makeReview(system, comparisons, play, audience);
      expect(structuredClone(published)).to.deep.equal(published);
      const text = JSON.stringify(published);
      expect(text).to.include('app_prot').and.include('db_password').and.not.include('a comment');
      // Programs get the values that only look like secrets.
      expect(text.includes('second-secret')).to.equal(audience === 'programs');
    });
});
