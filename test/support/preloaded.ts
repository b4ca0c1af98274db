/**
 * Runs Ansible's programs without loading them again each time, which takes longer than most plays.
 * Ansible reads its settings when it is loaded, so only runs with the same settings share a process.
 */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { createConnection, type Socket } from 'node:net';
import { isAbsolute, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { run, type RunResult } from '../../scripts/tools/ansible-core.mjs';
import { temporaryFolder } from './temporary-folder.js';

interface Request {
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly input?: string | undefined;
}

interface Server {
  /** Undefined if these settings need a process of their own. */
  readonly socket: Promise<string | undefined>;
  readonly stop: () => void;
  running: number;
}

const serverScript = fileURLToPath(new URL('preloaded.py', import.meta.url));

/** By their settings, the one that was used last at the end. */
const servers = new Map<string, Server>();
const maxIdleServers = 6;

/** `python` runs `script`, which is a program such as `ansible-playbook`. */
export async function runPreloaded(
  python: string,
  [script = '', ...args]: readonly string[],
  request: Request,
): Promise<RunResult> {
  const key = describeSettings(script, request);
  if (key === undefined) return await run(python, [script, ...args], request);
  const server = servers.get(key) ?? start(python, script, request);
  servers.delete(key);
  servers.set(key, server);
  server.running++;
  try {
    const socket = await server.socket;
    if (socket === undefined) return await run(python, [script, ...args], request);
    const connection = createConnection(socket);
    connection.write(`${JSON.stringify({ ...request, args, input: request.input ?? '' })}\n`);
    return JSON.parse(await text(connection)) as RunResult;
  } finally {
    server.running--;
    stopOldServers();
  }
}

/** All that Python and Ansible read while they start. Undefined if it depends on the working directory. */
function describeSettings(script: string, { env }: Request): string | undefined {
  const config = env.ANSIBLE_CONFIG ?? '';
  if (!isAbsolute(config) || !existsSync(config) || !config.endsWith('.cfg')) return undefined;
  const variables = Object.entries(env)
    .filter(([name]) =>
      /^(?:_?ANSIBLE_|PYTHON|LC_|LANG|HOME$|TMPDIR$|TZ$|PATH$|NO_COLOR$|EDITOR$|PAGER$)/.test(name),
    )
    .map((entry) => entry.join('='))
    .sort();
  return JSON.stringify([script, variables, readFileSync(config, 'utf8')]);
}

function start(python: string, script: string, { env }: Request): Server {
  const socket = join(temporaryFolder('preloaded'), 'socket');
  const child = spawn(python, [serverScript, script, socket], {
    cwd: temporaryFolder('nowhere'),
    env,
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  // The server ends with this process, which therefore need not wait for it.
  child.unref();
  (child.stdin as Socket).unref();
  return {
    socket: text(child.stdout).then((line) => (line === 'ready\n' ? socket : undefined)),
    stop: () => child.stdin.destroy(),
    running: 0,
  };
}

function stopOldServers(): void {
  const idle = [...servers].filter(([, { running }]) => running === 0);
  for (const [key, server] of idle.slice(0, -maxIdleServers)) {
    server.stop();
    servers.delete(key);
  }
}
