/** The rules of `lint` for files that Ansible cannot load, duplicate keys in tasks, and templates in `files/`. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { expectFindings, listFindings, systemWith } from '../support/lint-findings.js';
import { base, main } from './task-rows.js';
import {
  brokenFiles,
  duplicateKeys,
  latin1Text,
  misplacedTemplates,
  yamlTexts,
} from './unloadable-rows.js';

const tables = [
  ['lint/broken-file', /broken-|not-checked|unread-vars-file|unused-ignore/, brokenFiles],
  ['lint/duplicate-key in plays and tasks', /duplicate-key|unused-ignore/, duplicateKeys],
  ['lint/missing-file for a template in files/', /missing-file/, misplacedTemplates],
] as const;

for (const [name, codes, rows] of tables)
  describe(name, () => {
    for (const [title, files, expected] of rows)
      it(`${expected.length === 0 ? 'is silent' : 'has one finding'} for ${title}`, async () => {
        const findings = await listFindings(systemWith({ ...base, ...files }), []);
        expectFindings(
          findings.filter(({ code, severity }) => codes.test(code) || severity === 'error'),
          expected,
        );
      });
  });

describe('the words of lint/broken-file', () => {
  for (const [text, expected] of yamlTexts)
    it(JSON.stringify(text).slice(0, 60), async () => {
      const findings = await listFindings(systemWith({ ...base, 'vars/a.yml': text }), []);
      const words = findings.map(({ code, message, help = '' }) => `${code} ${message} (${help})`);
      expect(words).to.have.length(expected === undefined ? 0 : 1);
      if (expected !== undefined) expect(words[0]).to.include(expected).and.include('broken-file');
      expect(JSON.stringify(findings)).not.to.include('hunter2');
    });
});

describe('a file that is not UTF-8 text', () => {
  for (const [title, bytes, expected] of [
    ['Latin-1', latin1Text, ['vars/a.yml:2 warning lint/broken-file: save it as UTF-8']],
    ['binary data, which may be encrypted', Buffer.from([0x85, 2, 12, 3, 0xff]), []],
  ] as const)
    it(title, async () => {
      const system = systemWith({ ...base, 'vars/a.yml': '' });
      writeFileSync(join(system.cwd, 'vars/a.yml'), bytes);
      expectFindings(await listFindings(system, []), expected);
    });
});

describe('a broken file that has an error already', () => {
  it('gets no warning if its role is named', async () => {
    const findings = await listFindings(systemWith({ ...base, [main]: '- [\n' }), ['roles/app']);
    expect(findings.map(({ code }) => code)).to.deep.equal(['syntax/invalid']);
  });

  it('gets no warning from the inventory that does not load it', async () => {
    const system = systemWith({
      'live/inventory.yaml': 'hosts: [{name: web1}]\n',
      'trial/inventory.yaml': 'hosts: [{name: web2}]\n',
      'site.yml': '- {hosts: all, tasks: []}\n',
      'host_vars/web2.yml': 'a: [\n',
    });
    const findings = await listFindings(system, []);
    expect(findings.map(({ code }) => code)).to.deep.equal(['ansible/unread-vars-file']);
  });
});
