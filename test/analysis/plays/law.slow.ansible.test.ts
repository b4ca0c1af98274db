/**
 * Silence means safe, with real plays as the judge, on random projects before and after one edit.
 * `LAW_PROJECTS` sets their number, and `SEED` the seed of the first; the next has the next seed.
 * A project that fails is written to `build/failures/law/SEED/`, as `old` and `new`.
 * `LAW_CACHE` names a folder that keeps the output of Ansible for later runs.
 */
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { ansibleVersions, projectRoot, type Ansible } from '../../support/ansible.js';
import { askAboutEdit, askAboutValues } from '../../support/law/answers.js';
import { labelOf } from '../../support/law/draft.js';
import { editProject } from '../../support/law/edits.js';
import { judgeEdit } from '../../support/law/judge-edit.js';
import { findReaders, judgeAnswer } from '../../support/law/judge-values.js';
import { buildProject, renderProject } from '../../support/law/project.js';
import { runProjects, type RealRun } from '../../support/law/real-runs.js';
import { startVerdicts, type Verdict } from '../../support/law/verdict.js';
import { testRepository } from '../../support/repository.js';

const projectCount = Number(process.env.LAW_PROJECTS ?? 4);
const firstSeed = Number(process.env.SEED ?? 1);
const batchSize = 20;

type Verdicts = ReturnType<typeof startVerdicts>;

/** A command that crashes is one more failure, and the run goes on. */
async function attempt<T>(verdict: Verdict, ask: () => Promise<T>): Promise<T | undefined> {
  try {
    return await ask();
  } catch (error) {
    verdict.fail('a command fails', String(error instanceof Error ? error.stack : error));
    return undefined;
  }
}

async function judgeBatch(
  seeds: readonly number[],
  versions: readonly Ansible[],
  verdicts: Verdicts,
): Promise<void> {
  const { environment = {}, programs } = versions[0] ?? {};
  const PATH = [programs, environment.PATH].join(delimiter);
  const env = { ...environment, ANSIBLE_CONFIG: undefined, PATH };
  const cases = seeds.map(buildProject).map((project) => {
    const files = renderProject(project);
    const repository = testRepository(files);
    const system = { ...nodeSystem, cwd: repository.root, env };
    return { project, files, repository, system, verdict: verdicts.about(project.seed) };
  });
  const folders = new Map(cases.map(({ project, repository }) => [project, repository.root]));
  const runAll = async (): Promise<RealRun[]> =>
    (await Promise.all(versions.map((ansible) => runProjects(ansible, folders)))).flat();

  const before = await runAll();
  const edited = [];
  for (const own of cases) {
    const { project, files, repository, system, verdict } = own;
    const runs = before.filter((run) => run.project === project);
    const broken = runs.find(({ error }) => error !== undefined);
    if (broken) {
      verdict.fail('the generated project does not run', `${broken.core}: ${broken.error ?? ''}`);
      verdicts.keep(project.seed, files, {});
      continue;
    }
    const readers = findReaders(files);
    for (const answer of (await attempt(verdict, () => askAboutValues(system, project))) ?? []) {
      const ofPlaybook = runs.filter(({ playbook }) => playbook === answer.playbook);
      judgeAnswer(answer, ofPlaybook, readers, verdict);
    }
    const sightings = runs.flatMap((run) => run.sightings);
    const labels = sightings.flatMap(({ values }) => Object.values(values).map(labelOf));
    const edit = editProject(project, new Set(labels));
    const newFiles = renderProject(project);
    repository.write({ [edit.path]: undefined, ...newFiles });
    edited.push({ ...own, runs, edit, newFiles, readers });
  }

  const after = await runAll();
  for (const { project, files, newFiles, system, verdict, runs, edit, readers } of edited) {
    const pairs = runs.flatMap((old) =>
      after
        .filter((run) => run.project === project)
        .filter(({ core, playbook }) => core === old.core && playbook === old.playbook)
        .map((run) => [old, run] as const),
    );
    const comparison = await attempt(verdict, () => askAboutEdit(system));
    if (comparison) judgeEdit({ edit, runs: pairs, readers }, comparison, verdict);
    verdicts.keep(project.seed, files, newFiles);
  }
}

describe('silence means safe', function () {
  it(`real plays confirm all that is stated, in ${projectCount} projects from SEED=${firstSeed}`, async () => {
    const versions = await ansibleVersions();
    expect(versions).to.not.be.empty;
    const verdicts = startVerdicts(join(projectRoot, 'build/failures/law'));
    const seeds = Array.from({ length: projectCount }, (_, index) => firstSeed + index);
    while (seeds.length > 0) await judgeBatch(seeds.splice(0, batchSize), versions, verdicts);
    for (const what of [...verdicts.counts.keys()].sort())
      console.log(`${String(verdicts.counts.get(what)).padStart(12)}  ${what}`);
    const failures = verdicts.describeFailures();
    if (failures.length > 0) expect.fail(`${failures.length} kinds:\n${failures.join('\n')}\n`);
    expect(verdicts.counts.get('law 1: tasks in explain')).to.be.above(0);
  });
});
