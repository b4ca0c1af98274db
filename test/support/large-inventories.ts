/** Inventories of a given size, and the built program with a given heap. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { projectRoot } from './ansible.js';

const lines = (count: number, lineOf: (index: number) => string): string =>
  Array.from({ length: Math.floor(count) }, (_, index) => `${lineOf(index)}\n`).join('');

const head = 'tags: {web: {vars: {http_port: 80}}}\nhosts:\n  - name: first\n';

/** As many hosts in ranges, rounded down to thousands. */
export function ranges(hosts: number): string {
  return head + lines(hosts / 1000, (at) => `  - {name: "s${at}-[000:999].example.org", tags: [web]}`);
}

/** Inventories that count as at most that many values, and only a few percent fewer. */
export const shapes = {
  'hosts with variables': (values) =>
    head +
    lines(
      values / 26.7,
      (at) =>
        `  - {name: host${at}.example.org, tags: [web], vars: {rack: r${at % 100}, slot: ${at % 9000}, disk: {size: ${at}, kind: solid-state}}}`,
    ),
  'bare hosts': (values) => head + lines(values / 6.4, (at) => `  - name: h${at}`),
  tags: (values) => `hosts: [{name: first}]\ntags:\n${lines(values / 26.55, (at) => `  t${at}: {vars: {x: 1}}`)}`,
  variables: (values) => `${head}vars:\n${lines(values / 22.45, (at) => `  v${at}: a${at}`)}`,
  'a long list': (values) => `${head}vars:\n  list:\n${lines(values / 2.2, (at) => `  - [${at % 10}]`)}`,
  'a long text': (values) => `${head}vars:\n  text: |\n${lines(Math.min(values / 1.32, 4_200_000), () => `    ${'a'.repeat(58)}`)}`,
} satisfies Record<string, (values: number) => string>;

/** Runs the program in `folder` with a heap of that many MiB, and discards its standard output. */
export function runWithHeap(
  mebibytes: number,
  folder: string,
  line: string,
): { readonly status: number | null; readonly stderr: string } {
  const program = join(projectRoot, 'bin/inventory-script');
  const { status, stderr } = spawnSync(
    process.execPath,
    [`--max-old-space-size=${mebibytes}`, program, ...line.split(' ')],
    {
      cwd: folder,
      env: { PATH: process.env['PATH'], HOME: folder, INVENTORY_SCRIPT_CACHE: '0' },
      stdio: ['ignore', 'ignore', 'pipe'],
      encoding: 'utf8',
      maxBuffer: 2 ** 30,
    },
  );
  return { status, stderr };
}
