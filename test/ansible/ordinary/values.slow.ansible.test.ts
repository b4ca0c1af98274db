/**
 * Each value equals Ansible's, and editing the winner changes it. `ORDINARY_PROJECTS` sets the number
 * of random inventories; from 200 on, every import fixture is tried too, otherwise a share that grows with it.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { temporaryFolder } from '../../support/ansible.js';
import { fixtureFolder } from '../../support/golden.js';
import { copyOfSources, importServers } from '../../support/import.js';
import { compareWithAnsible, listImportFixtures, ordinaryProject } from '../../support/ordinary.js';
import { writeFiles } from '../../support/repository.js';

const count = Number(process.env.ORDINARY_PROJECTS ?? 3);
const projects = fc.sample(ordinaryProject, count);
const stride = Math.min(25, Math.ceil(200 / count));
const fixtures = listImportFixtures().filter((_, index) => index % stride === 1 % stride);

for (const [core, server] of (await importServers()).entries())
  describe(`the values of an ordinary inventory (core ${core + 1})`, function () {
    it('are those of Ansible on random inventories, and all are attributed', async () => {
      const tally = { values: 0, unattributed: 0, edits: 0 };
      for (const files of projects) {
        const folder = temporaryFolder('ordinary');
        writeFiles(folder, files);
        const args = ['-i', 'one/hosts', '-i', 'two/hosts'];
        await compareWithAnsible(server.systemIn(folder), args, tally, false);
        expect(tally.unattributed, JSON.stringify(files, null, 1)).to.equal(0);
      }
      expect(tally.edits).to.be.at.least(count);
    });

    for (const [name, args] of fixtures)
      it(`are those of Ansible in ${name}`, async () => {
        const folder = copyOfSources(name);
        const hasSettings = existsSync(join(fixtureFolder('import', name), 'programs.txt'));
        const system = hasSettings ? server.realSystemIn(folder) : server.systemIn(folder);
        const tally = { values: 0, unattributed: 0, edits: 0 };
        await compareWithAnsible(system, args, tally, true);
        // Keys that are not strings, and numbers that JSON lacks, are printed differently.
        if (!/^(?:refused-|printed-differently)/.test(name)) expect(tally.unattributed).to.equal(0);
      });
  });
