/** A typed inventory sees `defaults` and the variables files beside it, and reads a file only if a rule needs it. */
import { expect } from 'chai';
import { recordReads } from '../../../src/base/platform/record-reads.js';
import { resolvePath } from '../../../src/index.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

type Files = Readonly<Record<string, string>>;

const vault = '$ANSIBLE_VAULT;1.1;AES256\n36383031\n';
const hosts = 'hosts: [{name: web1, tags: [web]}, {name: db1}]\n';
const web = (fields = ''): string => `tags:\n  web: {${fields}}\n${hosts}`;
const nested = (ofLinux: string, ofWeb = ''): string =>
  `tags:\n  linux: {vars: ${ofLinux}}\n  web: {order: 1, includes: [linux], ${ofWeb}}\n${hosts}`;
const logins = (ofProd = '', ofHost = ''): string =>
  `tags:\n  web: {order: 1, transport: {user: www}}\n  prod: {order: 2, transport: {user: ops}, ${ofProd}}\nhosts: [{name: web1, tags: [web, prod], ${ofHost}}]\n`;
const vaults = { 'group_vars/web.yml': vault, 'group_vars/prod/vault.yml': vault };
const merging = { 'ansible.cfg': '[defaults]\nhash_behaviour = merge\n' };
const keyed = 'ansible: {keyed_groups: [{key: zone | default("no"), prefix: zone}]}\n';

function open(inventory: string, files: Files): ReturnType<typeof memorySystem> {
  const entries = Object.entries({ ...files, 'inventory.yaml': inventory });
  return memorySystem(Object.fromEntries(entries.map(([name, text]) => [`/p/${name}`, text])), {
    cwd: '/p',
  });
}

const run = (inventory: string, files: Files, line: string) =>
  runCommandLine(open(inventory, files), line.split(' '));

const mistakes: [title: string, inventory: string, files: Files, code: string, words: string[]][] =
  [
    [
      'the file of a group loses to the top-level vars',
      `vars: {ntp: a}\n${web()}`,
      { 'group_vars/web.yml': 'ntp: b\n' },
      'import/unused-value',
      ['group_vars/web.yml:1', 'inventory.yaml:1', '`defaults`'],
    ],
    [
      'the file of a tag loses to one that it includes',
      nested('{ntp: a}'),
      { 'group_vars/web/main.yml': 'ntp: b\n' },
      'import/unused-value',
      ['tag `linux`', 'tag `web`'],
    ],
    [
      'a map drops keys of a file',
      web('vars: {app: {tls: {on_: 1}}}'),
      { 'group_vars/all.yml': 'app: {port: 1, tls: {key: k}}\n' },
      'import/replaced-map',
      ['`port` and `tls.key`', 'delete the replaced map'],
    ],
    [
      'a map drops keys of defaults',
      `defaults: {app: {port: 1}}\n${web('vars: {app: {a: 1}}')}`,
      {},
      'import/replaced-map',
      ['`port`', '`defaults`'],
    ],
    [
      '!append finds a list only in a file',
      web('vars: {ports: !append [443]}'),
      { 'group_vars/all.yml': 'ports: [22]\n' },
      'resolve/marker-no-effect',
      ['group_vars/all.yml:1', 'import --variable ports'],
    ],
    [
      '!unset finds a key only in defaults',
      'defaults: {app: {a: 1}}\nhosts: [{name: web1, vars: {app: {a: !unset }}}]\n',
      {},
      'resolve/marker-no-effect',
      ['`app.a`'],
    ],
    [
      'a file has a wrong type',
      `variables: {port: port}\n${web()}`,
      { 'group_vars/web.yml': 'port: 80800\n' },
      'ansible/vars-file-type',
      ['group_vars/web.yml:1'],
    ],
    [
      'host_vars replace a map with a required key',
      `variables: {app.port: {type: port, required: true}}\nvars: {app: {port: 1}}\n${web()}`,
      { 'host_vars/db1.yml': 'app: {}\n' },
      'ansible/vars-file-type',
      ['`app.port`', '`db1`'],
    ],
    [
      'a vault may override what an expression reads',
      `${keyed}defaults: {zone: eu}\n${web()}`,
      { 'group_vars/web.yml': vault },
      'resolve/unread-override',
      ['`group_vars/web.yml` is encrypted', '`web1`'],
    ],
    [
      'an expression reads a template that a vault may fill',
      keyed + web(),
      { 'group_vars/web.yml': 'zone: "{{ vault_zone }}"\n', 'group_vars/all.yml': vault },
      'resolve/unread-override',
      ['`group_vars/all.yml`'],
    ],
    [
      'vaults rank against the order of two logins',
      logins(),
      vaults,
      'lint/vault-order',
      ['`priority: 2` on `prod`'],
    ],
  ];

