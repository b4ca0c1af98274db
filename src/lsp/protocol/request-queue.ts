/**
 * Holds requests back until the analysis has caught up with the edits, so that their handlers can be
 * synchronous without blocking the server. Completion never waits: it uses the last analysis. A
 * request that is cancelled before its handler starts is answered as cancelled. Before `initialize`
 * and after `shutdown`, no message but `exit` reaches its handler.
 */
import {
  LSPErrorCodes,
  Message,
  ResponseError,
  type Connection,
  type ConnectionOptions,
  type RequestMessage,
} from 'vscode-languageserver/node';
import type { Steps } from '../../base/data/steps.js';
import { findRefusal, isNotificationDropped, lifecycleRefusals, type Phase } from './lifecycle.js';
import type { Scheduler } from '../session/scheduler.js';
import { propertyOf } from '../session/settings.js';

type Dispatch = (message: Message) => unknown;

interface WaitingRequest {
  readonly request: RequestMessage;
  readonly dispatch: Dispatch;
}

const immediateMethods = /^(?:initialize|textDocument\/completion|completionItem\/resolve)$/;
/**
 * Editors send these requests automatically while the user types, and repeat them after each edit.
 */
const automaticMethods =
  /^(?:textDocument\/)?(?:semanticTokens|inlayHint|codeLens|codeAction|foldingRange|documentSymbol|documentLink|documentHighlight|hover)\b/;

const refusals = {
  ...lifecycleRefusals,
  cancelled: new ResponseError(LSPErrorCodes.RequestCancelled, 'the request was cancelled'),
  outdated: new ResponseError(LSPErrorCodes.ContentModified, 'the document has changed'),
};
/**
 * Only a handler can respond, so a refused request is dispatched to a special method. Its name is
 * this prefix followed by the reason.
 */
const refusalPrefix = '$/refuse/';

export class RequestQueue {
  /** By request ID, oldest first. */
  private readonly waiting = new Map<unknown, WaitingRequest>();
  private phase: Phase = 'new';

  constructor(private readonly scheduler: Pick<Scheduler, 'isCurrent' | 'hurry' | 'stop'>) {}

  /** Opens a connection whose messages pass through this queue. */
  connect(open: (options: ConnectionOptions) => Connection): Connection {
    const connection = open({
      messageStrategy: {
        handleMessage: (message, dispatch) => {
          this.receive(message, dispatch);
        },
      },
      connectionStrategy: {
        cancelUndispatched: ({ jsonrpc }) => ({
          jsonrpc,
          id: null,
          error: refusals.cancelled.toJson(),
        }),
      },
    });
    for (const [reason, error] of Object.entries(refusals))
      connection.onRequest(refusalPrefix + reason, () => error);
    return connection;
  }

  /** Call this when `initialize` has succeeded. An editor may repeat one that has failed. */
  start(): void {
    this.phase = 'running';
  }

  isEmpty(): boolean {
    return this.waiting.size === 0;
  }

  /** Answers the waiting requests, one per step, including those that arrive in the meantime. */
  *answer(): Steps {
    for (const id of this.waiting.keys()) {
      this.release(id);
      yield;
    }
  }

  private receive(message: Message, dispatch: Dispatch): void {
    if (Message.isRequest(message)) {
      this.receiveRequest(message, dispatch);
      return;
    }
    if (Message.isNotification(message)) {
      const { method, params } = message;
      if (isNotificationDropped(this.phase, method)) return;
      if (method === '$/cancelRequest') this.release(propertyOf(params, 'id'), 'cancelled');
      else if (/^textDocument\/did(?:Change|Close)$/.test(method)) this.beforeEdit(uriIn(params));
    }
    dispatch(message);
  }

  private receiveRequest(request: RequestMessage, dispatch: Dispatch): void {
    const { id, method } = request;
    const refusal = findRefusal(this.phase, method);
    if (refusal === undefined && method === 'shutdown') {
      for (const waitingId of this.waiting.keys()) this.release(waitingId);
      this.scheduler.stop();
      this.phase = 'shutDown';
    } else if (
      refusal === undefined &&
      !immediateMethods.test(method) &&
      !this.scheduler.isCurrent()
    ) {
      this.waiting.set(id, { request, dispatch });
      this.scheduler.hurry(!automaticMethods.test(method));
      return;
    }
    dispatch(redirect(request, refusal));
  }

  /** Answers or refuses waiting requests before an edit invalidates their positions. */
  private beforeEdit(uri: unknown): void {
    for (const [id, { request }] of this.waiting) {
      if (!automaticMethods.test(request.method)) this.release(id);
      else if ((uriIn(request.params) ?? uri) === uri) this.release(id, 'outdated');
    }
  }

  private release(id: unknown, refusal?: keyof typeof refusals): void {
    const waitingRequest = this.waiting.get(id);
    if (waitingRequest === undefined) return;
    this.waiting.delete(id);
    const { request, dispatch } = waitingRequest;
    dispatch(redirect(request, refusal));
  }
}

function redirect(request: RequestMessage, refusal?: keyof typeof refusals): RequestMessage {
  return refusal === undefined ? request : { ...request, method: refusalPrefix + refusal };
}

function uriIn(params: unknown): unknown {
  return propertyOf(propertyOf(params, 'textDocument'), 'uri');
}
