/** The text of an open document obeys the size limit of a file. */
import { expect } from 'chai';
import { maxFileBytes } from '../../src/base/platform/system.js';
import { followDocuments } from '../../src/lsp/protocol/follow-documents.js';
import { memorySystem } from '../support/memory-system.js';

type Arguments = Parameters<typeof followDocuments>;

describe('an open document', () => {
  it('counts as closed while it is past the size limit', () => {
    const calls: string[] = [];
    const ignore = (): void => undefined;
    let change: (event: object) => void = ignore;
    const documents = {
      onDidOpen: ignore,
      onDidClose: ignore,
      onDidSave: ignore,
      onDidChangeContent: (listener: typeof change) => (change = listener),
    };
    const context = {
      paths: { open: () => '/group_vars/all.yml' },
      session: () => ({ put: () => calls.push('put'), close: () => calls.push('close') }),
      projects: { change: ignore },
    };
    followDocuments(
      documents as unknown as Arguments[0],
      context as unknown as Arguments[1],
      memorySystem({}),
      ignore,
    );
    for (const length of [1, maxFileBytes + 1, 1])
      change({ document: { uri: '', getText: () => '#'.repeat(length) } });
    expect(calls).to.deep.equal(['put', 'close', 'put']);
  });
});
