/** Runs the shell steps of the action and the GitLab job. In place of npm, a script links the build of this checkout. */
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { projectRoot, temporaryFolder } from '../ansible.js';
import { documentsOf, expand, inputValues, textOf } from './ci-jobs.js';
import type { Inputs, JobResult, Step, Values } from './ci-jobs.js';
import { writeFiles, type TestRepository } from '../repository.js';
import type { ReviewServer } from './review-server.js';

interface JobRunner {
  /** The temporary folder of the machine. */
  readonly runner: string;
  readonly searchPath: string;
  readonly shell: (script: string, variables: Values) => Promise<JobResult>;
  readonly runAction: (inputs: Values, machine?: Values) => Promise<JobResult>;
}

const [action] = documentsOf('action.yml') as [{ inputs: Inputs; runs: { steps: Step[] } }];

/** `current` gives the checkout and the server when a job runs. */
export function createJobRunner(
  current: () => { repository: TestRepository; server: ReviewServer },
): JobRunner {
  const runner = temporaryFolder('runner');
  const searchPath = `${runner}:${process.env.PATH ?? ''}`;
  writeFiles(runner, {
    npm: `#!/bin/sh\necho "$1" >> '${runner}/npm.log'\n[ "$1" != run ] || ln -s '${projectRoot}/dist' dist\n`,
    // Without the variable PIP_LOG, it fails as it does on Debian without python3-venv.
    'python/python3': `#!/bin/sh\n[ -n "$PIP_LOG" ] && mkdir "$3/bin" && cp '${runner}/python/pip' "$3/bin"\n`,
    'python/pip': '#!/bin/sh\necho "$@" >> "$PIP_LOG"\n',
    'apt-get': `#!/bin/sh\necho "$@" >> '${runner}/apt.log'\n`,
  });

  async function shell(script: string, variables: Values): Promise<JobResult> {
    const env = {
      PATH: searchPath,
      TMPDIR: runner,
      ...variables,
    };
    const run = await nodeSystem.run('bash', ['--norc', '-eo', 'pipefail', '-c', script], {
      cwd: current().repository.root,
      env,
    });
    return 'failure' in run
      ? expect.fail(run.detail)
      : { exitCode: run.exitCode, log: run.stdout + run.stderr };
  }

  const outputs: Record<string, string> = {};

  async function runAction(inputs: Values, machine: Values = {}): Promise<JobResult> {
    const values: Record<string, string> = {
      ...outputs,
      ...inputValues(action.inputs, inputs),
      'github.token': 'secret',
      'github.event.pull_request.number': '7',
    };
    let result: JobResult = { exitCode: 0, log: '' };
    // The program is located and installed once, and later jobs find it in the cache.
    const steps = Object.keys(outputs).length > 0 ? action.runs.steps.slice(-1) : action.runs.steps;
    for (const { id = '', run, env = {}, with: options = {} } of steps) {
      const variables = expand({ ...env, ...options }, values);
      if (run === undefined || result.exitCode !== 0) continue;
      writeFiles(runner, { output: '' });
      result = await shell(run, {
        ...machine,
        ...variables,
        GITHUB_ACTIONS: 'true',
        GITHUB_ACTION_PATH: projectRoot,
        GITHUB_API_URL: `${current().server.url}/github`,
        GITHUB_BASE_REF: 'main',
        GITHUB_OUTPUT: join(runner, 'output'),
        GITHUB_REPOSITORY: 'acme/fleet',
        GITHUB_STEP_SUMMARY: join(runner, 'summary'),
        RUNNER_TEMP: runner,
      });
      for (const [, name = '', value = ''] of textOf(runner, 'output').matchAll(/^(\w+)=(.*)$/gm))
        values[`steps.${id}.outputs.${name}`] = outputs[`steps.${id}.outputs.${name}`] = value;
    }
    return result;
  }

  return { runner, searchPath, shell, runAction };
}
