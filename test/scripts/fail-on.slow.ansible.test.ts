/** The input `fail-on` of both CI jobs. */
import { expect } from 'chai';
import { ansibleVersions } from '../support/ansible.js';
import { expand, inputValues, prepareGitlabJob } from '../support/ci/ci-jobs.js';
import type { JobResult, Values } from '../support/ci/ci-jobs.js';
import { createJobRunner } from '../support/ci/job-runner.js';
import { testRepository, type Files, type TestRepository } from '../support/repository.js';
import { startReviewServer, type ReviewServer } from '../support/ci/review-server.js';

describe('a CI job with `fail-on`', function () {
  let repository: TestRepository;
  let server: ReviewServer;
  let machine: Values;
  const { runner, searchPath, shell, runAction } = createJobRunner(() => ({ repository, server }));
  const gate = { 'fail-on': 'failure', checks: '' };
  const harmless = { 'group_vars/all.yml': 'port: 81\n' };
  const breaking = { 'group_vars/all.yml': 'prot: 80\n' };

  before(async () => {
    server = await startReviewServer();
    const { programs, environment } = (await ansibleVersions()).at(-1) ?? expect.fail('no Ansible');
    machine = {
      PYTHONPATH: environment.PYTHONPATH ?? '',
      PATH: `${programs}:${searchPath}`,
      HOME: runner,
      LC_ALL: 'C.UTF-8',
    };
  });
  after(() => {
    server.close();
  });

  function openRequest(edit: Files, inventory: Files = { 'inventory/hosts.ini': 'web1\n' }): void {
    repository = testRepository({
      ...inventory,
      'ansible.cfg': '[defaults]\ninventory = inventory\n',
      'group_vars/all.yml': 'port: 80\n',
      'site.yml':
        '- {hosts: all, tasks: [{command: "serve {{ port }}"}, {template: {src: a.j2, dest: /a}}]}\n',
      'a.j2': 'a\n',
    });
    repository.git('update-ref', 'refs/remotes/origin/main', 'HEAD');
    repository.commit(edit);
  }

  function runOnGithub(inputs: Values = {}): Promise<JobResult> {
    return runAction({ ...gate, ...inputs }, machine);
  }

  function runOnGitlab(inputs: Values = {}, isRequest = true): Promise<JobResult> {
    const { sources, spec, job } = prepareGitlabJob();
    const given = { ...gate, ...inputs, repository: `file://${sources.root}`, version: 'main' };
    return shell(job.script.join('\n'), {
      ...machine,
      ...expand(job.variables, inputValues(spec.inputs, given)),
      INPUT_REPORT: '',
      ...(isRequest && {
        CI_MERGE_REQUEST_DIFF_BASE_SHA: 'origin/main',
        CI_MERGE_REQUEST_IID: '7',
      }),
    });
  }

  async function expectExit(job: Promise<JobResult>, expected: number): Promise<string> {
    const { exitCode, log } = await job;
    expect(exitCode, log).to.equal(expected);
    return log;
  }

  for (const [name, run] of Object.entries({ GitHub: runOnGithub, GitLab: runOnGitlab })) {
    it(`stops a warning on ${name} only at that level`, async () => {
      openRequest({ 'more.yml': '- {hosts: all, tasks: [{command: a, notify: reload}]}\n' });
      await expectExit(run(), 0);
      expect(await expectExit(run({ 'fail-on': 'warning' }), 1)).to.include('lint/missing-handler');
    });

    it(`passes a difference on ${name}, and stops a failure`, async () => {
      openRequest(harmless);
      await expectExit(run({ tasks: 'true' }), 0);
      repository.commit(breaking);
      expect(await expectExit(run(), 1)).to.include('site.yml:1');
    });

    it(`fails on ${name} if the base of a request is missing`, async () => {
      openRequest(harmless);
      repository.git('update-ref', '-d', 'refs/remotes/origin/main');
      expect(await expectExit(run(), 2)).to.include('cannot compare the request');
    });
  }

  describe('by default', () => {
    const unset = { 'fail-on': '' };

    for (const [name, run] of Object.entries({ GitHub: runOnGithub, GitLab: runOnGitlab }))
      it(`stops a failure on ${name}, unless it is turned off`, async () => {
        openRequest(breaking);
        expect(await expectExit(run(unset), 1)).to.include('site.yml:1');
        await expectExit(run({ 'fail-on': 'none' }), 0);
      });

    it('only warns if the base is missing', async () => {
      openRequest(breaking);
      repository.git('update-ref', '-d', 'refs/remotes/origin/main');
      expect(await expectExit(runOnGithub(unset), 0)).to.include(
        'was not checked for new failures',
      );
    });

    it('checks what it can without the hosts', async () => {
      openRequest({ 'a.j2': 'b\n' }, { 'inventory/cloud.yml': 'plugin: acme.cloud.servers\n' });
      await expectExit(runOnGithub(unset), 0);
      repository.commit({ 'a.j2': '{% if %}\n' });
      await expectExit(runOnGithub(unset), 1);
    });

    it('only warns of an inventory that was broken before', async () => {
      openRequest(harmless, { 'inventory/hosts.ini': '[web\n' });
      expect(await expectExit(runOnGithub(unset), 0)).to.include(
        'not every inventory could be checked',
      );
    });
  });

  it('compares nothing outside a request', async () => {
    openRequest(breaking);
    await expectExit(runOnGitlab({}, false), 0);
  });

  it('judges a change beside a cloud', async () => {
    openRequest({ 'a.j2': 'b\n' }, { 'inventory/cloud.yml': 'plugin: acme.cloud.servers\n' });
    await expectExit(runOnGithub(), 0);
    repository.commit({ 'a.j2': '{% if %}\n' });
    await expectExit(runOnGithub(), 1);
  });

  it('prints the lines of files in the log only with `tasks` or `files`', async () => {
    openRequest({ 'a.j2': 'planted\n' });
    expect(await expectExit(runOnGithub(), 0))
      .to.include('/a')
      .and.not.include('planted');
    expect(await expectExit(runOnGithub({ files: 'true' }), 0)).to.include('planted');
  });

  it('refuses another value', async () => {
    openRequest(harmless);
    expect(await expectExit(runOnGithub({ 'fail-on': 'true' }), 2)).to.include('must be failure');
  });
});
