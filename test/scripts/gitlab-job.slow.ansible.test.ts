/** The lines of the GitLab job, in a clone as GitLab's Docker and Kubernetes runners make it. */
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions } from '../support/ansible.js';
import { expand, inputValues, prepareGitlabJob, textOf } from '../support/ci/ci-jobs.js';
import type { JobResult, Values } from '../support/ci/ci-jobs.js';
import { createJobRunner } from '../support/ci/job-runner.js';
import { testRepository, type TestRepository } from '../support/repository.js';
import type { ReviewServer } from '../support/ci/review-server.js';

describe('the GitLab job, in a clone with umask 0000,', function () {
  let repository: TestRepository;
  const { runner, searchPath, shell } = createJobRunner(() => ({
    repository,
    server: {} as ReviewServer,
  }));

  async function runJob(folder: string, inputs: Values, start = ''): Promise<JobResult> {
    const { programs, environment } = (await ansibleVersions())[0] ?? expect.fail('no Ansible');
    const { sources, spec, job } = prepareGitlabJob();
    const origin = testRepository({
      [`${folder}ansible.cfg`]: '[defaults]\ninventory = machines\nroles_path = shared\n',
      [`${folder}machines`]: '[web]\nweb1\n',
      [`${folder}site.yml`]: '- hosts: web\n  roles: [app]\n',
      [`${folder}shared/app/tasks/main.yml`]: '- ping:\n  becom: true\n',
    });
    repository = testRepository();
    const given = {
      repository: `file://${sources.root}`,
      version: 'main',
      strict: 'true',
      ...inputs,
    };
    const clone = `(umask 0000 && git clone --quiet '${origin.root}' clone) && cd clone`;
    return await shell([clone, start, ...job.script].join('\n'), {
      ...expand(job.variables, inputValues(spec.inputs, given)),
      INPUT_REPORT: '',
      PATH: `${programs}:${searchPath}`,
      PYTHONPATH: environment.PYTHONPATH ?? '',
    });
  }

  for (const [title, folder, start] of [
    ['at the top', '', ''],
    ['in a subfolder', 'ansible/', ''],
    ['if the clone belongs to another user', '', 'find() { return 1; }'],
  ] as const)
    it(`reads an ansible.cfg ${title}`, async () => {
      const { exitCode, log } = await runJob(folder, { checks: 'lint' }, start);
      expect(log).to.include('`becom`').and.not.include('world-writable');
      expect(exitCode, log).to.equal(1);
    });

  const python = `PATH=${runner}/python:$PATH`;
  for (const [version, start, requirement] of [
    ['2.18', '', 'ansible-core==2.18.*'],
    ['', 'command() { return 1; }', 'ansible-core<2.23'],
  ] as const)
    it(`installs ${requirement} with pip`, async () => {
      const name = `pip-${version}.log`;
      const script = `${python}; export PIP_LOG='${join(runner, name)}'; ${start}`;
      const { exitCode, log } = await runJob('', { checks: '', 'ansible-core': version }, script);
      expect(exitCode, log).to.equal(0);
      expect(textOf(runner, name)).to.equal(`install --quiet --no-cache-dir ${requirement}\n`);
    });

  it('fails if the chosen version cannot be installed', async () => {
    const { exitCode, log } = await runJob('', { 'ansible-core': '2.22' }, python);
    expect(log).to.include('error: ansible-core 2.22 could not be installed');
    expect(exitCode).to.equal(2);
  });
});
