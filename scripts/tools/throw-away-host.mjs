/**
 * A throw-away Debian host with systemd, sshd, apt and dnf. It has its own user, PID, mount, network and cgroup namespaces, and
 * writes to an overlay that `stop` deletes. Its only network is its own loopback, so `ssh` is started inside that namespace.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir, readFile, rm, rmdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { findDebianRoot } from './debian-root.mjs';
import { run } from './pip-install.mjs';

const bootScript = fileURLToPath(new URL('throw-away-host.sh', import.meta.url));
const namespaces = '--mount --pid --net --cgroup --uts --ipc';
const bootSeconds = 120;

/** Resolves when sshd answers. Rejects without root, or if the machine refuses a namespace. */
export async function startHost() {
  const image = await findDebianRoot();
  const work = await mkdtemp(join(tmpdir(), 'throw-away-'));
  const cgroup = join(await findOwnCgroup(), basename(work));
  await mkdir(cgroup);
  // The shell waits until its user IDs are mapped, which only a process outside can do.
  const script = `echo; read go; exec unshare ${namespaces} --fork --kill-child sh "$@"`;
  const child = spawn('unshare', ['--user', 'sh', '-c', script, 'sh', bootScript, image, work]);
  const ended = once(child, 'close');
  let errors = '';
  child.stderr.on('data', (chunk) => (errors += chunk));
  const kill = () => child.kill('SIGKILL');
  process.once('exit', kill);
  const stop = async () => {
    process.off('exit', kill);
    kill();
    await ended;
    await removeCgroup(cgroup);
    await rm(work, { recursive: true, force: true });
  };
  try {
    await Promise.race([once(child.stdout, 'data'), ended]);
    const ssh = await writeSsh(work, child.pid);
    for (const map of ['uid_map', 'gid_map'])
      await writeFile(`/proc/${child.pid}/${map}`, '0 0 65536');
    await writeFile(join(cgroup, 'cgroup.procs'), String(child.pid));
    child.stdin.end('\n');
    await waitForSsh(ssh, () => child.exitCode !== null);
    return { shell: (command, input) => runShell(ssh, command, input), env: ansibleEnv(ssh), stop };
  } catch (error) {
    await stop();
    throw new Error(`the throw-away host did not start: ${errors || error.message}`, {
      cause: error,
    });
  }
}

/** systemd needs a cgroup to manage. It gets a new one, below that of this process. */
async function findOwnCgroup() {
  const [, mountPoint] = /^\S+ (\S+) cgroup2 /m.exec(await readFile('/proc/mounts', 'utf8')) ?? [];
  const [, path] = /^0::(.*)$/m.exec(await readFile('/proc/self/cgroup', 'utf8')) ?? [];
  if (mountPoint === undefined) throw new Error('the throw-away host needs cgroup2');
  return join(mountPoint, path);
}

async function removeCgroup(folder) {
  while ((await readFile(join(folder, 'cgroup.events'), 'utf8')).includes('populated 1'))
    await sleep(50);
  for (const entry of await readdir(folder, { withFileTypes: true }))
    if (entry.isDirectory()) await removeCgroup(join(folder, entry.name));
  await rmdir(folder);
}

/** Writes a key, and an `ssh` that runs in the host's network. */
async function writeSsh(work, pid) {
  const key = join(work, 'key');
  const { code, stderr } = await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', key]);
  if (code !== 0) throw new Error(`ssh-keygen: ${stderr}`);
  const settings = [
    'HostName 127.0.0.1',
    'User root',
    `IdentityFile ${key}`,
    'IdentitiesOnly yes',
    'BatchMode yes',
    'StrictHostKeyChecking accept-new',
    `UserKnownHostsFile ${work}/known_hosts`,
    'LogLevel ERROR',
    'KexAlgorithms curve25519-sha256',
    'ControlMaster auto',
    'ControlPersist 600',
    `ControlPath ${work}/control-%r`,
  ];
  await writeFile(join(work, 'ssh_config'), settings.join('\n'));
  const ssh = join(work, 'ssh');
  // Until the host has its own network, 127.0.0.1 would be the machine.
  const script = `#!/bin/sh
test -d '${work}/changes' || exit 255
exec nsenter --target ${pid} --net ssh -F '${work}/ssh_config' "$@"
`;
  await writeFile(ssh, script, { mode: 0o755 });
  return ssh;
}

async function waitForSsh(ssh, hasEnded) {
  const deadline = Date.now() + bootSeconds * 1000;
  for (;;) {
    const { code, stderr } = await run(ssh, ['host', 'true']);
    if (code === 0) return;
    if (hasEnded() || Date.now() > deadline) throw new Error(`ssh: ${stderr}`);
    await sleep(200);
  }
}

async function runShell(ssh, command, input) {
  const { code, stdout, stderr } = await run(ssh, ['host', `set -e; ${command}`], { input });
  if (code !== 0) throw new Error(`\`${command}\` ended with ${code}: ${stdout}${stderr}`);
  return stdout;
}

/** With these settings, every ssh connection of Ansible leads to the host. */
function ansibleEnv(ssh) {
  return {
    ANSIBLE_SSH_EXECUTABLE: ssh,
    ANSIBLE_SSH_ARGS: '-o Compression=no',
    ANSIBLE_SSH_TRANSFER_METHOD: 'piped',
    ANSIBLE_PYTHON_INTERPRETER: '/usr/bin/python3',
  };
}
