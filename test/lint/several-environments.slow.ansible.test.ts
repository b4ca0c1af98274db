/** Which environments `lint` adds to the default one, and which work they share. */
import { expect } from 'chai';
import { overlay } from '../../src/base/platform/system.js';
import { lintRules } from '../../src/lint/records/all-records.js';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { testRepository, type Files } from '../support/repository.js';
import { below, setting } from '../support/diff/review-project.js';

const [server] = await importServers(1);

async function lint(files: Files): Promise<{ exitCode: number; output: string }> {
  const system = server.systemIn(testRepository(files).root);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const { exitCode, stdout, stderr } = await runCommandLine(overlay(system, { env }), ['lint']);
  return { exitCode, output: stdout + stderr };
}

/** How often each rule runs during `work`, such as `shared 1` for a rule on playbooks. Equal counts are listed once. */
async function countRuns(work: () => Promise<void>): Promise<readonly string[]> {
  const counted = lintRules.map((rule) => ({ rule, find: rule.find, results: new Set<object>() }));
  for (const each of counted) {
    // Each run gives a list of its own.
    const find: typeof each.find = (inputs) => {
      const findings = each.find(inputs);
      each.results.add(findings);
      return findings;
    };
    Object.assign(each.rule, { find });
  }
  try {
    await work();
  } finally {
    for (const { rule, find } of counted) Object.assign(rule, { find });
  }
  const counts = counted.map(
    ({ rule, results }) => `${rule.needs.join() === 'code' ? 'shared' : 'own'} ${results.size}`,
  );
  return [...new Set(counts)];
}

const site = (task: string): Files => ({ 'site.yml': `- hosts: web\n  tasks:\n    - ${task}\n` });
const environment = (name: string, hosts = `[web]\n${name}1\n`): Files =>
  below(`inventories/${name}`, { hosts, 'group_vars/web.yml': 'app_port: 80\n' });
const broken = '[web]\nold1\n[web:children]\ngone\n';
const project = {
  ...setting('inventories/staging'),
  ...environment('staging'),
  ...environment('live'),
  ...site('command: serve {{ app_port }}'),
};

describe('`lint` of a project with several environments', () => {
  it('runs the rules on playbooks once, and the others once for each real environment', async () => {
    const runs = await countRuns(async () => {
      const { exitCode, output } = await lint({
        ...project,
        ...environment('trial'),
        ...below('docs/lesson', environment('sample')),
        'common.ini': '[db]\ndb1\n',
        'inventories/staging/common': { linkTo: '../../common.ini' },
        'tools/ansible.cfg': '[defaults]\n',
      });
      expect(exitCode, output).to.equal(0);
    });
    expect(runs).to.have.members(['shared 1', 'own 3']);
  });

  describe('with files that its environments link to', () => {
    const linking = (name: string): Files =>
      below(`inventories/${name}`, {
        common: { linkTo: '../common' },
        'group_vars/db.yml': { linkTo: '../../group_vars/db.yml' },
      });
    const shared = {
      ...project,
      ...linking('staging'),
      ...linking('live'),
      'inventories/common': '[db]\ndb1\n',
      'inventories/group_vars/db.yml': 'app_port: 81\n',
    };

    it('does not count their folder as an environment', async () => {
      const runs = await countRuns(async () => {
        const { exitCode, output } = await lint(shared);
        expect(exitCode, output).to.equal(0);
      });
      expect(runs).to.have.members(['shared 1', 'own 2']);
    });

    it('covers the folder if it has variables of its own', async () => {
      const { exitCode, output } = await lint({
        ...shared,
        'inventories/group_vars/all.yml': 'app_port: [80\n',
      });
      expect(output).to.include('inventories/group_vars/all.yml');
      expect(exitCode).to.equal(1);
    });

    it('covers the folder if it has hosts of its own', async () => {
      const { exitCode, output } = await lint({ ...shared, 'inventories/old': broken });
      expect(output).to.include('inventories/old');
      expect(exitCode).to.equal(1);
    });
  });

  it('covers an environment that is named docs', async () => {
    const { exitCode, output } = await lint({ ...project, ...environment('docs', broken) });
    expect(output).to.include('inventories/docs/hosts');
    expect(exitCode).to.equal(1);
  });

  it('checks the tasks that each includes from its own folder', async () => {
    const { output } = await lint({
      ...project,
      ...setting('inventories/staging/hosts'),
      ...site('include_tasks: "{{ inventory_dir }}/steps/app.yml"'),
      'inventories/live/steps/app.yml': '- command: serve {{ app_port }}\n',
      'inventories/staging/steps/app.yml': '- {command: "serve {{ app_port }}", shell: date}\n',
    });
    expect(output).to.include('lint/refused-file');
    expect(output).to.include('inventories/live/hosts: no findings');
  });

  it('advises -i for the script of another environment, which --run-sources alone does not run', async () => {
    const dynamic = {
      ...setting('fleet.sh'),
      ...site('command: date'),
      'fleet.sh': '#!/bin/sh\n# It answers --list.\necho "{}"\n',
    };
    const { output } = await lint({ ...dynamic, ...below('lab', dynamic) });
    expect(output).to.include('pass `-i lab/fleet.sh --run-sources`');
    expect(output).to.include('pass `--run-sources`');
  });
});
