/** What the action and the GitLab job publish about a project whose hosts are not in Git. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions } from '../support/ansible.js';
import { expand, inputValues, prepareGitlabJob, textOf } from '../support/ci/ci-jobs.js';
import type { Values } from '../support/ci/ci-jobs.js';
import { createJobRunner } from '../support/ci/job-runner.js';
import { testRepository, writeFiles, type TestRepository } from '../support/repository.js';
import { startReviewServer, type ReviewServer } from '../support/ci/review-server.js';
import { isSarif } from '../support/ci/sarif.js';

describe('without hosts in Git,', function () {
  let repository: TestRepository;
  let server: ReviewServer;
  const { runner, searchPath, shell, runAction } = createJobRunner(() => ({ repository, server }));

  before(async () => {
    server = await startReviewServer();
  });
  beforeEach(() => {
    server.comments.length = 0;
  });
  after(() => {
    server.close();
  });

  /** Creates a project, and edits a task in a last commit. Returns the variables of a machine with Ansible. */
  async function editTaskIn(files: Values): Promise<Values> {
    const { programs, environment } = (await ansibleVersions())[0] ?? expect.fail('no Ansible');
    const site = (verb: string): Values => ({
      'site.yml': `- {hosts: web, tasks: [{command: "${verb} {{ size }}"}]}\n`,
    });
    repository = testRepository({ ...files, ...site('register') });
    repository.commit(site('enrol'));
    return { PYTHONPATH: environment.PYTHONPATH ?? '', PATH: `${programs}:${searchPath}` };
  }

  const cloud = { 'ansible.cfg': '[defaults]\ninventory = a.yml\n', 'a.yml': 'plugin: aws_ec2\n' };
  for (const [title, files] of Object.entries({ 'a plugin': cloud, 'no inventory': {} }))
    it(`GitHub comments with stand-ins for ${title}, and the checks decide the result`, async () => {
      const machine = await editTaskIn(files);
      const inputs = { base: 'HEAD~1', comment: 'true', tasks: 'true' };
      const { exitCode, log } = await runAction(inputs, machine);
      expect(exitCode, log).to.equal(Number(files !== cloud));
      expect(log).not.to.include('::warning::the comment is incomplete');
      expect(server.comments[0]?.body).to.include('enrol').and.include('hosts are not known');
      const accepted = await runAction({ ...inputs, checks: '', 'without-hosts': 'true' }, machine);
      expect(accepted.exitCode, accepted.log).to.equal(0);
      expect(accepted.log)
        .to.include('The gate passes')
        .and.not.match(/::(?:warning|error)/);
      expect(server.comments[0]?.body)
        .to.include('a host of `web`')
        .and.include('the hosts are not known')
        .and.not.include('--without-hosts');
    });

  const absent = { 'lab/ansible.cfg': '[defaults]\ninventory = /absent/hosts\n' };
  for (const [title, files] of Object.entries({
    'a plugin': cloud,
    'an absent inventory': absent,
    'no inventory': {},
  }))
    it(`GitHub passes --without-hosts to lint, for ${title}`, async () => {
      const machine = await editTaskIn(files);
      const inputs = { base: 'HEAD~1', checks: 'lint', strict: 'true', 'without-hosts': 'true' };
      const accepted = await runAction(inputs, machine);
      expect(accepted.exitCode, accepted.log).to.equal(0);
      repository.commit({ 'site.yml': '- {hosts: web, tasks: [{command: "{{ 1 + }}"}]}\n' });
      const { exitCode, log } = await runAction(inputs, machine);
      expect(exitCode, log).to.equal(1);
      expect(log).to.include('lint/broken-jinja');
    });

  it('GitHub publishes nothing of an inventory that is kept out of Git', async () => {
    const machine = await editTaskIn({
      '.gitignore': 'private/\n',
      'ansible.cfg': '[defaults]\ninventory = private/hosts\n',
      'host_vars/plantee1.yml': 'size: 2\n',
      'private/hosts': '[web]\nplanted1 ansible_host=192.0.2.77 size=76007\n',
      'private/group_vars/planted_group.yml': 'size: 1\n',
    });
    writeFiles(runner, { summary: '' });
    const inputs = { comment: 'true', tasks: 'true', sarif: 'all.sarif', report: 'report' };
    const { exitCode, log } = await runAction({ ...inputs, base: 'HEAD~1' }, machine);
    expect(exitCode, log).to.equal(0);
    expect(log).to.include('::warning::no report is published');
    expect(log).to.match(/^host_vars\/plantee1\.yml:1: warning\[/m);
    expect(existsSync(join(repository.root, 'report'))).to.equal(false);
    const sarif = textOf(repository.root, 'all.sarif');
    expect(isSarif(JSON.parse(sarif))).to.equal(true);
    expect(sarif).to.include('host_vars/plantee1.yml');
    const body = server.comments[0]?.body;
    expect(body).to.include('enrol').and.include('kept out of Git');
    for (const text of [body, textOf(runner, 'summary'), sarif, log])
      expect(text).to.not.match(/planted|192\.0\.2\.77|76007/);
  });

  it('GitLab passes --without-hosts, and has no artifact of a private inventory', async () => {
    const { sources, spec, job } = prepareGitlabJob();
    const machine = await editTaskIn({
      '.gitignore': 'hosts.ini\n',
      'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
      'hosts.ini': '[web]\nplanted1 size=1\n',
    });
    const inputs = inputValues(spec.inputs, {
      repository: `file://${sources.root}`,
      version: 'main',
      comment: 'true',
      tasks: 'true',
      'without-hosts': 'true',
    });
    const { exitCode, log } = await shell(job.script.join('\n'), {
      ...expand(job.variables, inputs),
      ...machine,
      CI_API_V4_URL: `${server.url}/gitlab`,
      CI_MERGE_REQUEST_DIFF_BASE_SHA: 'HEAD~1',
      CI_MERGE_REQUEST_IID: '7',
      CI_MERGE_REQUEST_PROJECT_ID: '3',
      INVENTORY_SCRIPT_TOKEN: 'secret',
    });
    expect(exitCode, log).to.equal(0);
    expect(existsSync(join(repository.root, 'inventory-report'))).to.equal(false);
    expect(server.comments[0]?.body)
      .to.include('enrol')
      .and.not.match(/planted|--without-hosts/);
  });
});
