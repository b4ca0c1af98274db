/**
 * The action, the GitLab template and the hooks, with the inputs of `examples/company`. Their shell
 * steps run as a runner would run them. In place of npm, a script links the build of this checkout.
 */
import { cpSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, projectRoot, temporaryFolder } from '../support/ansible.js';
import {
  documentsOf,
  expand,
  inputValues,
  prepareGitlabJob,
  textOf,
} from '../support/ci/ci-jobs.js';
import type { Inputs, Step, Values } from '../support/ci/ci-jobs.js';
import { runCommandLine } from '../support/command-line.js';
import { createJobRunner } from '../support/ci/job-runner.js';
import { testRepository, writeFiles, type TestRepository } from '../support/repository.js';
import { startReviewServer, type ReviewServer } from '../support/ci/review-server.js';
import { isSarif } from '../support/ci/sarif.js';

describe('in the CI of examples/company,', function () {
  const [action] = documentsOf('action.yml') as [{ inputs: Inputs; runs: { steps: Step[] } }];
  let repository: TestRepository;
  let server: ReviewServer;
  const { runner, searchPath, shell, runAction } = createJobRunner(() => ({ repository, server }));

  before(async () => {
    server = await startReviewServer();
    repository = testRepository();
    cpSync(join(projectRoot, 'examples/company'), repository.root, { recursive: true });
    repository.commit({});
    repository.git('update-ref', 'refs/remotes/origin/main', 'HEAD');
  });
  beforeEach(() => {
    server.comments.length = 0;
    repository.git('reset', '--quiet', '--hard', 'origin/main');
    repository.git('clean', '--quiet', '-fd');
    commitChange('workers: 2', 'workers: 3');
  });
  after(() => {
    server.close();
  });

  function commitChange(before: string, after: string): void {
    repository.write({
      'web/common.yaml': textOf(repository.root, 'web/common.yaml').replace(before, after),
    });
    repository.git('commit', '--quiet', '--all', '--message', 'change');
  }

  it('GitHub checks what a pull request affects, and keeps one comment up to date', async () => {
    const [workflow] = documentsOf('examples/company/.github/workflows/inventory.yml') as [
      { jobs: { inventory: { steps: Step[] } } },
    ];
    const { exitCode, log } = await runAction(workflow.jobs.inventory.steps[1]?.with ?? {});
    expect(exitCode, log).to.equal(0);
    expect(log.match(/^6 inventories: 2 passed, 4 not affected/gm)).to.have.length(2);
    expect(repository.git('status', '--porcelain', '--ignored')).to.equal('?? inventory-report/\n');
    const body = server.comments[0]?.body ?? '';
    expect(body).to.include('nginx.workers  2 → 3');

    server.comments.unshift(...Array.from({ length: 120 }, () => ({ body, isOwn: false })));
    commitChange('workers: 3', 'workers: 2');
    await runAction({ checks: '', comment: 'true' });
    expect(server.comments).to.have.length(121);
    expect(server.comments[120]?.body).to.match(/^\*\*no differences/m);
  });

  it('GitHub checks everything if the history is missing, annotates errors and writes SARIF', async () => {
    commitChange('[base]', '[bsae]');
    const { exitCode, log } = await runAction({
      base: 'missing',
      file: 'web\nnetwork/staging\n',
      sarif: 'new/all.sarif',
    });
    expect(exitCode).to.equal(1);
    expect(log.match(/^::error title=check\/unknown-tag,file=web\/common.yaml/gm)).to.have.length(
      1,
    );
    expect(log).to.include('fetch-depth: 0').and.include('3 inventories: 1 passed, 2 failed');
    expect(isSarif(JSON.parse(textOf(repository.root, 'new/all.sarif')))).to.equal(true);
  });

  it('GitHub puts the findings of the chosen checks into one run of SARIF', async () => {
    repository.git('rm', '-rq', '.');
    repository.commit({ 'inventory.yaml': 'tags:   {idle: {}}\nhosts: [{name: web1}]\n' });
    for (const [checks, expected] of [
      ['lint', ['lint/unused-tag']],
      ['validate lint format', ['lint/unused-tag', 'syntax/unformatted']],
    ] as const) {
      await runAction({ base: 'none', checks, sarif: 'all.sarif' });
      const sarif = JSON.parse(textOf(repository.root, 'all.sarif')) as {
        runs: { tool: { driver: { rules: { id: string }[] } }; results: { ruleIndex: number }[] }[];
      };
      expect(isSarif(sarif)).to.equal(true);
      const codes = sarif.runs.map(({ tool, results }) =>
        results.map(({ ruleIndex }) => tool.driver.rules[ruleIndex]?.id),
      );
      expect(codes, checks).to.deep.equal([expected]);
    }
  });

  it('GitHub works in a checkout with a `path`, and names its files from there', async () => {
    const origin = repository;
    const workspace = temporaryFolder('workspace');
    commitChange('[base]', '[bsae]');
    cpSync(origin.root, join(workspace, 'infra'), { recursive: true });
    repository = { ...origin, root: workspace };
    const machine = { GITHUB_WORKSPACE: workspace, GITHUB_EVENT_NAME: 'pull_request' };
    try {
      const checked = await runAction({ sarif: 'all.sarif' }, machine);
      expect(checked.log).to.include(',file=web/common.yaml,').and.not.include('fetch-depth');
      expect(textOf(workspace, 'all.sarif')).to.include('"uri": "web/common.yaml"');
      expect(checked.exitCode).to.equal(1);
      const inputs = { checks: '', base: 'HEAD~1', comment: 'true', 'fail-on': 'failure' };
      await shell('git -C infra reset --quiet --hard HEAD~1', {});
      const { exitCode, log } = await runAction({ ...inputs, file: 'infra/web' }, machine);
      expect(exitCode, log).to.equal(0);
      expect(server.comments[0]?.body).to.include('nginx.workers  2 → 3');
    } finally {
      repository = origin;
    }
  });

  it('GitHub lints and compares an ordinary inventory', async () => {
    const { programs, environment } = (await ansibleVersions())[0] ?? expect.fail('no Ansible');
    repository.git('rm', '-rq', '.');
    repository.commit({
      'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
      'hosts.ini': '[web]\nweb1\n',
      'group_vars/web.yml': 'workers: 2\n',
    });
    repository.commit({ 'group_vars/web.yml': 'workers: 3\n', 'group_vars/wbe.yml': 'a: 1\n' });
    const machine = { PYTHONPATH: environment.PYTHONPATH ?? '', PATH: `${programs}:${searchPath}` };
    const { exitCode, log } = await runAction(
      { base: 'HEAD~1', comment: 'true', sarif: 'all.sarif', report: 'report' },
      machine,
    );
    expect(exitCode, log).to.equal(0);
    expect(log).to.include('::warning title=import/unused-vars-file,file=group_vars/wbe.yml');
    expect(server.comments[0]?.body).to.include('workers  2 → 3');
    expect(textOf(repository.root, 'all.sarif')).to.include('import/unused-vars-file');
    expect(textOf(repository.root, 'report/index.html')).to.include('group_vars/web.yml');

    server.comments.length = 0;
    const shallow = await runAction({ base: 'missing', checks: '', comment: 'true' }, machine);
    expect(shallow.log).to.include('fetch-depth: 0');
    expect(server.comments).to.deep.equal([]);
  });

  it('GitHub installs Ansible for a second environment, and comments if it cannot be read', async () => {
    // The build needs programs that are not among the `tools` below.
    await runAction({ checks: '' });
    repository.commit({ 'inventories/lab/hosts': '[web]\nlab1\n' });
    const tools = temporaryFolder('tools');
    const failing = `#!/bin/sh\necho "$@" >> '${tools}/python.log'\n[ "$2" = venv ]\n`;
    writeFiles(tools, { python3: failing });
    writeFiles(runner, { 'inventory-script-ansible/bin/pip': failing });
    const programs = ['node', 'git', 'bash'].join(' ');
    await shell(`for name in ${programs}; do ln -s "$(command -v $name)" '${tools}'; done`, {});
    const { exitCode, log } = await runAction({ base: 'HEAD~1', comment: 'true' }, { PATH: tools });
    expect(exitCode, log).to.equal(0);
    expect(textOf(tools, 'python.log')).to.match(/^-m venv .*\ninstall .* ansible-core<2\.\d+\n$/);
    expect(log).to.include('::warning::ansible-core could not be installed');
    expect(server.comments[0]?.body).to.include('? inventories/lab/hosts: not compared');
  });

  it('GitHub warns if a live source has not been fetched, so that nothing is compared', async () => {
    const live = (port: number): Values => ({
      'live/inventory.yaml': `host_sources: {api: {type: json, command: [cat, a], max_age: 5m, fields: {name: hostname}}}\nhosts: [{each: api, name: "\${api.name}", vars: {port: ${port}}}]\n`,
    });
    repository.commit(live(1));
    repository.commit(live(2));
    const inputs = { base: 'HEAD~1', file: 'live', comment: 'true' };
    const { exitCode, log } = await runAction(inputs);
    expect(exitCode, log).to.equal(0);
    expect(log).to.match(/^::warning::the comment is incomplete.*`api`/m);
    expect(await runAction({ ...inputs, strict: 'true' })).to.include({ exitCode: 1 });
  });

  it('GitHub passes the playbooks and extra variables to lint and to the comment', async () => {
    repository.git('rm', '-rq', '.');
    repository.commit({
      'inventory.yaml': 'hosts: [{name: web1}]\n',
      'site.yml': '- {hosts: all, roles: ["{{ part }}"]}\n',
      'roles/app/defaults/main.yml': 'workers: 2\n',
      'roles/app/tasks/main.yml': '- command: "serve {{ workers }}"\n',
    });
    repository.commit({ 'roles/app/defaults/main.yml': 'workers: 3\n' });
    const { exitCode, log } = await runAction({
      base: 'HEAD~1',
      checks: 'lint',
      comment: 'true',
      playbook: 'site.yml',
      'extra-vars': 'part=other\npart=app',
    });
    expect(exitCode, log).to.equal(0);
    expect(log).to.not.include('not affected');
    expect(server.comments[0]?.body).to.include('**Changes ').and.include('app : command');
  });

  it('GitHub names a changed task in the comment, and shows its arguments on request', async () => {
    repository.git('rm', '-rq', '.');
    repository.commit({
      'inventory.yaml': 'hosts: [{name: web1}]\n',
      'site.yml': '- {hosts: all, roles: [app]}\n',
      'roles/app/defaults/main.yml': 'workers: 2\n',
      'roles/app/tasks/main.yml': '- command: "serve {{ workers }}"\n',
    });
    repository.commit({ 'roles/app/defaults/main.yml': 'workers: 3\n' });
    const inputs = { base: 'HEAD~1', checks: '', comment: 'true' };
    const { exitCode, log } = await runAction(inputs);
    expect(exitCode, log).to.equal(0);
    expect(log).to.not.include('::warning::');
    expect(server.comments[0]?.body).to.include('app : command').and.not.include('serve');
    await runAction({ ...inputs, 'all-playbooks': 'true', tasks: 'true' });
    expect(server.comments[0]?.body).to.include('serve 2 → serve 3').and.not.include('Not known');
  });

  it('GitHub shows the files on hosts on request, even if no variable changes', async () => {
    repository.git('rm', '-rq', '.');
    repository.commit({
      'inventory.yaml': 'hosts: [{name: web1}]\n',
      'site.yml': '- {hosts: all, tasks: [{template: {src: app.j2, dest: /etc/app.conf}}]}\n',
      'templates/app.j2': 'workers 2\n',
    });
    repository.commit({ 'templates/app.j2': 'workers 3\n' });
    const inputs = { base: 'HEAD~1', checks: '', comment: 'true' };
    await runAction(inputs);
    expect(server.comments[0]?.body).to.include('/etc/app.conf').and.not.include('workers 3');

    server.comments.length = 0;
    writeFiles(runner, { summary: '' });
    const { exitCode, log } = await runAction({ ...inputs, files: 'true' });
    expect(exitCode, log).to.equal(0);
    expect(log).to.not.include('::warning::');
    for (const text of [server.comments[0]?.body, textOf(runner, 'summary')])
      expect(text)
        .to.include('/etc/app.conf')
        .and.match(/^\+ +workers 3$/m);

    writeFiles(runner, { summary: '' });
    await runAction({ ...inputs, tasks: 'true' });
    expect(textOf(runner, 'summary')).to.include('Changes 1 of 1 host');
  });

  it('GitHub keeps a comment for each choice of playbooks and extra variables', async () => {
    const jobs = [
      {},
      { playbook: 'summary.yml' },
      { 'extra-vars': 'a=1' },
      { 'extra-vars': 'a=2' },
    ];
    for (const job of [...jobs, ...jobs.slice(-1)])
      await runAction({ checks: '', file: 'web/staging', comment: 'true', ...job });
    expect(server.comments).to.have.length(jobs.length);
  });

  it('GitHub warns if the checkout lacks the pull request', async () => {
    const base = repository.git('rev-parse', 'origin/main').trim();
    const event = { GITHUB_EVENT_NAME: 'pull_request_target', GITHUB_SHA: base };
    const inputs = { checks: '', comment: 'true', 'fail-on': 'none' };
    expect(await runAction(inputs, event)).to.deep.equal({ exitCode: 0, log: '' });
    const [body] = server.comments.map((comment) => comment.body);
    repository.git('reset', '--quiet', '--hard', base);
    const { log } = await runAction(inputs, event);
    expect(log).to.match(/^::warning::the checkout does not have the commits of the pull request/);
    expect(server.comments.map((comment) => comment.body)).to.deep.equal([body]);
  });

  it('GitHub warns if `files` is mistaken for `file`', async () => {
    const { exitCode, log } = await runAction({ checks: '', files: 'web' });
    expect(exitCode, log).to.equal(0);
    expect(log).to.match(/^::warning::`files` must be true or false/);
  });

  it('GitHub reports a SARIF file that cannot be written', async () => {
    const { exitCode, log } = await runAction({ checks: '', sarif: 'web' });
    expect(exitCode).to.equal(2);
    expect(log).to.match(/^::error::the SARIF file was not written: EISDIR/m);
  });

  it('GitHub only warns if the token cannot comment', async () => {
    writeFiles(runner, { summary: '' });
    const { exitCode, log } = await runAction({ checks: '', comment: 'true', token: 'read-only' });
    expect(exitCode).to.equal(0);
    expect(log).to.match(/^::warning::the comment was not written: .* 403/m);
    expect(textOf(runner, 'summary')).to.include('nginx.workers  2 → 3');
  });

  it('the action leaves the PATH and the environment of later steps alone', () => {
    expect(action.runs.steps.flatMap(({ uses }) => uses?.split('@')[0] ?? [])).to.deep.equal([
      'actions/cache/restore',
      'actions/cache/save',
    ]);
    expect(textOf(projectRoot, 'action.yml')).to.not.match(/GITHUB_(?:PATH|ENV)/);
  });

  it('GitLab does the same for a merge request', async () => {
    const { sources, spec, job } = prepareGitlabJob();
    expect(job, 'these would start a second pipeline').to.not.have.any.keys('rules', 'only');
    expect(JSON.stringify(job), 'a cache key must not have `/`').to.match(/"key":"[\w-]+"/);
    const [{ include }] = documentsOf('examples/company/.gitlab-ci.yml') as [
      { include: [{ inputs: Values }] },
    ];
    const variables = {
      ...expand(
        job.variables,
        inputValues(spec.inputs, {
          ...include[0].inputs,
          repository: `file://${sources.root}`,
          version: 'main',
        }),
      ),
      CI_API_V4_URL: `${server.url}/gitlab`,
      CI_MERGE_REQUEST_DIFF_BASE_SHA: repository.git('rev-parse', 'origin/main').trim(),
      CI_MERGE_REQUEST_IID: '7',
      CI_MERGE_REQUEST_PROJECT_ID: '3',
      INVENTORY_SCRIPT_TOKEN: 'secret',
    };
    expect(variables).to.include({ INPUT_FILES: 'true' });
    const { exitCode, log } = await shell(job.script.join('\n'), variables);
    expect(exitCode, log).to.equal(0);
    expect(log).to.include('6 inventories: 2 passed, 4 not affected');
    expect(textOf(repository.root, 'inventory-report/index.html')).to.include(
      'web.stg.example.org',
    );
    commitChange('workers: 3', 'workers: 4');
    const oldBuild = '.inventory-script/inventory-script-old/bin';
    repository.write({ [oldBuild]: '' });
    rmSync(join(runner, 'npm.log'));
    const pinned = sources.git('rev-parse', 'HEAD').trim();
    sources.commit({ 'scripts/action/check.mjs': 'process.exit(3);\n' });
    for (const version of [pinned, pinned.slice(0, 8)]) {
      const inputs = { INPUT_VERSION: version, INPUT_CHECKS: '', INPUT_REPORT: '' };
      expect(await shell(job.script.join('\n'), { ...variables, ...inputs })).to.include({
        exitCode: 0,
      });
    }
    expect(server.comments).to.have.length(1);
    expect(existsSync(join(runner, 'npm.log')), 'built again').to.equal(false);
    expect(existsSync(join(repository.root, oldBuild)), 'the cache grows').to.equal(false);
    expect(server.comments[0]?.body).to.include('nginx.workers  2 → 4');

    expect(existsSync(join(runner, 'apt.log')), 'installed without need').to.equal(false);
    repository.write({ 'hosts.ini': 'web1\n' });
    const withoutAnsible = `PATH=${runner}/python:$PATH\ncommand() { return 1; }\n${job.script.join('\n')}`;
    await shell(withoutAnsible, {
      ...variables,
      INPUT_VERSION: pinned,
      INPUT_FILE: 'hosts.ini',
      INPUT_CHECKS: '',
      INPUT_REPORT: '',
      INPUT_COMMENT: '',
    });
    expect(textOf(runner, 'apt.log')).to.match(/^install .* ansible-core$/m);
  });

  it('each hook works on the inventories that depend on the files of a commit', async () => {
    const [hooks] = documentsOf('.pre-commit-hooks.yaml') as [{ entry: string }[]];
    for (const { entry } of hooks) {
      const { stdout } = await runCommandLine(repository.system(), [
        ...entry.split(' ').slice(1),
        'platform/staging/inventory.yaml',
        'summary.yml',
      ]);
      // Only `lint` reads the playbook.
      const checked = entry.includes(' lint ') ? '6 passed' : '2 passed, 4 not affected';
      expect(stdout, entry).to.include(`6 inventories: ${checked}`);
    }
  });
});
