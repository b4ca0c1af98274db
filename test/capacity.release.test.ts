/** The commands survive the largest inventories that they accept, and refuse larger ones. `HEAP=256` scales all sizes down. */
import { rmSync } from 'node:fs';
import { expect } from 'chai';
import {
  lines,
  runWithHeap,
  shapes,
  withValues,
  type Files,
  type Shape,
} from './support/large-inventories.js';
import { exampleVersions } from './support/ansible.js';
import { testRepository } from './support/repository.js';

const [ansible] = await exampleVersions();
const heap = Number(process.env.HEAP ?? 2048);
const scale = heap / 2048;

/** The figures of `docs/limits.md`. */
const rows = [
  {
    values: 14e6,
    hosts: Infinity,
    commands: ['--list', '--host first', 'validate', 'show', 'show --format text'],
  },
  {
    values: 7e6,
    hosts: 300_000,
    commands: [
      'lint',
      'diff',
      'affected',
      'explain first',
      'get first http_port',
      'hosts',
      'graph',
      'tasks first',
      'render first',
      'doctor',
    ],
  },
  { values: 3e6, hosts: 300_000, commands: ['format --check', 'report --output report.html'] },
];

/** Inventories for the commands that also count final values. Each line adds `values` to the files and to those. */
const copied: readonly (readonly [string, string, Shape])[] = [
  ['show --format yaml', 'a list of words', { ...shapes['a list of words'], values: 6.19 }],
  ['show --format yaml', 'a map of maps', { ...shapes['a map of maps'], values: 24.46 }],
  ['eject --output plain', 'bare hosts', { ...shapes['bare hosts'], values: 43.4 }],
  [
    'eject --output plain',
    'inherited variables',
    {
      write: (count) => ({
        'inventory.yaml': `vars:\n${lines(50, (at) => `  v${at}: a${at}`)}hosts: [{name: "h[1:${Math.floor(count)}]"}]\n`,
      }),
      values: 240,
      hosts: 1,
      maxLines: Infinity,
    },
  ],
];

/** These get every shape. The others do a part of their work, and get the shapes with the most hosts. */
const thorough = /^(?:--list|show$|lint|diff|format|report)/;

const folders: string[] = [];

/** A repository in which one value has changed since the last commit. */
function project(files: Files): string {
  const repository = testRepository({
    ...files,
    'site.yml':
      '- {hosts: all, tasks: [{copy: {dest: /etc/port, content: "{{ http_port | default(1) }}"}}]}\n',
  });
  const changed = files['inventory.yaml']?.replace('http_port: 80', 'http_port: 81');
  repository.write({ 'inventory.yaml': changed });
  folders.push(repository.root);
  return repository.root;
}

function largest(
  { write, values, hosts, maxLines }: Shape,
  limits: { values: number; hosts: number },
): Files {
  return write(
    scale * Math.min(0.99 * Math.min(limits.values / values, limits.hosts / hosts), maxLines),
  );
}

function expectAnswer(folder: string, command: string): void {
  const { status, output } = runWithHeap(heap, folder, command, { ansible, stdoutMode: 'ignore' });
  const message = `${command}: ${output.slice(0, 500)}`;
  // These exit with 1 if they have a finding.
  expect(status, message).to.be.oneOf(/^(?:diff|format|doctor)/.test(command) ? [0, 1] : [0]);
  expect(/too-large|cannot-format/.test(output), message).to.equal(false);
}

function expectRefusal(folder: string, command: string): void {
  const { status, output } = runWithHeap(heap, folder, command, { ansible });
  const refusal = command === 'doctor' ? /has 1 error/ : /limit\s+of\s+this\s+command/;
  expect(output.slice(0, 5000), command).to.match(refusal);
  expect(status, command).to.be.oneOf([1, 2]);
}

describe(`with a heap of ${heap} MiB,`, function () {
  this.timeout(3 * 60 * 60_000);

  afterEach(() => {
    for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
  });

  for (const row of rows)
    for (const command of row.commands) {
      const { ranges, 'hosts with variables': hosts } = shapes;
      const chosen = thorough.test(command) ? shapes : { ranges, 'hosts with variables': hosts };
      for (const [name, shape] of Object.entries(chosen))
        it(`\`${command}\` handles ${name}`, () => {
          expectAnswer(project(largest(shape, row)), command);
        });

      // It names a changed inventory without opening it.
      if (command === 'affected') continue;
      it(`\`${command}\` refuses more`, () => {
        const files = withValues(shapes['hosts with variables'], row.values * scale * 1.01);
        expectRefusal(project(files), command);
      });
    }

  for (const [command, name, shape] of copied) {
    it(`\`${command}\` handles ${name}`, () => {
      expectAnswer(project(largest(shape, { values: 14e6, hosts: Infinity })), command);
    });

    it(`\`${command}\` refuses more of ${name}`, () => {
      expectRefusal(project(withValues(shape, 14e6 * scale * 1.01)), command);
    });
  }
});
