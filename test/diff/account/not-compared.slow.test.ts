/** The tables of `not-compared.test.ts`, between a commit and the working tree. */
import { runCommandLine } from '../../support/command-line.js';
import { diffWorkingTree } from '../../support/diff/diff-edits.js';
import { testRepository, type Files } from '../../support/repository.js';
import { defineOpenNames, defineRows, project } from './not-compared-rows.js';

describe('the files that diff does not compare, with Git', () => {
  let repository: ReturnType<typeof testRepository>;
  before(() => void (repository = testRepository(project)));
  defineRows(async (edit, flags) => {
    repository.write(edit);
    const run = await runCommandLine(repository.system(), ['diff', ...flags]);
    for (const file of Object.keys(edit)) repository.write({ [file]: (project as Files)[file] });
    return run;
  });
  defineOpenNames(diffWorkingTree);
});
