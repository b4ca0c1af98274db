import { expect } from 'chai';
import { privateKey, secretForms, mark } from '../../base/secrecy/unencrypted-forms.js';
import { useProjectEditors, type ProjectEditor } from '../../support/editor/project-editor.js';
import { defaults, shop, template } from './shop.js';

const encrypted = '$ANSIBLE_VAULT;1.1;AES256\n3031\n';

/** Each secret has `hunter` in it. */
const files = {
  ...shop,
  'inventory.yaml': `vars:\n  root_password: hunter1\n  login: "root:{{ root_password }}"\n  same: "{{ root_password == 'x' }}"\n${shop['inventory.yaml'].replace('web: {}', 'web: {vars: {root_password: hunter1}}')}`,
  [defaults]: `db_password: hunter2
dsn: "app:{{ db_password }}@db"
mirror: https://me:hunter3@mirror.invalid/
account: {name: app, api_token: hunter4}
passwords: {alice: hunter5}
broken: "{{ db_password | int(base=db_password) + [] }}"
license: hunter6
`,
  'group_vars/web.yml': `db_password: hunter7\ndb_password: hunter8\nlicense: !vault |\n  ${encrypted.replaceAll('\n3', '\n  3')}`,
  'host_vars/web3.yml': 'db_password: &word hunter9\ncopy: *word\n',
  [template]: [
    'db_password',
    'dsn',
    'mirror',
    'account.api_token',
    'passwords.alice',
    'broken',
    'license',
    'copy',
    'root_password',
    'login',
    'hidden',
  ]
    .map((name) => `{{ ${name} }}\n`)
    .join(''),
};

/** All that the server answers at the start and end of each word. */
async function askEverything(editor: ProjectEditor, names: readonly string[]): Promise<string> {
  const answers: unknown[] = [await editor.request('workspace/symbol', { query: '' })];
  for (const name of names)
    for (const { index, 0: word } of editor.text(name).matchAll(/\w+/g))
      for (const method of ['hover', 'completion', 'codeAction', 'documentSymbol'])
        answers.push(
          await editor.at(method, name, index + (method === 'completion' ? word.length : 0), {
            context: { diagnostics: [] },
          }),
        );
  return JSON.stringify([
    answers,
    editor.received('textDocument/publishDiagnostics'),
    editor.received('window/logMessage'),
  ]);
}

describe('secrets in the editor', () => {
  const start = useProjectEditors();

  it('appear in no answer, also not as losing values or in results', async () => {
    const editor = await start(files, { logLevel: 'debug' });
    await editor.type(template);
    await editor.finding('group_vars/web.yml:1 lint/duplicate-key');
    const all = await askEverything(editor, [
      template,
      'inventory.yaml',
      'group_vars/web.yml',
      'host_vars/web3.yml',
    ]);
    expect(all).to.include('group_vars of web').and.include('mirror.invalid');
    expect(all.match(/.{0,150}hunter\d/g)).to.equal(null);
    await editor.type(defaults, files[defaults].replace('license: hunter6\n', ''));
    expect((await askEverything(editor, [defaults])).match(/.{0,150}hunter\d/g)).to.equal(null);
  });

  for (const [title, expression, shown] of [
    ['a map of passwords', 'passwords.alice', undefined],
    ['a map of passwords, through another template', 'alice | b64encode', undefined],
    ['a map of passwords, through `hostvars`', 'hostvars.db1.passwords.alice', undefined],
    ['a name that only suggests a secret', 'private_key', undefined],
    ['an alias of a password', 'copy', undefined],
    ['the password in a URL', "mirror.split(':')[2]", undefined],
    ['a private key, through a filter', 'tls_key | indent(2) | b64encode', undefined],
    ['a password in an environment', "env[1].split('=') | last", undefined],
    ['a value beside the name of a password', 'settings[0].value', undefined],
    ['a password that is written in a template', 'command | b64encode', undefined],
    ['a variable of a vault', 'vault_result', undefined],
    ['a password that a template puts together', 'joined | b64encode', undefined],
    ['the item beside a password', 'env[0]', '`"TZ=UTC"`'],
    ['the names beside passwords', "users | map(attribute='name') | join", '`"ann"`'],
  ] as const)
    it(`are ${shown ? 'not assumed' : 'hidden'} in a result that reads ${title}`, async () => {
      const editor = await start({
        ...shop,
        'group_vars/all.yml': `passwords: {alice: hunter1}
alice: "{{ passwords.alice }}"
private_key: hunter2
db_password: &word hunter3
copy: *word
mirror: https://me:hunter4@mirror.invalid/
users: [{name: ann, password: hunter5}]
tls_key: ${JSON.stringify(privateKey)}
env: [TZ=UTC, DB_PASSWORD=hunter6]
settings: [{name: DB_PASSWORD, value: hunter7}]
command: "backup --password=hunter8 {{ 1 }}"
joined: "{{ 'token' }}=hunter{{ 1 }}"
vault_result: hunter9
result: "{{ ${expression} }}"
`,
        [template]: '{{ result }}',
      });
      const hover = await editor.hover(template, 'r|>esult');
      expect(hover).to.include(`${shown ?? '`<redacted>`'} on 3 hosts`);
    });

  it('are hidden in a hover, whatever their form', async () => {
    const names = secretForms.map(([, name], index) => (name === 'x' ? `x${index}` : name));
    const lines = secretForms.map(
      ([, , value], index) => `${names[index]}: ${JSON.stringify(value)}`,
    );
    const editor = await start({
      ...shop,
      'group_vars/all.yml': lines.join('\n'),
      [template]: names.map((name) => `{{ ${name} }}\n`).join(''),
    });
    for (const [index, [title, , , hidden = mark]] of secretForms.entries()) {
      const hover = await editor.hover(template, `{{ |>${names[index]} }}`);
      expect(hover, title)
        .to.match(/on \d host/)
        .and.not.include(hidden);
    }
  });

  it('appear in no answer about the exports of an upstream', async () => {
    const editor = await start({
      'net/inventory.yaml':
        'exports:\n  db_password: {value: hunter1}\n  db: {value: {name: app, token: hunter2}}\n',
      'inventory.yaml':
        'upstreams: {net: {source: net}}\nvars:\n  a: ${net.db_password}\n  b: ${net.db.token}\nhosts: []\n',
    });
    const all = await askEverything(editor, ['inventory.yaml', 'net/inventory.yaml']);
    expect(all).to.include('app');
    expect(all.match(/.{0,150}hunter\d/g)).to.equal(null);
  });

  it('stay secret in a file that is encrypted on disk, if the editor shows its plain text', async () => {
    const editor = await start({
      ...shop,
      [template]: '{{ hidden }}',
      'group_vars/all.yml': encrypted,
    });
    await editor.type('group_vars/all.yml', 'hidden: hunter1\nhidden: hunter2\nhunter3: 1\n');
    const all = await askEverything(editor, [template, 'group_vars/all.yml']);
    expect(all).to.include('It may be set in the encrypted file `group_vars/all.yml`');
    expect(all).not.to.include('hunter');
  });

  it('stay secret in an encrypted file that a typed inventory includes', async () => {
    const inventory = `include: [more.yaml]\nvars: {a: "{{ hidden }}"}\n${shop['inventory.yaml']}`;
    const editor = await start({
      ...shop,
      [template]: '{{ hidden }}',
      'inventory.yaml': inventory,
      'more.yaml': encrypted,
    });
    await editor.type('more.yaml', 'vars: {hidden: hunter1}\n');
    expect(await askEverything(editor, [template, 'inventory.yaml', 'more.yaml'])).not.to.include(
      'hunter',
    );
  });
});
