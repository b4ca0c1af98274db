/**
 * Follows each page of the documentation from top to bottom: saves its files, runs its commands and compares their output.
 * `UPDATE_GOLDEN=1` writes output that differs into the page. `ALL_GUIDES=1` also installs the tools around Ansible, and runs the
 * parts that need them.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { findAnsibleTools } from '../scripts/tools/ansible-tools.mjs';
import { ansibleVersions, projectRoot } from './support/ansible.js';
import { Reader } from './support/pages/reader.js';
import {
  matchesOutput,
  stepsOf,
  withExampleValues,
  type Command,
  type Step,
} from './support/pages/steps.js';
import { startS3, type S3Service } from './support/inventory/s3.js';

/** `docs/codes.md` is generated from the catalogue, whose examples have their own test. */
const pages = [
  'README.md',
  'examples/README.md',
  ...readdirSync(join(projectRoot, 'docs'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md') && name !== 'codes.md')
    .map((name) => `docs/${name}`),
].map((path) => {
  const text = readFileSync(join(projectRoot, path), 'utf8');
  return { path, text, steps: stepsOf(text) };
});

interface Difference {
  readonly command: Command;
  readonly output: string;
}

/** A page ends where it needs one of these. `test/ansible/services/guide.release.test.ts` provides the host, `test/ansible/fetch/netbox.release.test.ts` NetBox. */
const unavailable = new Set(
  process.env.ALL_GUIDES === '1' ? ['a host', 'netbox'] : ['a host', 'netbox', 'ansible tools'],
);

let s3: S3Service | undefined;

async function provide(need: string, { env }: Reader): Promise<void> {
  expect(need).to.be.oneOf(['s3', 'ansible tools']);
  if (need === 's3') {
    s3 ??= await startS3();
    env.AWS_ENDPOINT_URL = s3.url;
    env.AWS_ACCESS_KEY_ID = s3.full.accessKeyId;
    env.AWS_SECRET_ACCESS_KEY = s3.full.secretAccessKey;
  } else env.PATH = `${await findAnsibleTools()}:${env.PATH ?? ''}`;
}

/** The commands whose output differs, in order. Fails at the first unexpected exit code. */
async function follow(path: string, steps: readonly Step[]): Promise<Difference[]> {
  const ansible = (await ansibleVersions()).at(-1);
  if (ansible === undefined) throw new Error('no ansible-core is available');
  const reader = new Reader(ansible);
  const differences: Difference[] = [];
  for (const step of steps) {
    if (step.kind === 'file') reader.save(step.path, step.text);
    if (step.kind === 'folder') await reader.enter(step.value);
    if (step.kind === 'needs') await provide(step.value, reader);
    if (step.kind !== 'command') continue;
    const { exitCode, output } = await reader.run(step.text);
    expect(exitCode, `${path}:${step.line}: ${step.text}\n${output}\nexit code`).to.equal(
      step.exitCode,
    );
    if (step.output.trim() !== '' && !matchesOutput(step.output, output))
      differences.push({ command: step, output: `${withExampleValues(output).trimEnd()}\n` });
  }
  return differences;
}

function rewrite(text: string, { command, output }: Difference): string {
  return (
    text.slice(0, command.outputStart) +
    output +
    text.slice(command.outputStart + command.output.length)
  );
}

describe('the commands in the documentation', function () {
  after(() => s3?.stop());

  for (const { path, text, steps } of pages) {
    const end = steps.findIndex((step) => step.kind === 'needs' && unavailable.has(step.value));
    const selected = end < 0 ? steps : steps.slice(0, end);
    if (!selected.some(({ kind }) => kind === 'command')) continue;
    it(`work as shown in ${path}`, async () => {
      const differences = await follow(path, selected);
      if (process.env.UPDATE_GOLDEN === '1') {
        writeFileSync(join(projectRoot, path), differences.reduceRight(rewrite, text));
        return;
      }
      const faults = differences.map(
        ({ command, output }) => `${path}:${command.line}: \`${command.text}\` prints:\n${output}`,
      );
      if (faults.length > 0) expect.fail(faults.join('\n'));
    });
  }

  it('are found in every kind of block, unless it is marked', () => {
    const page =
      '<!-- untested: why -->\n```sh\nskipped\n```\n```\n$ a \\\n b\nout\n$ c # exit code 2\n```\n```sh\nd\n```\n  ```\n  npm ci\n  ```\n```\nerror: text\n```\n';
    const commands = stepsOf(page).filter((step) => step.kind === 'command');
    expect(
      commands.map(({ line, text, output, exitCode }) => [line, text, output, exitCode]),
    ).to.deep.equal([
      [6, 'a \\\n b', 'out\n', 0],
      [9, 'c # exit code 2', '', 2],
      [12, 'd', '', 0],
      [15, 'npm ci', '', 0],
    ]);
  });

  it('must print all that is shown, and more only at an ellipsis', () => {
    const outputs = ['a.b\nc\n', 'a.b\nmore\nc\n', 'axb\nc\n', 'a.b\n', 'a.b\nc\nmore\n'];
    expect(outputs.filter((output) => matchesOutput('a.b\n…\nc\n', output))).to.deep.equal(
      outputs.slice(0, 2),
    );
  });
});
