/**
 * `tasks`, with real plays as the judge, on random projects. Each runs with two sets of facts, and with other tags and limits for each.
 * `TASK_PROJECTS` sets their number, and `SEED` the seed of the first. A project that fails is written to `build/failures/task-law/SEED/`.
 */
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import type { ListedTask } from '../../../src/query/tasks/describe-entry.js';
import {
  exampleVersions,
  projectRoot,
  temporaryFolder,
  type Ansible,
} from '../../support/ansible.js';
import { describeMachine } from '../../support/file-law/machine.js';
import { buildFlags, buildProjectWithCalls } from '../../support/file-law/calls.js';
import { findMisfit, isCall, listTasks } from '../../support/file-law/judge-tasks.js';
import { hostNames, renderProject, worlds } from '../../support/file-law/project.js';
import { jobOf, recordCalls } from '../../support/file-law/real-calls.js';
import { startVerdicts } from '../../support/law/verdict.js';
import { writeFiles } from '../../support/repository.js';

const projectCount = Number(process.env.TASK_PROJECTS ?? 3);
const firstSeed = Number(process.env.SEED ?? 1);

/** The block may have gone on to its `rescue` before it gets to this task. */
function endsHostInRescuedBlock({ module, args, keywords }: ListedTask): boolean {
  return module === 'meta' && /end_host.*rescued/.test(JSON.stringify([args, keywords]));
}

function isJustified(
  condition: string,
  files: ReturnType<typeof renderProject>,
  tasks: readonly ListedTask[],
): boolean {
  if (condition === 'no `meta` task skips it') return tasks.some(endsHostInRescuedBlock);
  // Which hosts have run a role through a task with `run_once` is left open.
  if (condition === 'its role has not run yet')
    return String(files['roles/shared/tasks/main.yml']).includes('run_once');
  return /handler|block fails|first host/.test(condition);
}

async function judgeBatch(
  seeds: readonly number[],
  ansible: Ansible,
  verdicts: ReturnType<typeof startVerdicts>,
): Promise<void> {
  const cases = seeds
    .map(buildProjectWithCalls)
    .flatMap((project) =>
      worlds.map((world) => ({ project, world, flags: buildFlags(project.draft) })),
    );
  const runs = await recordCalls(
    ansible,
    cases.map(({ project, world, flags }) => jobOf(project, world, flags)),
  );
  const env = describeMachine(ansible);
  for (const [index, { project, world, flags }] of cases.entries()) {
    const { calls = {}, error } = runs[index] ?? {};
    const verdict = verdicts.about(project.seed);
    const files = renderProject(project, world);
    const system = {
      ...nodeSystem,
      cwd: temporaryFolder('tasks'),
      env,
    };
    writeFiles(system.cwd, files);
    if (error !== undefined) verdict.fail('Ansible fails', error);
    for (const host of error === undefined ? hostNames : []) {
      const tasks = await listTasks(system, host, [
        ...flags,
        ...(world === 0 ? ['--reveal', '--vault-password-file', 'password.txt'] : []),
      ]);
      const listed = tasks.filter(isCall);
      const misfit = findMisfit(listed, calls[host] ?? []);
      if (misfit !== undefined)
        verdict.fail('the calls do not fit', `${host} ${flags.join(' ')}: ${misfit}`);
      for (const { status, task, conditions, reason } of listed) {
        verdict.count(`calls with the status ${status}`);
        if (status === 'fails' || status === 'unknown')
          verdict.fail(`a task has the status ${status}`, `${task}: ${reason}`);
        const needless = conditions.find((text) => !isJustified(text, files, tasks));
        if (project.draft.isDecided && needless)
          verdict.fail(
            'a condition does not depend on a run',
            `${host} ${flags.join(' ')}: ${task}: ${needless}`,
          );
      }
    }
    verdicts.keep(project.seed, files, {});
  }
}

it(`real plays make the calls that tasks lists, in ${projectCount} projects from SEED=${firstSeed}`, async function () {
  const verdicts = startVerdicts(join(projectRoot, 'build/failures/task-law'));
  for (const ansible of await exampleVersions()) {
    const seeds = Array.from({ length: projectCount }, (_, index) => firstSeed + index);
    while (seeds.length > 0) await judgeBatch(seeds.splice(0, 10), ansible, verdicts);
  }
  for (const [what, count] of verdicts.counts)
    console.log(`${String(count).padStart(12)}  ${what}`);
  expect(verdicts.describeFailures().join('\n')).to.equal('');
  expect(verdicts.counts.get('calls with the status runs')).to.be.above(0);
});
