/** Projects in memory whose plays read `x`, which the inventory sets to `host`. */
import { expect } from 'chai';
import { runCommandLine } from '../command-line.js';
import { memorySystem, type MemoryEntry, type MemoryOptions } from '../memory-system.js';

export type Entries = Readonly<Record<string, MemoryEntry>>;

export interface Explained {
  readonly plays?: readonly Record<'leaves' | 'possible_values', readonly { value: unknown }[]>[];
  readonly unread?: readonly { readonly kind: string; readonly message: string }[];
}

interface Options extends MemoryOptions {
  readonly flags?: string;
}

export function run(entries: Entries, line: string, options: Options = {}) {
  const all = Object.entries({
    'inventory.yaml': 'hosts: [{name: h, vars: {x: host}}]',
    ...entries,
  });
  const paths = all.map(
    ([path, entry]) => [path.startsWith('/') ? path : `/p/${path}`, entry] as const,
  );
  const system = memorySystem(Object.fromEntries(paths), { cwd: '/p', ...options });
  return runCommandLine(system, `${line} ${options.flags ?? ''}`.trim().split(' '));
}

/** The values of `x` in the plays, and then what could not be read. */
async function explain(entries: Entries, options?: Options): Promise<readonly unknown[]> {
  const { stdout, stderr } = await run(entries, 'explain h x --json', options);
  expect(stdout, stderr).to.not.equal('');
  const { plays = [], unread = [] } = JSON.parse(stdout) as Explained;
  return [
    ...new Set(plays.flatMap(({ leaves }) => leaves.map(({ value }) => value))),
    ...unread.map(({ kind, message }) => `${kind}: ${message}`),
  ];
}

export const play = (keys: string): string =>
  `- {hosts: all, post_tasks: [debug: {var: x}], ${keys}}\n`;
export const sets = (value: string): string => play(`vars: {x: ${value}}`);
export const site = (keys: string): Entries => ({ 'site.yml': play(keys) });
export const role = (path: string): Entries => ({ [`${path}/vars/main.yml`]: `x: ${path}` });
export const rolesPath = (path: string): string => `[defaults]\nroles_path = ${path}\n`;
export const web = 'collections/ansible_collections/acme/web';
export const named = { flags: '--playbook site.yml' };

export function check(
  cases: Readonly<Record<string, readonly [readonly string[], Entries, Options?]>>,
): void {
  for (const [title, [expected, entries, options]] of Object.entries(cases))
    it(title, async () => {
      expect(await explain(entries, options)).to.deep.equal(expected);
    });
}
