/** Opens the connection to the editor. The process ends when the connection does. */
import {
  createConnection,
  createServerPipeTransport,
  createServerSocketTransport,
  IPCMessageReader,
  IPCMessageWriter,
  type Connection,
  type ConnectionOptions,
  type MessageReader,
  type MessageWriter,
} from 'vscode-languageserver/node';

/**
 * The transport to the editor. For a pipe or a port on 127.0.0.1, the editor listens and the server
 * connects.
 */
export type Channel =
  | { readonly kind: 'stdio' }
  | { readonly kind: 'node-ipc' }
  | { readonly kind: 'pipe'; readonly name: string }
  | { readonly kind: 'socket'; readonly port: number };

/**
 * Returns a connection that is not listening yet. If the editor cannot be reached, prints the
 * reason and exits with code 1.
 */
export function connect(channel: Channel, options: ConnectionOptions): Connection {
  switch (channel.kind) {
    case 'stdio':
      process.stdout.on('error', () => process.exit(1));
      return createConnection(process.stdin, process.stdout, options);
    case 'node-ipc':
      process.on('disconnect', () => process.exit(1));
      return createConnection(
        new IPCMessageReader(process),
        new IPCMessageWriter(process),
        options,
      );
    case 'pipe':
      return connectSocket(...createServerPipeTransport(channel.name), options);
    case 'socket':
      return connectSocket(...createServerSocketTransport(channel.port), options);
  }
}

function connectSocket(
  reader: MessageReader,
  writer: MessageWriter,
  options: ConnectionOptions,
): Connection {
  reader.onError(({ message }) => {
    process.stderr.write(`error: the connection to the editor failed: ${message}\n`);
  });
  reader.onClose(() => process.exit(1));
  return createConnection(reader, writer, options);
}
