/**
 * Small inventories next to the output of commands, many to a file in `fixtures/transcripts`. `=== title` starts a test,
 * `--- path` a file, and `$ arguments` a command, followed by what it prints. The lines after a title are `inventory.yaml`.
 * Files before the first title belong to every test. Everything runs in memory. `UPDATE_GOLDEN=1` rewrites the output.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'chai';
import { runCommandLine } from './support/command-line.js';
import { fixtureFolder } from './support/golden.js';
import { memorySystem } from './support/memory-system.js';

for (const name of readdirSync(fixtureFolder('transcripts'))) {
  describe(`transcripts: ${name}`, () => {
    const path = fixtureFolder('transcripts', name);
    const [sharedFiles = '', ...transcripts] = readFileSync(path, 'utf8').split(/^(?==== )/m);
    for (const [index, transcript] of transcripts.entries()) {
      it(headingOf(transcript), async () => {
        const actual = await replay(sharedFiles, transcript);
        if (process.env.UPDATE_GOLDEN === '1') {
          transcripts[index] = `${actual}\n`;
          writeFileSync(path, `${sharedFiles}${transcripts.join('').trimEnd()}\n`);
        }
        expect(actual.trimEnd()).to.equal(transcripts[index]?.trimEnd());
      });
    }
  });
}

/** Runs the commands of a transcript, and returns it with their actual output. */
async function replay(sharedFiles: string, transcript: string): Promise<string> {
  const [ownFiles = '', ...commands] = transcript.split(/^(?=\$ )/m);
  expect(commands).to.not.be.empty;
  const [, ...files] = (sharedFiles + ownFiles).split(/^(?=--- |=== )/m);
  const entries = files.map((file) => {
    const path = file.startsWith('=') ? 'inventory.yaml' : headingOf(file);
    return [`/fleet/${path}`, file.slice(file.indexOf('\n') + 1)] as const;
  });
  const system = memorySystem(Object.fromEntries(entries), { cwd: '/fleet' });
  let actual = ownFiles;
  for (const command of commands.map(headingOf)) {
    const args = [...command.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
    const { exitCode, stdout, stderr } = await runCommandLine(system, args);
    actual += `$ ${command}\n${stdout}${stderr}${exitCode === 0 ? '' : `(exit code ${exitCode})\n`}`;
  }
  // Most upstreams here are deliberately not applied.
  return actual.replace(/^.*\[upstream\/no-state\]\n/gm, '');
}

/** The first line of a section without its marker. */
function headingOf(section: string): string {
  return section.slice(section.indexOf(' ') + 1, section.indexOf('\n'));
}
