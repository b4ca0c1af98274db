/** Inventories of a given size, and the built program with a given heap. */
import { spawnSync } from 'node:child_process';
import { delimiter, join } from 'node:path';
import { countValues } from '../../../src/base/yaml-tokens/count-values.js';
import { projectRoot, type Ansible } from '../ansible.js';

export type Files = Readonly<Record<string, string>>;

export function lines(count: number, lineOf: (index: number) => string): string {
  return Array.from({ length: Math.floor(count) }, (_, index) => `${lineOf(index)}\n`).join('');
}

/** The numbers in all lines have one width, so that each line counts the same. */
const id = (index: number): string => String(index).padStart(7, '0');

const head = 'tags: {web: {vars: {http_port: 80}}}\nhosts:\n  - {name: first, tags: [web]}\n';

/** That many hosts in ranges, rounded down to hundreds. */
export function ranges(hosts: number): string {
  return (
    head + lines(hosts / 100, (at) => `  - {name: "s${id(at)}-[00:99].example.org", tags: [web]}`)
  );
}

/** A kind of inventory that grows by repeating one line. */
export interface Shape {
  readonly write: (count: number) => Files;
  /** The values that each line counts as, by the rules of `docs/limits.md`. */
  readonly values: number;
  /** The hosts that each line adds. */
  readonly hosts: number;
  /** The most lines that the other limits allow. */
  readonly maxLines: number;
}

/** `more` is what a line adds beyond the values that are written in it. */
function shape(start: string, lineOf: (at: number) => string, more = 0, hosts = 0): Shape {
  const write = (count: number): string => start + lines(count, lineOf);
  const valuesOf = (count: number): number => countValues(write(count), Infinity).values;
  const written = (valuesOf(960) - valuesOf(480)) / 480;
  return {
    write: (count) => ({ 'inventory.yaml': write(count) }),
    values: written + more,
    hosts,
    maxLines: Math.min((255 * 2 ** 20) / (Buffer.byteLength(lineOf(0)) + 1), 4.99e6 / hosts),
  };
}

const source = (type: string): string =>
  `host_sources:\n  s: {type: ${type}, file: hosts.${type}, fields: {name: string, rack: string, slot: string}}\n` +
  `${head}  - {each: s, name: "\${s.name}", tags: [web], vars: {rack: "\${s.rack}", slot: "\${s.slot}"}}\n`;

export const shapes = {
  'hosts with variables': shape(
    head,
    (at) =>
      `  - {name: h${id(at)}.example.org, tags: [web], vars: {rack: r${at % 10}, slot: ${at % 9}, disk: {size: s${id(at)}, kind: solid-state}}}`,
    3,
    1,
  ),
  'bare hosts': shape(head, (at) => `  - name: h${id(at)}`, 3, 1),
  ranges: shape(
    head,
    (at) => `  - {name: "s${id(at)}-[00:99].example.org", tags: [web]}`,
    203,
    100,
  ),
  tags: shape('hosts: [{name: first}]\ntags:\n', (at) => `  t${id(at)}: {vars: {x: 1}}`, 26),
  variables: shape(`${head}vars:\n`, (at) => `  v${id(at)}: a${id(at)}`, 22),
  'a list of words': shape(`${head}vars:\n  list:\n`, (at) => `    - w${at % 10}`, 1),
  'a list of lists': shape(`${head}vars:\n  list:\n`, (at) => `    - [${at % 10}]`, 2),
  'a map of maps': shape(`${head}vars:\n  map:\n`, (at) => `    k${id(at)}: {x: 1}`, 4),
  'a long text': shape(`${head}vars:\n  text: |\n`, () => `    ${'a'.repeat(58)}`, 1.23),
  'a long text beyond Latin-1': shape(
    `${head}vars:\n  text: |\n    €\n`,
    () => `    ${'a'.repeat(58)}`,
    1.23,
  ),
  aliases: shape(`${head}vars:\n  a: &a [${'1, '.repeat(39)}1]\n  list:\n`, () => '    - *a', 41),
  'a table': {
    write: (count) => ({
      'inventory.yaml': source('csv'),
      'hosts.csv': `name,rack,slot\n${lines(count, (at) => `h${id(at)}.example.org,r${at % 10},s${id(at)}`)}`,
    }),
    values: 10.94,
    hosts: 1,
    maxLines: Infinity,
  },
  'JSON records': {
    write: (count) => ({
      'inventory.yaml': source('json'),
      'hosts.json': lines(
        count,
        (at) => `{"name": "h${id(at)}.example.org", "rack": "r${at % 10}", "slot": "s${id(at)}"}`,
      ),
    }),
    values: 17.9,
    hosts: 1,
    maxLines: Infinity,
  },
} satisfies Record<string, Shape>;

/** The files of a shape with that many values. */
export function withValues({ write, values }: Shape, count: number): Files {
  return write(count / values);
}

interface RunOptions {
  readonly stdoutMode?: 'ignore' | 'pipe';
  readonly ansible?: Ansible | undefined;
}

/** Runs the program in `folder` with a heap of that many MiB. `output` has both streams, unless standard output is ignored. */
export function runWithHeap(
  mebibytes: number,
  folder: string,
  line: string,
  { stdoutMode = 'pipe', ansible }: RunOptions = {},
): { readonly status: number | null; readonly output: string } {
  const program = join(projectRoot, 'bin/inventory-script');
  const { status, output } = spawnSync(
    process.execPath,
    [`--max-old-space-size=${mebibytes}`, program, ...line.split(' ')],
    {
      cwd: folder,
      env: {
        ...ansible?.environment,
        PATH: [ansible?.programs ?? [], process.env.PATH].flat().join(delimiter),
        HOME: folder,
        LC_ALL: 'C.UTF-8',
        INVENTORY_SCRIPT_CACHE: '0',
      },
      stdio: ['ignore', stdoutMode, 'pipe'],
      encoding: 'utf8',
      maxBuffer: 2 ** 30,
    },
  );
  return { status, output: output.join('') };
}
