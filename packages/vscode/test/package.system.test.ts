/** The packed extension, without VS Code. `workbench.release.test.ts` tries it there. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder } from '../../../test/support/ansible.js';

describe('the packed extension', () => {
  it('has a language server that answers', async () => {
    const cwd = temporaryFolder('extension');
    const script = join(projectRoot, 'scripts/release/package-vscode.mjs');
    execFileSync(process.execPath, [script, 'packed.vsix'], { cwd });
    execFileSync('python3', ['-m', 'zipfile', '--extract', 'packed.vsix', '.'], { cwd });
    const params = { processId: null, rootUri: null, capabilities: {} };
    const request = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'initialize', params });
    const server = spawn(process.execPath, ['extension/server/bin/lsp.js'], { cwd });
    let printed = '';
    for (const stream of [server.stdout, server.stderr])
      stream.on('data', (chunk: Buffer) => {
        printed += chunk.toString();
        if (printed.includes('"capabilities"')) server.kill();
      });
    server.stdin.write(`Content-Length: ${request.length}\r\n\r\n${request}`);
    await once(server, 'close');
    expect(printed).to.include('"capabilities"');
  });
});
