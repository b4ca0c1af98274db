/** Work in slices, and requests that wait for it or are cancelled. */
import { EventEmitter, once } from 'node:events';
import { PassThrough } from 'node:stream';
import { expect } from 'chai';
import {
  createConnection,
  createMessageConnection,
  CancellationTokenSource,
  LSPErrorCodes,
  StreamMessageReader,
  StreamMessageWriter,
  type ResponseError,
} from 'vscode-languageserver/node';
import { RequestQueue } from '../../src/lsp/protocol/request-queue.js';
import { Scheduler } from '../../src/lsp/session/scheduler.js';
import { createSession } from '../../src/lsp/session/session.js';
import { runSteps } from '../../src/base/data/steps.js';
import { memorySystem } from '../support/memory-system.js';

/**
 * A server whose analysis goes on until `finish` is called. It answers every request with the
 * number of edits so far.
 */
function startServer() {
  const [up, down] = [new PassThrough(), new PassThrough()];
  const events = new EventEmitter();
  const log: string[] = [];
  let edits = 0;
  let ending: 'succeed' | 'throw' | undefined;
  const scheduler: Scheduler = new Scheduler({
    *analyse() {
      const version = edits;
      events.emit('analysing');
      while (ending === undefined) yield;
      if (ending === 'throw') throw new Error('bug');
      log.push(`analysed ${version}`);
    },
    answer: () => queue.answer(),
    *idle() {
      yield;
    },
    onError: (error) => log.push(String(error)),
  });
  const queue = new RequestQueue(scheduler);
  const server = queue.connect((options) =>
    createConnection(new StreamMessageReader(up), new StreamMessageWriter(down), options),
  );
  queue.start();
  server.onRequest(() => edits);
  server.onDidChangeTextDocument(() => {
    edits++;
    scheduler.restart();
  });
  server.listen();
  const client = createMessageConnection(
    new StreamMessageReader(down),
    new StreamMessageWriter(up),
  );
  client.listen();
  return {
    log,
    stop: () => client.sendRequest('shutdown'),
    finish: (outcome: typeof ending = 'succeed') => (ending = outcome),
    /** Resolves when the analysis of the edit is running. */
    edit: (uri = 'a') =>
      Promise.all([
        once(events, 'analysing'),
        client.sendNotification('textDocument/didChange', { textDocument: { uri } }),
      ]),
    /** The result, or the code of the error. */
    ask: (method: string, { token } = new CancellationTokenSource()) =>
      client
        .sendRequest(`textDocument/${method}`, { textDocument: { uri: 'a' } }, token)
        .catch((error: unknown) => (error as ResponseError).code),
  };
}

describe('during an analysis', () => {
  let server: ReturnType<typeof startServer>;
  beforeEach(() => (server = startServer()).edit());
  afterEach(() => server.stop());

  it('completion is answered at once, and other requests afterwards', async () => {
    const hover = server.ask('hover').then(() => server.log.push('hover'));
    expect(await server.ask('completion')).to.equal(1);
    server.finish();
    await hover;
    expect(server.log).to.deep.equal(['analysed 1', 'hover']);
  });

  it('a cancelled request is answered as cancelled, however soon it is cancelled', async () => {
    const [early, late] = [new CancellationTokenSource(), new CancellationTokenSource()];
    const answers = [server.ask('references', early), server.ask('references', late)];
    early.cancel();
    await server.ask('completion');
    late.cancel();
    expect(await Promise.all(answers)).to.deep.equal(Array(2).fill(LSPErrorCodes.RequestCancelled));
  });

  it("an edit makes automatic requests obsolete, but the user's are answered before it", async () => {
    const answers = [server.ask('inlayHint'), server.ask('rename')];
    await server.edit();
    expect(await Promise.all(answers)).to.deep.equal([LSPErrorCodes.ContentModified, 1]);
  });

  it('an edit of another file restarts the analysis, and requests keep waiting', async () => {
    const hints = server.ask('inlayHint');
    await server.edit('b');
    server.finish();
    expect(await hints).to.equal(2);
    expect(server.log).to.deep.equal(['analysed 2']);
  });

  it('an exception is reported, and leaves no request waiting', async () => {
    const hover = server.ask('hover');
    server.finish('throw');
    expect(await hover).to.equal(1);
    expect(server.log).to.deep.equal(['Error: bug']);
  });
});

describe('an analysis in steps', () => {
  const path = '/inventory.yaml';
  const textWith = (tag: string): string => `hosts: [{name: web1, tags: [${tag}]}]\n`;

  it('can be overtaken by another after any step', () => {
    for (let stepCount = 0, isDone = false; !isDone; stepCount++) {
      const session = createSession(memorySystem({}));
      session.put(path, textWith('first'));
      session.update();
      session.put(path, textWith('second'));
      const steps = session.analyse();
      for (let step = 0; step < stepCount; step++) isDone = steps.next().done === true;
      expect(session.locateCached(path)).to.have.length(1);
      session.put(path, textWith('third'));
      expect(session.update().get(path)?.[0]?.message).to.include('`third`');
      runSteps(steps);
      expect(session.locateCached(path)[0]?.draft.source.text).to.equal(textWith('third'));
    }
  });
});
