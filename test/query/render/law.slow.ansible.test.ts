/**
 * `render` and `diff --files`, with real plays as the judge, on random projects before and after one edit.
 * `FILE_PROJECTS` sets their number, and `SEED` the seed of the first; the next has the next seed.
 * A project that fails is written to `build/failures/file-law/SEED/`, as `old` and `new`.
 */
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { exampleVersions, projectRoot, type Ansible } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { editProject } from '../../support/file-law/edits.js';
import { judgeDiff } from '../../support/file-law/judge-diff.js';
import { judgeRender } from '../../support/file-law/judge-render.js';
import { buildSidesWithLongerWord, judgeLongerWord } from '../../support/file-law/longer-word.js';
import { buildProject, renderProject } from '../../support/file-law/project.js';
import { runProjects } from '../../support/file-law/real-files.js';
import { startVerdicts } from '../../support/law/verdict.js';
import { testRepository } from '../../support/repository.js';

const projectCount = Number(process.env.FILE_PROJECTS ?? 3);
const firstSeed = Number(process.env.SEED ?? 1);
const batchSize = 10;

async function judgeBatch(
  seeds: readonly number[],
  ansible: Ansible,
  verdicts: ReturnType<typeof startVerdicts>,
): Promise<void> {
  const cases = seeds.map((seed) => {
    const [old, edited] = [buildProject(seed), buildProject(seed)];
    return { old, edited, edit: editProject(edited) };
  });
  const runs = await runProjects(
    ansible,
    cases.flatMap(({ old, edited }) => [old, edited]),
  );
  const PATH = [ansible.programs, ansible.environment.PATH].join(delimiter);
  for (const [index, { old, edited, edit }] of cases.entries()) {
    const [before = [], after = []] = runs.slice(index * 2);
    const [files, newFiles] = [renderProject(old, 0), renderProject(edited, 0)];
    const verdict = verdicts.about(old.seed);
    const { write, system: open } = testRepository(files);
    const system = { ...open(), env: { ...ansible.environment, ANSIBLE_CONFIG: undefined, PATH } };
    const broken = [...before, ...after].find(({ error }) => error !== undefined)?.error;
    try {
      if (broken !== undefined) throw new Error(`${edit}: Ansible says ${broken}`);
      await judgeRender(system, old, before, verdict);
      write({
        ...Object.fromEntries(Object.keys(files).map((path) => [path, undefined])),
        ...newFiles,
      });
      const sides = { old: files, new: newFiles };
      await judgeDiff(system, { edit, sides, before, after }, verdict);
      const [plain = {}, referring = {}] = buildSidesWithLongerWord(old.seed);
      const planted = testRepository(plain);
      planted.write(referring);
      const plantedSystem = { ...planted.system(), env: system.env };
      judgeLongerWord((await runCommandLine(plantedSystem, ['diff', '--files'])).stdout, verdict);
    } catch (error) {
      verdict.fail('a command fails', String(error instanceof Error ? error.stack : error));
    }
    verdicts.keep(old.seed, files, newFiles);
  }
}

describe('the files on hosts', function () {
  it(`real plays confirm all that is stated, in ${projectCount} projects from SEED=${firstSeed}`, async () => {
    const verdicts = startVerdicts(join(projectRoot, 'build/failures/file-law'));
    for (const ansible of await exampleVersions()) {
      const seeds = Array.from({ length: projectCount }, (_, index) => firstSeed + index);
      while (seeds.length > 0) await judgeBatch(seeds.splice(0, batchSize), ansible, verdicts);
    }
    for (const what of [...verdicts.counts.keys()].sort())
      console.log(`${String(verdicts.counts.get(what)).padStart(12)}  ${what}`);
    const failures = verdicts.describeFailures();
    if (failures.length > 0) expect.fail(`${failures.length} kinds:\n${failures.join('\n')}\n`);
    expect(
      verdicts.counts.get('law 1: files that Ansible wrote and that were compared'),
    ).to.be.above(0);
  });
});
