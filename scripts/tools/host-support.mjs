/** Finds out whether this machine can provide the throw-away host, without building one. */
import { mkdtemp, readFile, rmdir } from 'node:fs/promises';
import { join } from 'node:path';
import { run } from './pip-install.mjs';

/** Returns what the machine lacks, or undefined. Any other failure of the host is a failure of its tests. */
export async function findHostObstacle() {
  if (process.platform !== 'linux' || process.getuid() !== 0) return 'root on Linux';
  if ((await run('apt-get', ['--version'])).code !== 0) return 'apt';
  const namespaces = ['--mount', '--pid', '--net', '--cgroup', '--fork', '--mount-proc'];
  for (const user of [[], ['--user', '--map-root-user']])
    if ((await run('unshare', [...user, ...namespaces, 'true'])).code !== 0) return 'namespaces';
  const [, mountPoint] = /^\S+ (\S+) cgroup2 /m.exec(await readFile('/proc/mounts', 'utf8')) ?? [];
  const [, path] = /^0::(.*)$/m.exec(await readFile('/proc/self/cgroup', 'utf8')) ?? [];
  try {
    await rmdir(await mkdtemp(join(mountPoint, path, 'probe-')));
    return undefined;
  } catch {
    return 'a writable cgroup2';
  }
}
