/** A `credential_process` that asks a question, on a real terminal. */
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder, tool } from '../../support/ansible.js';
import { startOnTerminal } from '../../support/terminal.js';

describe('a `credential_process` asks on the terminal, and gets the answer,', () => {
  // Ansible captures the standard error of an inventory script.
  for (const [title, redirection] of [
    ['with', ''],
    ['without', '2> errors'],
  ] as const)
    it(`${title} standard error on it`, async () => {
      let signer = '';
      const server = createServer(({ headers }, response) => {
        signer = headers.authorization ?? '';
        response.writeHead(404).end('<Error><Code>NoSuchKey</Code></Error>');
      });
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
      const { port } = server.address() as AddressInfo;
      const cwd = temporaryFolder('login');
      const files = {
        'inventory.yaml': `hosts: []\nexports: {a: {type: string}}\nstate: {type: s3, bucket: states, key: k, profile: p, endpoint: "http://127.0.0.1:${port}"}\n`,
        config: '[profile p]\ncredential_process = sh login\n',
        login: `printf 'Code: ' >&2; read code; printf '{"Version": 1, "AccessKeyId": "%s", "SecretAccessKey": "s"}' "$code"\n`,
      };
      for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
      const line = `AWS_CONFIG_FILE=config AWS_SHARED_CREDENTIALS_FILE=none no_proxy=* "$0" exports ${redirection}`;
      const terminal = startOnTerminal('/bin/sh', ['-c', line, tool], { cwd });
      try {
        await terminal.waitFor(/Code: /);
        terminal.press('123456\r');
        await terminal.end();
      } finally {
        server.close();
      }
      expect(signer).to.include('Credential=123456/');
    });
});
