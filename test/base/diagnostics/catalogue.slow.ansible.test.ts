/**
 * The catalogue of codes. Each example must report its code when its command runs. The corrected
 * example, if any, must report neither that code nor any error.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { knownFlags } from '../../../src/cli/arguments/known-flags.js';
import { usages } from '../../../src/cli/usage.js';
import {
  anchorOfCode,
  describeCode,
  markdownOfCode,
  summarizeCode,
} from '../../../src/base/diagnostics/catalogue.js';
import { catalogue } from '../../../src/base/diagnostics/catalogue.generated.js';
import type { Example } from '../../../src/base/diagnostics/code-description.js';
import { codes, type Code } from '../../../src/base/diagnostics/codes.js';
import type { System } from '../../../src/base/platform/system.js';
import { ansibleVersions, temporaryFolder, tool } from '../../support/ansible.js';
import { startAnsible, type AnsibleServer } from '../../support/ansible-server.js';
import { runCommandLine, type CommandOutput } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const allCodes = Object.keys(codes) as Code[];
const described = allCodes.filter((code) => Object.hasOwn(catalogue, code));
let ansible: AnsibleServer | undefined;

/** Splits a command line into words. Only single quotes are special. */
function wordsOf(command: string): string[] {
  return [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, word]) => quoted ?? word ?? '');
}

async function runExample(
  { files, command }: Example,
  needsAnsible = false,
): Promise<CommandOutput> {
  const words = wordsOf(command);
  // An import verifies its result by running the executable.
  if (
    needsAnsible ||
    ['import', 'eject'].includes(words[0] ?? '') ||
    /^(?:lint|hosts -i) hosts/.test(command)
  )
    return await runCommandLine(await systemForImport(files), words, tool);
  const entries = Object.entries(files).map(([name, text]) => [`/fleet/${name}`, text] as const);
  return await runCommandLine(memorySystem(Object.fromEntries(entries), { cwd: '/fleet' }), words);
}

/** A folder on disk, read by the newest Ansible. */
async function systemForImport(files: Example['files']): Promise<System> {
  const [newest] = (await ansibleVersions()).slice(-1);
  if (newest === undefined) throw new Error('there is no Ansible');
  ansible ??= await startAnsible(newest);
  const folder = temporaryFolder('example');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
  return ansible.systemIn(folder);
}

describe('catalogue', function () {
  after(() => {
    ansible?.stop();
  });

  it('describes exactly the existing codes', () => {
    const missing = allCodes.filter((code) => !described.includes(code));
    expect(missing, 'describe these in src/base/diagnostics/catalogue, then build').to.deep.equal(
      [],
    );
    expect(Object.keys(catalogue).filter((code) => !Object.hasOwn(codes, code))).to.deep.equal([]);
  });

  it('gives every code a unique anchor', () => {
    expect(new Set(allCodes.map(anchorOfCode)).size).to.equal(allCodes.length);
  });

  it('names only existing flags', () => {
    const flagNames = new Set(knownFlags(usages).keys());
    const spans = described.flatMap((code) => [...markdownOfCode(code).matchAll(/`([^`\n]+)`/g)]);
    const flags = spans
      .map(([, span = '']) => span)
      .filter((span) => /^(?:--|inventory-script )/.test(span))
      .flatMap((span) =>
        [...span.matchAll(/(?<=^| )--([a-z][a-z-]*)/g)].map(([, name = '']) => name),
      );
    expect(flags).to.include('lock-timeout');
    expect(flags.filter((name) => !flagNames.has(name))).to.deep.equal([]);
  });

  for (const code of described) {
    const { cause, fix, example, corrected } = describeCode(code);

    it(`${code} is described in one to three sentences, the first of which fits into a list`, () => {
      expect(summarizeCode(code))
        .to.match(/^[A-Z`].*\.$/)
        .and.to.have.length.of.at.most(160);
      expect(cause.match(/\.(?=\s|$)/g)).to.have.length.within(1, 3);
      expect(fix).to.match(/\.$/);
      expect(markdownOfCode(code)).to.include(fix);
    });

    if (example !== undefined)
      it(`${code} is reported for its example`, async () => {
        const { stdout, stderr } = await runExample(example, code.startsWith('import/'));
        expect(stdout + stderr).to.include(`[${code}]`);
      });

    if (corrected !== undefined)
      it(`${code} is gone from the corrected example`, async () => {
        const files = { ...example?.files, ...corrected.files };
        const { exitCode, stdout, stderr } = await runExample({ ...corrected, files });
        expect(stdout + stderr).not.to.include(`[${code}]`);
        expect(exitCode, stderr).to.equal(0);
      });
  }
});
