/** The laws of the analysis: neither its caches nor its laziness ever change an answer. */
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { openAnalysis, type Analysis } from '../../src/analysis/analysis.js';
import { nodeSystem, overlay } from '../../src/base/platform/system.js';
import {
  applyEdit,
  ask,
  edit,
  question,
  type EditedProject,
  type Question,
} from '../support/analysis/analysis.js';
import { temporaryFolder } from '../support/ansible.js';
import { propertyRuns } from '../support/property-runs.js';
import { writeFiles, type Files } from '../support/repository.js';
import { roleProject } from '../support/role-projects.js';

function create(files: Files): string {
  const folder = temporaryFolder('analysis');
  writeFiles(folder, files);
  return folder;
}

const analyse = (cwd: string): Analysis => openAnalysis(overlay(nodeSystem, { cwd, env: {} }));

async function answer(analysis: Analysis, asked: Question): Promise<unknown> {
  const path = join(analysis.files.system.cwd, 'inventory/inventory.yaml');
  return await ask(await analysis.openTyped(path), asked);
}

describe('an analysis', () => {
  it('gives the same answers whatever was asked before', async () => {
    await fc.assert(
      fc.asyncProperty(
        roleProject,
        fc.array(question, { minLength: 5, maxLength: 5 }),
        async (files, questions) => {
          const folder = create(files);
          const shared = analyse(folder);
          for (const asked of questions)
            expect(await answer(shared, asked)).to.deep.equal(await answer(analyse(folder), asked));
        },
      ),
      propertyRuns(15),
    );
  });

  it('answers after any edits as a new one does once they are saved', async () => {
    const steps = fc.array(fc.tuple(edit, question), { minLength: 6, maxLength: 6 });
    await fc.assert(
      fc.asyncProperty(roleProject, roleProject, steps, async (files, other, edits) => {
        const folder = create(files);
        let project: EditedProject = { folder, analysis: analyse(folder), unsaved: new Map() };
        const answers = [];
        for (const [change, asked] of edits) {
          await answer(project.analysis, asked);
          project = applyEdit(project, other, change);
        }
        for (const [, asked] of edits) answers.push(await answer(project.analysis, asked));
        writeFiles(
          folder,
          Object.fromEntries(
            [...project.unsaved].map(([path, text]) => [path.slice(folder.length + 1), text]),
          ),
        );
        for (const [index, [, asked]] of edits.entries())
          expect(answers[index]).to.deep.equal(await answer(analyse(folder), asked));
      }),
      propertyRuns(15),
    );
  });
});
