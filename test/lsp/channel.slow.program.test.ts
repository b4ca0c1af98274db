/** The ways in which editors start the server and connect to it. */
import { spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { expect } from 'chai';
import {
  createProtocolConnection,
  IPCMessageReader,
  IPCMessageWriter,
  type InitializeResult,
  type ProtocolConnection,
} from 'vscode-languageserver-protocol/node';
import { temporaryFolder, tool } from '../support/ansible.js';

function start(...flags: string[]): ChildProcess {
  const child = spawn(process.execPath, [tool, 'lsp', ...flags], {
    stdio: ['pipe', 'ignore', 'inherit', 'ipc'],
  });
  after(() => child.kill('SIGKILL'));
  return child;
}

async function expectSession(child: ChildProcess, connection: ProtocolConnection): Promise<void> {
  const exit = once(child, 'exit');
  connection.listen();
  const { serverInfo } = await connection.sendRequest<InitializeResult>('initialize', {
    capabilities: {},
  });
  expect(serverInfo?.name).to.equal('inventory-script');
  await connection.sendRequest('shutdown');
  await connection.sendNotification('exit');
  expect(await exit).to.deep.equal([0, null]);
}

describe('the lsp command', () => {
  it('serves over --node-ipc with --clientProcessId', async () => {
    const child = start('--node-ipc', `--clientProcessId=${process.pid}`);
    await expectSession(
      child,
      createProtocolConnection(new IPCMessageReader(child), new IPCMessageWriter(child)),
    );
  });

  for (const flag of ['pipe', 'socket'])
    it(`serves over --${flag}`, async () => {
      const path = join(temporaryFolder('lsp'), 'pipe');
      const server = createServer().listen(
        flag === 'pipe' ? { path } : { host: '127.0.0.1', port: 0 },
      );
      await once(server, 'listening');
      const child = start(
        `--${flag}=${flag === 'pipe' ? path : (server.address() as AddressInfo).port}`,
      );
      const [socket] = (await once(server, 'connection')) as [Socket];
      server.close();
      await expectSession(child, createProtocolConnection(socket, socket));
    });

  it('exits when the process of --clientProcessId does not exist', async () => {
    expect(await once(start(`--clientProcessId=${2 ** 31 - 1}`), 'exit')).to.deep.equal([1, null]);
  });

  for (const [flags, code, message] of [
    [['--pipe=/nonexistent/pipe'], 1, 'the connection to the editor failed'],
    [['--socket=http'], 2, '--socket requires a port'],
    [['--stdio', '--socket=1'], 2, 'use only one of'],
    [['--node-ipc'], 2, 'requires a Node.js parent'],
  ] as const)
    it(`fails for ${flags.join(' ')}`, () => {
      const { status, stderr } = spawnSync(process.execPath, [tool, 'lsp', ...flags], {
        encoding: 'utf8',
      });
      expect(stderr).to.include(message);
      expect(status).to.equal(code);
    });
});
