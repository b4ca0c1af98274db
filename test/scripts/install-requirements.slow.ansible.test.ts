/** The input `requirements` of both CI jobs, with a real `ansible-galaxy` and local Git repositories. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions } from '../support/ansible.js';
import { expand, inputValues, prepareGitlabJob } from '../support/ci/ci-jobs.js';
import type { JobResult, Values } from '../support/ci/ci-jobs.js';
import { createJobRunner } from '../support/ci/job-runner.js';
import { testRepository, writeFiles, type TestRepository } from '../support/repository.js';
import { startReviewServer, type ReviewServer } from '../support/ci/review-server.js';

describe('a CI job with `requirements`', function () {
  let repository: TestRepository;
  let server: ReviewServer;
  let machine: Values;
  let listRequired: (version: string) => string;
  const { runner, searchPath, shell, runAction } = createJobRunner(() => ({ repository, server }));
  const inputs = { requirements: 'auto', checks: '', comment: 'true', tasks: 'true' };
  const marker = join(runner, 'plugin-has-run');

  before(async () => {
    server = await startReviewServer();
    const { programs, environment } = (await ansibleVersions()).at(-1) ?? expect.fail('no Ansible');
    machine = {
      PYTHONPATH: environment.PYTHONPATH ?? '',
      PATH: `${programs}:${searchPath}`,
      HOME: runner,
      LC_ALL: 'C.UTF-8',
    };
    const role = testRepository({
      'meta/main.yml': 'dependencies: []\n',
      'tasks/main.yml': '- command: board {{ port }}\n',
    });
    role.git('tag', 'v1');
    role.git('tag', 'v2');
    const collection = testRepository({
      'galaxy.yml':
        'namespace: acme\nname: web\nversion: 1.0.0\nreadme: README.md\nauthors: [acme]\n',
      'roles/proxy/tasks/main.yml': '- command: proxy {{ port }}\n',
      'plugins/vars/mark.py': `open('${marker}', 'w')\n`,
    });
    listRequired = (
      version,
    ) => `roles: [{name: acme.board, src: "git+file://${role.root}", version: ${version}}]
collections: ["git+file://${collection.root}"]\n`;
  });
  beforeEach(() => {
    server.comments.length = 0;
    repository = testRepository({
      'ansible.cfg':
        '[defaults]\ninventory = hosts.ini\nroles_path = roles\ncollections_path = vendor\nvars_plugins_enabled = host_group_vars,acme.web.mark\n',
      'hosts.ini': 'web1\n',
      'group_vars/all.yml': 'port: 80\n',
      'site.yml': '- {hosts: all, roles: [acme.board, acme.web.proxy]}\n',
      'requirements.yml': listRequired('v1'),
      'molecule/default/requirements.yml': 'broken: [\n',
    });
    repository.git('update-ref', 'refs/remotes/origin/main', 'HEAD');
    repository.commit({
      'group_vars/all.yml': 'port: 81\n',
      'requirements.yml': listRequired('v2'),
    });
  });
  after(() => {
    server.close();
  });

  function runOnGithub(isFork: boolean): Promise<JobResult> {
    const repo = { full_name: isFork ? 'guest/fleet' : 'acme/fleet' };
    writeFiles(runner, { 'event.json': JSON.stringify({ pull_request: { head: { repo } } }) });
    return runAction(inputs, { ...machine, GITHUB_EVENT_PATH: join(runner, 'event.json') });
  }

  function runOnGitlab(isFork: boolean): Promise<JobResult> {
    const { sources, spec, job } = prepareGitlabJob();
    const given = { ...inputs, repository: `file://${sources.root}`, version: 'main' };
    return shell(job.script.join('\n'), {
      ...machine,
      ...expand(job.variables, inputValues(spec.inputs, given)),
      INPUT_REPORT: '',
      CI_API_V4_URL: `${server.url}/gitlab`,
      CI_MERGE_REQUEST_DIFF_BASE_SHA: repository.git('rev-parse', 'origin/main').trim(),
      CI_MERGE_REQUEST_IID: '7',
      CI_MERGE_REQUEST_PROJECT_ID: '3',
      CI_MERGE_REQUEST_SOURCE_PROJECT_ID: isFork ? '4' : '3',
      INVENTORY_SCRIPT_TOKEN: 'secret',
    });
  }

  for (const [name, run] of Object.entries({ GitHub: runOnGithub, GitLab: runOnGitlab }))
    for (const isFork of [false, true])
      it(`installs on ${name} what ${isFork ? 'the target of a fork' : 'a branch'} requires, and runs none of it`, async () => {
        const { exitCode, log } = await run(isFork);
        expect(exitCode, log).to.equal(0);
        expect(log).to.not.include('molecule');
        expect(server.comments[0]?.body, log)
          // Only the old version of a role has old values.
          .to.match(isFork ? /board 80 → board 81/ : /^\+ +cmd +board 81$/m)
          .and.include(' …/acme/web/roles/proxy/tasks/main.yml:1')
          .and.include(`the installed version ${isFork ? 'v1' : 'v2'},`);
        expect(existsSync(marker)).to.equal(false);
        expect(repository.git('status', '--porcelain', '--', 'roles', 'vendor')).to.equal('');
      });

  it('warns about a role that cannot be installed, and installs the rest', async () => {
    repository.commit({ 'requirements.yml': listRequired('v3') });
    const { exitCode, log } = await runOnGithub(false);
    expect(exitCode, log).to.equal(0);
    expect(log).to.include('::warning::not all of requirements.yml could be installed');
    expect(server.comments[0]?.body, log)
      .to.include('acme.board is not installed')
      .and.include('proxy 80 → proxy 81');
  });
});
