/** Which unencrypted values `diff` and `report` hide, and which of them `lint` reports. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';
import { findWrittenSecrets } from '../../src/base/secrecy/written-secrets.js';

/** Each has `s3cr` or `S3CR` in its value. */
const variables = {
  reported: [
    'secret_key: s3cr',
    'aws_secret_access_key: s3cr',
    'db_password_prod: s3cr',
    'db_passwords: {app: s3cr}',
    'mysql_pwd: s3cr',
    'dbPassword: s3cr',
    'PGPASSWORD: s3cr',
    'api_tokens: [s3cr]',
    'api_token: [s3cr]',
    'password: /s3cr+ab=',
    'password: /xS3CRk9Qm2Lp',
    'db_password: &a s3cr, other: *a',
    'other: &a s3cr, db_password: *a',
    'tokens: [&a s3cr], other: [*a]',
    'db_passwords: &a {app: s3cr}, other: *a',
  ],
  hidden: [
    'db_password_replica: s3cr',
    'private_key: s3cr',
    'db_passwords: {prod: {app: s3cr}}',
    'secrets: [s3cr]',
    'url: "postgres://app:s3cr@db/shop"',
    'url: "redis://:a/s3cr@db"',
    'urls: ["https://db/?access_token=s3cr"]',
    'url: "https://s3cr0123456789abcdefgh@git.example.org"',
    'password: "ENC[AES256_GCM,data:s3cr,iv:AA==,tag:AA==,type:str]"',
    'passwords: ["ENC[PKCS7,s3cr]"]',
  ],
  shown: [
    'password_file: s3cr',
    'password: /run/secrets/s3cr',
    'token_url: s3cr',
    'bypass: s3cr',
    'ssh_public_key: s3cr',
    'tokens: [{name: s3cr}]',
    'url: "https://db:8443/s3cr@2"',
  ],
};

for (const [treatment, rows] of Object.entries(variables))
  describe(`a value that is ${treatment}`, () => {
    for (const vars of rows)
      it(vars, async () => {
        const files = {
          '/fleet/old.yaml': 'hosts: [{name: web1}]\n',
          '/fleet/inventory.yaml': `hosts: [{name: web1}]\nvars: {${vars}}\n`,
        };
        const run = async (line: string): Promise<string> => {
          const system = memorySystem(files, { cwd: '/fleet' });
          const { stdout, stderr } = await runCommandLine(system, line.split(' '));
          return stdout + stderr;
        };
        for (const line of ['diff old.yaml inventory.yaml', 'report -o -'])
          expect(/s3cr/i.test(await run(line)), line).to.equal(treatment === 'shown');
        expect(await run('diff old.yaml inventory.yaml --json')).to.match(/s3cr/i);
        const findings = await run('lint');
        expect(findings.includes('lint/plain-secret')).to.equal(treatment === 'reported');
        expect(findings).not.to.match(/s3cr/i);
      });
  });

describe('a line of INI that lacks its equals sign', () => {
  for (const [text, expected] of [
    ['[web:vars]\nansible_password hunter2\n', ['hunter2']],
    ['Expected key=value, got: ansible_password hunter2', ['hunter2']],
    ['ansible_user admin\npassword required\n', []],
  ] as const)
    it(`has the secrets [${expected.join()}] in ${JSON.stringify(text)}`, () => {
      const secrets = findWrittenSecrets(text).map(({ start, end }) => text.slice(start, end));
      expect(secrets).to.deep.equal(expected);
    });
});
