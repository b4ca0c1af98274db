/** Which messages the protocol allows before `initialize`, and after `shutdown`. */
import { ErrorCodes, ResponseError } from 'vscode-languageserver/node';

export type Phase = 'new' | 'running' | 'shutDown';

/** The answers to a request that comes at the wrong time. */
export const lifecycleRefusals = {
  early: new ResponseError(ErrorCodes.ServerNotInitialized, 'the server is not initialized'),
  repeated: new ResponseError(ErrorCodes.InvalidRequest, 'the server is already initialized'),
  late: new ResponseError(ErrorCodes.InvalidRequest, 'the server is shut down'),
};

/** Undefined if the request is allowed. */
export function findRefusal(
  phase: Phase,
  method: string,
): keyof typeof lifecycleRefusals | undefined {
  switch (phase) {
    case 'new':
      return method === 'initialize' ? undefined : 'early';
    case 'running':
      return method === 'initialize' ? 'repeated' : undefined;
    case 'shutDown':
      return 'late';
  }
}

export function isNotificationDropped(phase: Phase, method: string): boolean {
  return phase !== 'running' && method !== 'exit';
}
