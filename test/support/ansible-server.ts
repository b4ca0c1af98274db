/**
 * Runs Ansible's programs through a process that preloads them and forks for each run
 * (`ansible-server.py`). This is real Ansible, but many times faster. It only supports the default
 * configuration plus the settings of `import`.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { createConnection } from 'node:net';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import {
  nodeSystem,
  type ProgramRun,
  type RunOptions,
  type System,
} from '../../src/base/platform/system.js';
import { importSettings } from '../../src/ansible/ask/start-driver.js';
import { temporaryFolder, type Ansible } from './ansible.js';

export interface AnsibleServer {
  /** Returns the real system in `cwd`, with Ansible's programs run by the server. */
  systemIn(cwd: string): System;
  /** Like `systemIn`, but uses the real programs on the PATH and the `ansible.cfg` in `cwd`. */
  realSystemIn(cwd: string): System;
  stop(): void;
}

const script = fileURLToPath(new URL('./ansible-server.py', import.meta.url));
const programs = new Set(['ansible', 'ansible-config', 'ansible-inventory']);

/** Starts a server and waits until it listens. */
export async function startAnsible(ansible: Ansible): Promise<AnsibleServer> {
  const socket = join(temporaryFolder('ansible'), 'socket');
  const env = { ...ansible.environment, ...importSettings, PYTHONHASHSEED: '0' };
  const child = spawn(ansible.interpreter, [script, socket], {
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  await ready(child);
  const run: System['run'] = (program, args, options = {}) => {
    if (options.dialogue !== undefined) return runDriver(socket, options);
    if (!programs.has(program)) return nodeSystem.run(program, args, options);
    return ask(socket, { program, args, cwd: options.cwd ?? '/', env: options.env ?? env });
  };
  return {
    realSystemIn: (cwd) => ({
      ...nodeSystem,
      cwd,
      env: {
        ...ansible.environment,
        ANSIBLE_CONFIG: undefined,
        PATH: [ansible.programs, ansible.environment.PATH].join(delimiter),
      },
    }),
    systemIn: (cwd) => ({ ...nodeSystem, cwd, env, run }),
    stop: () => {
      child.kill();
    },
  };
}

function ready(child: ChildProcess): Promise<void> {
  return new Promise((resolve, reject) => {
    child.stdout?.once('data', () => {
      resolve();
    });
    child.once('exit', (code) => {
      reject(new Error(`the server of Ansible ended with ${code ?? 'a signal'}`));
    });
  });
}

/** Connects an import to its driver, which is in the first folder of `PYTHONPATH`. */
function runDriver(socket: string, { cwd, env, dialogue }: RunOptions): Promise<ProgramRun> {
  const driver = join(env?.PYTHONPATH?.split(delimiter)[0] ?? '', 'ansible.py');
  const connection = createConnection({ path: socket, allowHalfOpen: true });
  connection.on('error', () => undefined);
  connection.write(`${JSON.stringify({ driver, cwd, env })}\n`);
  dialogue?.(connection, connection);
  return new Promise((resolve) => {
    connection.on('close', () => {
      resolve({ exitCode: 0, stdout: '', stderr: '' });
    });
  });
}

function ask(socket: string, request: object): Promise<ProgramRun> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const connection = createConnection(socket);
    connection.on('error', reject);
    connection.on('data', (chunk: Buffer) => chunks.push(chunk));
    connection.on('close', () => {
      resolve(JSON.parse(Buffer.concat(chunks).toString()) as ProgramRun);
    });
    connection.write(`${JSON.stringify(request)}\n`);
  });
}
