/** The disk and a revision agree on which paths lie in a submodule that is not checked out. */
import { expect } from 'chai';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import { findAbsentSubmodule } from '../../../src/ansible/files/absent-submodules.js';
import { openRepository, resolveRevision } from '../../../src/base/git/repository.js';
import { openRevision } from '../../../src/base/git/revision-tree.js';
import { testRepository } from '../../support/repository.js';

describe('findAbsentSubmodule', () => {
  const expected = {
    absent: true,
    'absent/tasks/main.yml': true,
    'link/tasks/main.yml': true,
    'present/tasks/main.yml': false,
    'present/missing.yml': false,
    'empty/missing.yml': false,
  };

  it('gives the same answers for the disk and for a revision', async () => {
    const project = testRepository({ link: { linkTo: 'absent' } });
    const upstream = testRepository({ 'tasks/main.yml': '- ping:\n' });
    for (const folder of ['absent', 'present'])
      project.git('submodule', '--quiet', 'add', upstream.root, folder);
    project.commit({});
    project.git('submodule', '--quiet', 'deinit', '--force', 'absent');
    mkdirSync(join(project.root, 'empty'));
    const system = project.system();
    const repository = await openRepository(system, project.root);
    if (!repository.ok) throw new Error(repository.error.problem);
    const commit = await resolveRevision(repository.value, 'HEAD');
    const tree = commit.ok ? await openRevision(system, repository.value, commit.value) : commit;
    if (!tree.ok) throw new Error(tree.error.problem);
    const disk = openAnalysis(system).files;
    for (const files of [disk, disk.atRevision(tree.value)]) {
      const answers = Object.keys(expected).map((path) => [
        path,
        findAbsentSubmodule(files, join(project.root, path)) !== undefined,
      ]);
      expect(Object.fromEntries(answers)).to.deep.equal(expected);
    }
  });
});
