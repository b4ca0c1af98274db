/** Text and parsed values have the same secrets, and messages keep their own words. */
import { expect } from 'chai';
import { stringify } from 'yaml';
import { hidePlainSecrets } from '../../../src/base/secrecy/hide-plain-secrets.js';
import { redactRanges, textRedactor } from '../../../src/base/secrecy/redact-text.js';
import { sensitiveParts } from '../../../src/base/secrecy/secrecy.js';
import { findWrittenSecrets } from '../../../src/base/secrecy/written-secrets.js';
import { parseAnsibleYaml } from '../../../src/formats/yaml/read/ansible-yaml.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { withoutOwnWords } from '../../../src/base/secrecy/own-words.js';

const hide = (text: string): string => redactRanges(text, findWrittenSecrets(text));

describe('a nested secret', () => {
  const secret = 'two zebras';
  for (const vars of [
    { db_password: { live: secret, user: 'app' } },
    { api_tokens: { eu: [{ name: 'ci', text: secret }] } },
    { cloud_credentials: { a: { b: secret } } },
    { vault_mail: [[secret]] },
    { env: [{ value: secret, more: { a: 1 }, name: 'DB_PASSWORD' }] },
    { args: ['--token', secret, 'run'] },
  ])
    it(`is the same in the value and in every notation of ${JSON.stringify(vars)}`, () => {
      const all = { ...vars, after: 'shown' };
      for (const text of [
        stringify(all),
        stringify(all, { indentSeq: false }).replaceAll('\n', '\r\n'),
        stringify(all, { collectionStyle: 'flow' }),
        JSON.stringify(all),
        JSON.stringify(all, undefined, 2),
      ]) {
        const parsed = parseAnsibleYaml({ path: '/a', name: 'a', text });
        const hidden = parsed.ok ? sensitiveParts(hidePlainSecrets(parsed.value)) : [];
        expect(hidden.map((node) => 'value' in node && node.value)).to.deep.equal([secret]);
        expect(hide(text)).to.equal(text.replace(secret, '<redacted>'));
      }
    });

  for (const text of [
    'password:\n{% if a %}\n  live: zebra\n  test: {{ other }}\n{% endif %}\nport: 1\n',
    'password:\n# by stage\n  live: |\n    zebra\n',
    'content: |\n  password:\n    live: zebra\n  port: 1\n',
    'a: &shared {live: zebra}\npassword: *shared\n',
    'a: [\npassword:\n  live: "zebra\nport: 1\n',
    '[web]\nweb1 db={"token": ["zebra"]} port=1\n',
    'run --env {"name": "TOKEN", "value": "zebra"} now',
    'vault_servers:\n  vars: {port: 1, token: zebra}\n',
    'password={{ a }}\n[db]\ntoken = zebra\nport = 1\n',
  ])
    it(`is all that is hidden in ${JSON.stringify(text)}`, () => {
      expect(hide(text)).to.equal(text.replace('zebra', '<redacted>'));
    });

  it('is found after brackets and tags that never close', () => {
    for (const start of ['[', 'a=[\n', '{{ ', '- ', 'a [b] ', 'a: |\n '])
      expect(hide(`${start.repeat(20_000)}\n---\ntoken: {a: zebra}`).slice(-11)).to.equal(
        '<redacted>}',
      );
  });
});

describe('a password that is a word of our messages', () => {
  for (const word of ['secret', 'ansible', 'vault', 'is', 'a secret'])
    it(`does not change them if it is "${word}"`, async () => {
      const lint = async (password: string): Promise<string> => {
        const text = `hosts: [{name: a}]\nvars:\n  db_password: ${password}\n`;
        const { stdout, stderr } = await runCommandLine(
          memorySystem({ '/p/inventory.yaml': text }, { cwd: '/p' }),
          ['lint'],
        );
        return stdout + stderr;
      };
      expect(await lint(word))
        .to.include('looks like a secret')
        .and.equal(await lint('zebra'));
    });

  it('is hidden where a message quotes it', () => {
    expect(
      textRedactor(
        new Set(['value']),
        withoutOwnWords,
      )('the value `a value` of /value is bad: no value'),
    ).to.equal('the value `a <redacted>` of /<redacted> is bad: no <redacted>');
  });
});
