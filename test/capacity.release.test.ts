/**
 * The commands survive the largest inventories that they accept, and refuse larger ones. All cases run with a small heap,
 * and with inventories that are as much smaller; some run with 2 GB too. `HEAP=2048` runs all with that heap, and no other.
 */
import { rmSync } from 'node:fs';
import { expect } from 'chai';
import {
  lines,
  runWithHeap,
  shapes,
  type Files,
  type Shape,
} from './support/inventory/large-inventories.js';
import { exampleVersions } from './support/ansible.js';
import { testRepository } from './support/repository.js';

const [ansible] = await exampleVersions();
const fullHeap = 2048;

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
  ['eject --output plain', 'tags', { ...shapes.tags, values: 506.6 }],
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

const importing = 'import -i hosts -o new.yaml';

/** INI files with that many variables on each line. `import` counts the file twice. */
function ordinary(variables: number): Shape {
  const lineOf = (at: number): string => {
    const id = String(at).padStart(7, '0');
    return [`h${id}`, ...Array.from({ length: variables }, (_, key) => `v${key}=a${id}`)].join(' ');
  };
  return {
    write: (count) => ({ hosts: `[web]\n${lines(count, lineOf)}` }),
    values: 2 * (2 + 2 * variables + (lineOf(0).length + 1) / 48),
    hosts: 1,
    maxLines: Infinity,
  };
}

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

function expectAnswer(heap: number, folder: string, command: string): void {
  const { status, output } = runWithHeap(heap, folder, command, { ansible, stdoutMode: 'ignore' });
  const message = `${command}: ${output.slice(0, 500)}`;
  // These exit with 1 if they have a finding.
  expect(status, message).to.be.oneOf(/^(?:diff|format|doctor)/.test(command) ? [0, 1] : [0]);
  expect(/too-large|cannot-format/.test(output), message).to.equal(false);
}

function expectRefusal(heap: number, folder: string, command: string): void {
  const { status, output } = runWithHeap(heap, folder, command, { ansible });
  const refusal = command === 'doctor' ? /has 1 error/ : /limit\s+of\s+this\s+command/;
  expect(output.slice(0, 5000), command).to.match(refusal);
  expect(status, command).to.be.oneOf([1, 2]);
}

interface Limits {
  readonly values: number;
  readonly hosts: number;
}

interface Case {
  readonly title: string;
  readonly check: (heap: number) => void;
}

/** The number of lines at which a shape reaches the first of the limits. */
function linesAt(heap: number, { values, hosts }: Shape, limits: Limits): number {
  return (heap / fullHeap) * Math.min(limits.values / values, limits.hosts / hosts);
}

function handles(command: string, name: string, shape: Shape, limits: Limits): Case {
  return {
    title: `\`${command}\` handles ${name}`,
    check(heap) {
      const maxLines = (shape.maxLines * heap) / fullHeap;
      const files = shape.write(Math.min(0.99 * linesAt(heap, shape, limits), maxLines));
      expectAnswer(heap, project(files), command);
    },
  };
}

function refuses(command: string, name: string, shape: Shape, limits: Limits): Case {
  return {
    title: `\`${command}\` refuses more of ${name}`,
    check(heap) {
      expectRefusal(heap, project(shape.write(1.01 * linesAt(heap, shape, limits))), command);
    },
  };
}

const both = (...args: Parameters<typeof handles>): Case[] => [handles(...args), refuses(...args)];

function casesOf(command: string, limits: Limits): Case[] {
  const { ranges, 'hosts with variables': hosts } = shapes;
  const chosen = thorough.test(command) ? shapes : { ranges, 'hosts with variables': hosts };
  return [
    ...Object.entries(chosen).map(([name, shape]) => handles(command, name, shape, limits)),
    // It names a changed inventory without opening it.
    ...(command === 'affected' ? [] : [refuses(command, 'hosts with variables', hosts, limits)]),
  ];
}

const cases = [
  ...rows.flatMap((row) => row.commands.flatMap((command) => casesOf(command, row))),
  ...copied.flatMap((copy) => both(...copy, { values: 14e6, hosts: Infinity })),
  ...both(importing, 'hosts with variables', ordinary(9), { values: 3e6, hosts: Infinity }),
  handles(importing, 'short lines', ordinary(1), { values: 3e6, hosts: 100_000 }),
];

/** The cases that come closest to the heap, one of each other kind of work, and the refusal of each limit. */
const atFullSize = [
  /^`(?:--list|show)` handles a (?:table|long text beyond)/,
  /^`(?:--list|lint|diff|doctor|format|report|import).* hosts with variables/,
  /^`report.* a table/,
  /^`eject.* bare hosts/,
  /^`show --format yaml.* a map of maps/,
];

const { HEAP } = process.env;
const runs: readonly (readonly [number, readonly Case[]])[] =
  HEAP === undefined
    ? [
        [256, cases],
        [fullHeap, cases.filter(({ title }) => atFullSize.some((each) => each.test(title)))],
      ]
    : [[Number(HEAP), cases]];

for (const [heap, chosen] of runs)
  describe(`with a heap of ${heap} MiB,`, function () {
    afterEach(() => {
      for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
    });

    for (const { title, check } of chosen)
      it(title, () => {
        check(heap);
      });
  });
