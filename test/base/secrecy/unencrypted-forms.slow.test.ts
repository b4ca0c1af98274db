/** Each form of an unencrypted secret is hidden in all that may be published, and only there. */
import { expect } from 'chai';
import { stringify } from 'yaml';
import { hidePlainSecrets } from '../../../src/base/secrecy/hide-plain-secrets.js';
import { redactRanges } from '../../../src/base/secrecy/redact-text.js';
import {
  findSecretsInString,
  findWrittenSecrets,
} from '../../../src/base/secrecy/written-secrets.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { mark, publicForms, secretForms } from './unencrypted-forms.js';

type Vars = Readonly<Record<string, unknown>>;

const inventory = (vars: Vars): string =>
  stringify({ hosts: [{ name: 'web1' }], vars }, { lineWidth: 0, version: '1.1' });

async function run(line: string, vars: Vars, old: Vars = {}): Promise<string> {
  const files = { '/fleet/old.yaml': inventory(old), '/fleet/inventory.yaml': inventory(vars) };
  const system = memorySystem(files, { cwd: '/fleet' });
  const { stdout, stderr } = await runCommandLine(system, line.split(' '));
  return stdout + stderr;
}

const diff = 'diff old.yaml inventory.yaml';

describe('an unencrypted secret', () => {
  for (const [title, name, value, hidden = mark] of secretForms)
    it(`is hidden in ${title}`, async () => {
      const vars = { [name]: value };
      for (const line of [diff, `${diff} --markdown`, 'report -o -'])
        expect(await run(line, vars), line)
          .to.include(name)
          .and.not.include(hidden);
      for (const line of [`${diff} --json`, `get web1 ${name}`])
        expect(await run(line, vars), line).to.include(hidden);

      for (const text of [inventory(vars), JSON.stringify(vars)])
        expect(redactRanges(text, findWrittenSecrets(text)), 'excerpts').not.to.include(hidden);

      const readers = { result: `{{ ${name} | to_json | b64encode }}` };
      const results = await run(diff, { ...readers, ...vars }, { ...readers, [name]: 1 });
      expect(results).to.match(/result +(?:.*not shown\)|.*→ "\{\{)/);
    });

  it('is not reported by lint unless its own key calls it a password', async () => {
    const reported: string[] = [];
    for (const [, name, value] of [...secretForms, ...publicForms])
      if ((await run('lint', { [name]: value })).includes('lint/plain-secret')) reported.push(name);
    expect(reported).to.deep.equal(['props', 'yum_proxy_pass']);
  });

  it('is hidden if only the value beside a name changes', async () => {
    const setting = (value: string): Vars => ({ x: { name: 'DB_PASSWORD', value } });
    expect(await run(diff, setting('s3cr-new'), setting('s3cr-old')))
      .to.include('x.value  different value (not shown)')
      .and.not.include(mark);
  });

  it('decides no boolean in the text of diff', async () => {
    const vars = (word: string): Vars => ({ env: [`TOKEN=${word}`], x: '{{ "a" in env[0] }}' });
    expect(await run(diff, vars('a'), vars('b'))).to.include('x  different value (not shown)');
  });

  it('is not quoted in the reason why a result is not known', async () => {
    const vars = { dbpass: 's3cr', x: '{{ {}[dbpass | upper] }}' };
    expect(await run(diff, vars, { ...vars, dbpass: 'a' }))
      .to.include('not known')
      .and.not.match(/s3cr/i);
  });

  for (const [text, shown] of [
    ['run -e PASSWORD=a -p 80:80 app', 'run -e PASSWORD=<redacted> -p 80:80 app'],
    ['Server=db;Password=a b;Port=1', 'Server=db;Password=<redacted>;Port=1'],
    ['Password=a;Port=1', 'Password=<redacted>;Port=1'],
    ['curl -H "Authorization: Basic a" hub', 'curl -H "Authorization: <redacted>" hub'],
    ['{"token": "a\\"b", "port": 1}', '{"token": "<redacted>", "port": 1}'],
    ['user = app\npassword = a b\nport = 1', 'user = app\npassword = <redacted>\nport = 1'],
  ] as const)
    it(`leaves the rest of ${JSON.stringify(text)} visible`, () => {
      expect(hidePlainSecrets({ kind: 'string', value: text }).value).to.equal(shown);
    });

  it('is found after text that starts many patterns and ends none', () => {
    const starts = ['eyJaaaaaaaa-', 'token ', 'name: token\n', 'curl ', 'a:', '-', 'A', ' '];
    for (const start of starts) {
      const text = `${start.repeat(50_000)}\nPASSWORD=${mark}`;
      expect(redactRanges(text, findSecretsInString(text)).slice(-10)).to.equal('<redacted>');
    }
  });
});

describe('a value that only looks like a secret', () => {
  for (const [title, name, value] of publicForms)
    it(`stays visible in ${title}`, async () => {
      expect(await run(diff, { [name]: value }))
        .to.include(name)
        .and.not.include('<redacted>');
    });
});