for (const [title, inventory, files, code, words] of mistakes)
  describe(`if ${title},`, () => {
    it('Ansible and the checks stop, each with one error, and the library agrees', async () => {
      for (const line of ['--list', 'validate', 'lint']) {
        const { exitCode, stderr } = await run(inventory, files, line);
        expect(exitCode, line).to.equal(1);
        expect(stderr.split(`[${code}]`), stderr).to.have.length(2);
        for (const word of words) expect(stderr).to.include(word);
      }
      const { diagnostics } = resolvePath(open(inventory, files), '/p/inventory.yaml');
      expect(diagnostics.filter(({ mistake }) => mistake).map((one) => one.code)).to.eql([code]);
    });

    it('a comment on the line accepts it', async () => {
      const { stderr } = await run(inventory, files, '--list');
      const [name = '', line] = stderr.split(':');
      const all: Files = { ...files, 'inventory.yaml': inventory };
      const lines = (all[name] ?? '').split('\n');
      lines.splice(Number(line) - 1, 0, `# inventory-script: ignore ${code}`);
      const accepted: Files = { ...all, [name]: lines.join('\n') };
      for (const command of ['--list', 'validate --strict', 'lint']) {
        const answer = await run(accepted['inventory.yaml'] ?? '', accepted, command);
        expect(answer.exitCode, answer.stderr).to.equal(0);
        expect(answer.stderr).not.to.include(code);
      }
    });
  });

const required = 'variables: {domain: {type: hostname, required: true}}\n';
const sound: [title: string, inventory: string, files: Files][] = [
  [
    'a narrower file with the same value',
    `vars: {a: 1}\n${web()}`,
    { 'group_vars/web.yml': 'a: 1\n' },
  ],
  [
    'a file of the same group with the same value',
    nested('{a: 1}', 'vars: {a: 2}'),
    { 'group_vars/web.yml': 'a: 2\n' },
  ],
  ['a file of a wider group', nested('{}', 'vars: {a: 2}'), { 'group_vars/linux.yml': 'a: 3\n' }],
  [
    'a narrower file that host_vars override',
    `vars: {a: 1}\n${web()}`,
    { 'group_vars/web.yml': 'a: 2\n', 'host_vars/web1.yml': 'a: 3\n' },
  ],
  [
    'a narrower file under `variables: groups`',
    `ansible: {variables: groups}\nvars: {a: 1}\n${web()}`,
    { 'group_vars/web.yml': 'a: 2\n' },
  ],
  [
    'files that cannot be read',
    `variables: {a: integer}\nvars: {a: 1}\n${web()}`,
    { 'group_vars/web.yml': vault, 'host_vars/db1.yml': '[' },
  ],
  [
    'a map with !replace',
    web('vars: {app: !replace {a: 1}}'),
    { 'group_vars/all.yml': 'app: {b: 1}\n' },
  ],
  [
    "a host's own map",
    'hosts: [{name: web1, vars: {app: {a: 1}}}]\n',
    { 'group_vars/all.yml': 'app: {b: 1}\n' },
  ],
  [
    'maps that Ansible merges',
    `variables: {app.b: {type: integer, required: true}}\nvars: {app: {a: 1}}\n${web()}`,
    {
      ...merging,
      'group_vars/all.yml': 'app: {b: 1}\n',
      'group_vars/web.yml': 'app: {c: 1}\n',
      'host_vars/db1.yml': 'app: {d: 1}\n',
    },
  ],
  [
    'an !append with a list in vars',
    `vars: {a: [1]}\n${web('vars: {a: !append [2]}')}`,
    { 'group_vars/all.yml': 'a: [1]\n' },
  ],
  [
    'a required value in files',
    required + web(),
    { 'group_vars/web.yml': 'domain: a.example\n', 'host_vars/db1.yml': 'domain: b.example\n' },
  ],
  ['a required value in defaults', `${required}defaults: {domain: a.example}\n${web()}`, {}],
  [
    'a wrong type that loses',
    `variables: {a: integer}\n${nested('{}', 'vars: {a: 1}')}`,
    { 'group_vars/linux.yml': 'a: x\n' },
  ],
  [
    "a name in one host's file that resembles another",
    `ansible: {compose: {a: zones}}\nvars: {zoner: 1}\n${web()}`,
    { 'host_vars/db1.yml': 'zones: 1\n' },
  ],
  [
    'a vault below what an expression reads',
    keyed + web(),
    { 'group_vars/web.yml': 'zone: eu\n', 'group_vars/all.yml': vault },
  ],
  ['vaults with a written priority', logins('priority: 1'), vaults],
  ['vaults of a host with a login of its own', logins('', 'transport: {user: me}'), vaults],
];

