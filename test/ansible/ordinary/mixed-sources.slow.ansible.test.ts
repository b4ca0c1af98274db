/** A typed inventory beside a static source, against real plays on random projects. `PLAY_PROJECTS` sets their number. */
import fc from 'fast-check';
import { ansibleVersions } from '../../support/ansible.js';
import { importServers } from '../../support/import.js';
import { compareWithPlays, mixedProject } from '../../support/inventory/mixed-projects.js';

const count = Math.ceil(Number(process.env.PLAY_PROJECTS ?? 24) / 8);
const [versions, servers] = [await ansibleVersions(), await importServers()];

describe('mixed sources give the values of a real play', function () {
  const projects = fc.sample(mixedProject, count * 4 * versions.length);

  for (const [index, ansible] of versions.entries())
    for (const isTypedFirst of [true, false])
      for (const behaviour of ['replace', 'merge'] as const) {
        const share = projects.splice(0, count);
        it(`on ${ansible.label}, with the typed one ${isTypedFirst ? 'first' : 'last'} and ${behaviour}`, async () => {
          const server = servers[index] ?? servers[0];
          await compareWithPlays(share, { ansible, server, isTypedFirst, behaviour });
        });
      }
});
