/** Paths as Ansible reads them in its settings and flags. */
import { resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';

/** Resolves a path against `folder`, after expanding the variables that are set, `~` and `~user`. */
export function expandPath(system: System, folder: string, path: string): string {
  const { env } = system;
  const expanded = path
    .replace(
      /\$(?:(\w+)|\{([^${}]*)\})/g,
      (written, plain?: string, braced?: string) => env[plain ?? braced ?? ''] ?? written,
    )
    .replace(
      /^~([^/]*)/,
      (written, user: string) => (user === '' ? env.HOME : findHome(system, user)) ?? written,
    );
  return resolve(folder, expanded);
}

function findHome(system: System, user: string): string | undefined {
  const read = system.readFile('/etc/passwd');
  const accounts = 'bytes' in read ? Buffer.from(read.bytes).toString().split('\n') : [];
  return accounts.find((account) => account.startsWith(`${user}:`))?.split(':')[5];
}