describe('the files beside an inventory', () => {
  for (const [title, inventory, files] of sound)
    it(`cause no finding for ${title}`, async () => {
      const { exitCode, stderr } = await run(inventory, files, 'validate --strict');
      expect(exitCode, stderr).to.equal(0);
    });

  it('do not hide a value that is missing, or a default of a wrong type', async () => {
    const missing = await run(required + web(), { 'group_vars/web.yml': vault }, '--list');
    expect(missing.stderr).to.include('[resolve/required-variable]');
    const wrong = await run(`${required}defaults: {domain: 1}\n${web()}`, {}, '--list');
    expect(wrong.stderr).to.match(/^inventory.yaml:2:\d+: error: `domain`/);
  });

  it('name the vault that they cannot read, and the cure', async () => {
    expect((await run(logins(), vaults, '--list')).stderr).to.match(
      /the encrypted `group_vars\/web.yml` wins .*\[lint\/vault-order\]/,
    );
    const files = { 'group_vars/all.yml': 'zone: eu\n', 'host_vars/db1.yml': vault };
    expect((await run(keyed + web(), files, '--list')).stderr).to.match(
      /`host_vars\/db1.yml` is encrypted.*the `vars` of the host.*\[resolve\/unread-override\]/,
    );
  });

  it('give an expression the value that wins', async () => {
    const inventory = `ansible: {compose: {seen: "[a, b, c, d]"}}\ndefaults: {a: 0, b: 0, c: 0, d: 0}\n${web('vars: {c: 2, d: 2}')}`;
    const files = { 'group_vars/all.yml': 'b: 1\nc: 1\nd: 1\n', 'host_vars/web1.yml': 'd: 3\n' };
    const { stdout } = await run(inventory, files, '--host web1');
    expect(JSON.parse(stdout)).to.deep.include({ seen: [0, 1, 2, 3] });
  });

  it('show none of their secrets', async () => {
    const files = { 'group_vars/web.yml': 'db_password: hunter2\npin: hunter2\n' };
    for (const start of [
      'vars: {pin: x}',
      'variables: {db_password: integer}',
      'ansible: {strict: true, compose: {a: "{}[db_password]"}}',
    ]) {
      const { exitCode, stdout, stderr } = await run(`${start}\n${web()}`, files, '--list');
      const pretty = await run(`${start}\n${web()}`, files, 'validate --format json');
      expect(exitCode).to.equal(1);
      expect(stdout + stderr + pretty.stdout).not.to.include('hunter2');
    }
  });

  it('are all read, since any of them may have a jump', async () => {
    const files = { 'group_vars/web.yml': 'a: 1\n', 'host_vars/web1.yml': 'b: 1\n' };
    const listReads = async (inventory: string): Promise<string[]> => {
      const paths: string[] = [];
      const system = recordReads(open(inventory, files), ({ question, path }) => {
        if (question === 'content' && path.includes('_vars')) paths.push(path);
      });
      expect((await runCommandLine(system, ['--list'])).exitCode).to.equal(0);
      return [...new Set(paths)];
    };
    const all = ['/p/group_vars/web.yml', '/p/host_vars/web1.yml'];
    expect(await listReads(web('vars: {a: 2}'))).to.eql(all);
    expect(await listReads(`vars: {c: 2}\n${web()}`)).to.eql(all);
  });

  it('keep `lint --fix` from removing a marker that was meant for them', async () => {
    const inventory = `ansible: {lint: {resolve/marker-no-effect: warning}}\n${web('vars: {a: !append [2]}')}`;
    const fix = async (files: Files) =>
      (await run(inventory, files, 'lint --fix --dry-run')).stdout;
    expect(await fix({})).to.include('would remove `!append`');
    expect(await fix({ 'group_vars/all.yml': 'a: [1]\n' })).not.to.include('would remove');
  });

  it('are named by `--host` and `show`, if they add to a host', async () => {
    const note = /^inventory-script: .*inventory-script explain -i inventory.yaml web1\n$/;
    for (const [inventory, files] of [
      [web(), { 'group_vars/web.yml': 'a: 1\n' }],
      [web(), { 'host_vars/web1.yml': vault }],
      [web('defaults: {a: 1}'), {}],
    ] as const) {
      expect((await run(inventory, files, '--host web1')).stderr).to.match(note);
      expect((await run(inventory, files, 'show')).stderr).to.match(note);
      for (const line of ['--host db1', 'show --host db1', '--list'])
        expect((await run(inventory, files, line)).stderr, line).to.equal('');
    }
  });
});

describe('group_variables in a project that merges maps', () => {
  const inventory = `ansible: {group_variables: true}
vars: {own: {a: 1}, deep: {in: {a: 1}}, plain: {a: 1}}
tags: {web: {vars: {deep: {in: !replace {b: 2}}, alone: !replace {a: 1}}}}
hosts: [{name: web1, tags: [web], vars: {own: !replace {b: 2}, plain: {b: 2}}}]
`;
  const listCarried = async (files: Files): Promise<string[]> => {
    const { stdout } = await run(inventory, files, '--list');
    const groups = JSON.parse(stdout) as Record<'all' | 'web', { vars: object }>;
    return Object.keys({ ...groups.all.vars, ...groups.web.vars });
  };

  it('keeps a map off the groups if it would undo a !replace', async () => {
    expect(await listCarried(merging)).to.have.members(['alone', 'plain']);
    expect(await listCarried({})).to.have.members(['alone', 'deep', 'own', 'plain']);
    expect((await run(inventory, merging, 'get web1 own')).stdout).to.equal('{"b": 2}\n');
    expect((await run(inventory, merging, 'validate')).stderr).to.include(
      'do not get `deep`: on a group, it would undo this `!replace`',
    );
  });
});
