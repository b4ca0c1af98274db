/** A folder on disk in which command lines run inside the test process. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nodeSystem, overlay } from '../../src/base/platform/system.js';
import { temporaryFolder } from './ansible.js';
import { runCommandLine } from './command-line.js';

export function sourceProject(
  files: Readonly<Record<string, string>>,
  env: Readonly<Record<string, string | undefined>> = { PATH: process.env.PATH },
) {
  const cwd = temporaryFolder('sources');
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  };
  for (const [name, text] of Object.entries(files)) write(name, text);
  const run = (...args: string[]) => runCommandLine(overlay(nodeSystem, { cwd, env }), args);
  return {
    cwd,
    write,
    run,
    read: (name: string) => readFileSync(join(cwd, name), 'utf8'),
    hosts: async () => (await run('hosts')).stdout.split('\n').filter(Boolean),
  };
}
