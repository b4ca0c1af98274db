/**
 * Small inventories next to the output of commands, many to a file in `fixtures/transcripts`. `=== title` starts a test,
 * `--- path` a file, and `$ arguments` a command, followed by what it prints. The lines after a title are `inventory.yaml`.
 * A file starts with a line of description. Files before the first title belong to every test. `UPDATE_GOLDEN=1` rewrites the output.
 * With `«old→new»` in the text or the path of a file, `diff` compares the two versions of the project.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'chai';
import { runCommandLine, type CommandOutput } from './command-line.js';
import {
  diffFolders,
  diffFoldersBelow,
  withoutParent,
  withoutSides,
  type DiffEdit,
} from './diff/diff-edits.js';
import { fixtureFolder } from './golden.js';
import { memorySystem } from './memory-system.js';

/** The transcript whose inventories only Ansible can read. */
export const withoutHosts = 'diff-without-hosts.txt';

/** Defines a test for each title of the file. Everything runs in memory, unless `diff` is given. */
export function describeTranscripts(name: string, diff: DiffEdit = diffFolders): void {
  describe(`transcripts: ${name}`, () => {
    const path = fixtureFolder('transcripts', name);
    const [sharedFiles = '', ...transcripts] = readFileSync(path, 'utf8').split(/^(?==== )/m);
    for (const [index, transcript] of transcripts.entries()) {
      it(headingOf(transcript), async () => {
        const actual = await replay(sharedFiles, transcript, diff);
        if (process.env.UPDATE_GOLDEN === '1') {
          transcripts[index] = `${actual}\n`;
          writeFileSync(path, `${sharedFiles}${transcripts.join('').trimEnd()}\n`);
        }
        expect(actual.trimEnd()).to.equal(transcripts[index]?.trimEnd());
      });
    }
  });
}

/** Defines the same tests with the project below `parent`, which must not change the output. */
export function describeTranscriptsBelow(parent: string, name: string): void {
  describe(`transcripts below ${parent}: ${name}`, () => {
    const text = readFileSync(fixtureFolder('transcripts', name), 'utf8');
    const [sharedFiles = '', ...transcripts] = text.split(/^(?==== )/m);
    for (const transcript of transcripts)
      it(headingOf(transcript), async () => {
        const actual = await replay(sharedFiles, transcript, diffFoldersBelow(parent), parent);
        expect(actual.trimEnd()).to.equal(transcript.trimEnd());
      });
  });
}

/** Runs the commands of a transcript, and returns it with their actual output. */
async function replay(
  sharedFiles: string,
  transcript: string,
  diff: DiffEdit,
  parent = '',
): Promise<string> {
  const [ownFiles = '', ...commands] = transcript.split(/^(?=\$ )/m);
  expect(commands).to.not.be.empty;
  const text = sharedFiles + ownFiles;
  const run = ownFiles.includes('«') ? openVersions(text, diff) : openProject(text, parent);
  let actual = ownFiles;
  for (const command of commands.map(headingOf)) {
    const args = [...command.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word);
    const { exitCode, stdout, stderr } = await run(args);
    actual += `$ ${command}\n${stdout}${stderr}${exitCode === 0 ? '' : `(exit code ${exitCode})\n`}`;
  }
  // Most upstreams here are deliberately not applied.
  return actual.replace(/^.*\[upstream\/no-state\]\n/gm, '');
}

type Runner = (args: readonly string[]) => Promise<CommandOutput>;

function openProject(text: string, parent: string): Runner {
  const entries = listFiles(text).map(([path, own]) => [`${parent}/fleet/${path}`, own] as const);
  const system = memorySystem(Object.fromEntries(entries), { cwd: `${parent}/fleet` });
  return async (args) => withoutParent(await runCommandLine(system, args), parent);
}

/** The output lacks the sentence that names the sides, and the affected runs unless the file is about these. */
function openVersions(text: string, diff: DiffEdit): Runner {
  const version = (part: string) =>
    Object.fromEntries(listFiles(text.replaceAll(/«([^→]*)→([^»]*)»/g, part)));
  const [old, current] = [version('$1'), version('$2')];
  const removed = Object.fromEntries(Object.keys(old).map((path) => [path, undefined]));
  return async ([command, ...flags]) => {
    expect(command).to.equal('diff');
    const run = await diff(old, { ...removed, ...current }, flags);
    return { ...run, stdout: withoutSides(run.stdout, text.startsWith('The affected runs')) };
  };
}

/** A title without lines keeps a shared `inventory.yaml`. */
function listFiles(text: string): readonly (readonly [path: string, text: string])[] {
  const [, ...files] = text.split(/^(?=--- |=== )/m);
  return files.flatMap((file) => {
    const isTitle = file.startsWith('=');
    const path = isTitle ? 'inventory.yaml' : headingOf(file);
    const own = file.slice(file.indexOf('\n') + 1);
    const isShared = isTitle && own === '' && text.includes('\n--- inventory.yaml\n');
    return path === '' || isShared ? [] : [[path, own] as const];
  });
}

/** The first line of a section without its marker. */
function headingOf(section: string): string {
  return section.slice(section.indexOf(' ') + 1, section.indexOf('\n'));
}
