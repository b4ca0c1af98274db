/** `lsp`: runs the language server until the editor ends it. */
import { serve } from '../../lsp/server.js';
import type { System } from '../../base/platform/system.js';
import type { CommandRequest } from '../arguments/context.js';
import type { CommandResult } from '../terminal/output.js';
import { version } from '../../base/platform/version.js';
import { defineCommand } from '../arguments/define-command.js';
import { operands } from '../flags.js';
import type { Channel } from '../../lsp/protocol/channel.js';
import { Misuse } from '../arguments/misuse.js';
import { withInventoryPath } from '../inventory/with-inventory.js';

export const lspCommand = defineCommand({
  name: 'lsp',
  summary:
    'run the language server for editors: values on hover, findings, completion and navigation',
  operands: { FILE: operands.file },
  flags: {
    stdio: { kind: 'boolean', description: 'use standard input and output (the default)' },
    'node-ipc': {
      kind: 'boolean',
      description: 'use the IPC channel of the Node.js process that started the server',
    },
    pipe: {
      kind: 'text',
      value: 'NAME',
      description: 'connect to the editor at this socket file or named pipe',
    },
    socket: {
      kind: 'text',
      value: 'PORT',
      description: 'connect to the editor at this TCP port of 127.0.0.1',
    },
    // The LSP library reads this flag from the command line itself.
    clientProcessId: {
      kind: 'text',
      value: 'PID',
      description: 'exit when this process has ended',
    },
  },
  examples: ['inventory-script lsp --stdio'],
  prints: 'text',
  isQuick: true,
  run: (context, options) => runLsp(context.system, context, channelOf(options)),
});

/** Returns only if the specified inventory does not exist. */
async function runLsp(
  system: System,
  request: CommandRequest,
  channel: Channel,
): Promise<CommandResult> {
  const serveForever = (inventory?: string): Promise<never> => {
    serve(system, channel, { inventory, version });
    return new Promise<never>(() => undefined);
  };
  return request.file === undefined
    ? await serveForever()
    : await withInventoryPath(system, request, serveForever);
}

interface ChannelOptions {
  readonly stdio: boolean;
  readonly 'node-ipc': boolean;
  readonly pipe: string | undefined;
  readonly socket: string | undefined;
}

function channelOf({ stdio, 'node-ipc': isIpc, pipe, socket }: ChannelOptions): Channel {
  if ([stdio, isIpc, pipe !== undefined, socket !== undefined].filter(Boolean).length > 1)
    throw new Misuse('use only one of --stdio, --node-ipc, --pipe and --socket');
  if (isIpc && process.send === undefined)
    throw new Misuse('--node-ipc requires a Node.js parent process with an IPC channel');
  if (pipe === '') throw new Misuse('--pipe requires a name, got an empty string');
  if (pipe !== undefined) return { kind: 'pipe', name: pipe };
  if (socket === undefined) return { kind: isIpc ? 'node-ipc' : 'stdio' };
  const port = Number(socket);
  if (!Number.isInteger(port) || port < 1 || port > 65535)
    throw new Misuse(`--socket requires a port from 1 to 65535, got \`${socket}\``);
  return { kind: 'socket', port };
}
