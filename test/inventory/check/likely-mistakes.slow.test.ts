/** A likely mistake stops what Ansible gets and the checks, but no command that only reads. Its author can accept it. */
import { expect } from 'chai';
import { validatePath } from '../../../src/index.js';
import { runCommandLine } from '../../support/command-line.js';
import { createFleet, listedHosts } from '../../support/inventory/live-fleet.js';
import { memorySystem } from '../../support/memory-system.js';

type Files = Readonly<Record<string, string>>;
const run = (files: Files, line: string) =>
  runCommandLine(memorySystem(files, { cwd: '/p' }), line.split(' '));

const sharingSettings =
  '[ssh_connection]\nssh_args = -o ControlMaster=auto -o ControlPath=~/mux-%r@%h\n';

const twoDefaults = (web: string, prod: string, rest = ''): string =>
  `${rest}tags: {web: {${web}defaults: {db: test}}, prod: {${prod}defaults: {db: live}}}\nhosts: [{name: web1, tags: [web, prod]}]\n`;

/** `#!` marks the line of the finding, where a comment accepts it. */
const mistakes: [title: string, code: string, inventory: string, others?: Files][] = [
  [
    'a plugin that drops a jump',
    'resolve/transport-replaced',
    'tags:\n  in: {order: 1, transport: {proxy_jump: gate}}\n  sw: {order: 2, transport: {type: plugin, connection: network_cli}} #!\nhosts: [{name: web1, tags: [in, sw]}]\n',
  ],
  [
    'an amendment that drops an address',
    'resolve/transport-replaced',
    'hosts:\n  - {name: web1, transport: {type: ssh, host: 192.0.2.1}}\n  - {name: web1, amends: true, transport: {type: plugin, connection: winrm}} #!\n',
  ],
  [
    "a tag's variable that the default transport beats",
    'resolve/transport-wins',
    'host_defaults: {transport: {port: 22}}\ntags:\n  nat: {vars: {ansible_port: 2201}} #!\nhosts: [{name: web1, tags: [nat]}]\n',
  ],
  [
    'another port in the arguments of ssh',
    'resolve/transport-alias',
    'vars: {ansible_ssh_args: -o Port=2201} #!\nhosts: [{name: web1, transport: {port: 22}}]\n',
  ],
  [
    'one socket for two routes',
    'resolve/shared-socket',
    'vars: {ansible_control_path: "~/cp/%r@%h"}\nhosts:\n  - {name: a, transport: {host: 192.0.2.1, proxy_jump: eu}}\n  - {name: web1, transport: {host: 192.0.2.1, proxy_jump: us}} #!\n',
  ],
  [
    'one socket for two routes in variables files',
    'resolve/shared-socket',
    'hosts:\n  - {name: a}\n  - {name: web1} #!\n',
    {
      '/p/group_vars/all.yml':
        'ansible_host: 192.0.2.1\nansible_control_path: ~/cp/%%h\nansible_ssh_common_args: "-J {{ gate }}"\ngate: eu\n',
      '/p/host_vars/web1.yml': 'gate: us\n',
    },
  ],
  [
    'a transport below `defaults`',
    'check/misplaced-transport',
    'defaults:\n  transport: {user: admin, proxy_jump: gate} #!\nhosts: [{name: web1}]\n',
  ],
  [
    'a transport below the `vars` of a host',
    'check/misplaced-transport',
    'hosts:\n  - {name: web1, vars: {transport: {type: local}}} #!\n',
  ],
  [
    '`defaults` that win by the alphabet, against `order`',
    'resolve/defaults-order',
    'tags:\n  web: {order: 0, defaults: {db: test}}\n  prod: {order: 2, defaults: {db: live}} #!\nhosts: [{name: web1, tags: [web, prod]}]\n',
  ],
  [
    '`defaults` that win by depth, against `order` and `priority`',
    'resolve/defaults-order',
    'tags:\n  base: {}\n  app: {order: 1, includes: [base], defaults: {db: test}}\n  prod: {order: 2, priority: 5, defaults: {db: live}} #!\nhosts: [{name: web1, tags: [app, prod]}]\n',
  ],
  [
    'a key in `from` that needs brackets',
    'source/null-field',
    'host_sources:\n  cmdb: {type: json, file: hosts.json, fields: {name: hostname, role: {type: string | null, from: tags.app-role}}} #!\nhosts: [{each: cmdb, name: "${cmdb.name}", vars: {role: "${cmdb.role}"}}]\n',
    { '/p/hosts.json': '[{"name": "web1", "tags": {"app-role": "db"}}]' },
  ],
  [
    'a disabled host that a table has lost',
    'source/host-gone',
    'host_sources: {cmdb: {type: csv, file: hosts.csv, fields: {name: hostname}}}\nhosts:\n  - {each: cmdb, name: "${cmdb.name}"}\n  - {name: db1, amends: cmdb, disabled: true} #!\n',
    { '/p/hosts.csv': 'name\nweb1\npg-main\n' },
  ],
  [
    'a condition that gives text',
    'resolve/not-a-condition',
    'ansible:\n  groups: {canary: flag} #!\nhosts: [{name: web1, vars: {flag: "no"}}]\n',
  ],
  [
    'a slip in an expression',
    'resolve/expression-skipped',
    'ansible:\n  compose: {ansible_host: privat_ip} #!\nhosts: [{name: web1, vars: {private_ip: 192.0.2.1}}]\n',
  ],
  [
    'a slip in a branch that only some hosts take',
    'resolve/expression-skipped',
    'ansible:\n  compose: {ansible_host: privat_ip if private_ip is defined else inventory_hostname} #!\nhosts: [{name: web1, vars: {private_ip: 192.0.2.1}}, {name: web2}]\n',
  ],
  [
    'a glob that misses a file by its extension',
    'load/include-no-match',
    'include: [hosts/*.yaml] #!\n',
    {
      '/p/hosts/web.yaml': 'hosts: [{name: web1}]\n',
      '/p/hosts/db.yml': 'hosts: [{name: web1, amends: true, disabled: true}]\n',
    },
  ],
  [
    'a range in `match`',
    'check/match-wildcard',
    'tags:\n  first: {match: "web[1:3].org"} #!\nhosts: [{name: web1}, {name: "web[1:3].org"}]\n',
  ],
  [
    'a wildcard in `match` that fits only a tag',
    'check/match-wildcard',
    'tags:\n  db_main: {}\n  safe: {match: "all:!db*"} #!\nhosts: [{name: web1, tags: [db_main]}]\n',
  ],
  [
    'a range in `ansible_host`',
    'check/range-in-variable',
    'hosts:\n  - {name: "web[1:2]", vars: {ansible_host: "192.0.2.[1:2]"}} #!\n',
  ],
  [
    'a no-break space after a value',
    'syntax/odd-space',
    'vars:\n  release: 1.2\u00a0 #!\nhosts: [{name: web1}]\n',
  ],
  [
    'a reference outside an entry',
    'source/misplaced-reference',
    'vars: {a: "${t.name}"} #!\nhost_sources: {t: {type: csv, file: t.csv, fields: {name: hostname}}}\nhosts: [{each: t, name: "${t.name}"}]\n',
    { '/p/t.csv': 'name\nweb1\n' },
  ],
  [
    'a slip in the key of `where`',
    'source/similar-key',
    'host_sources:\n  t: {type: json, file: t.json, where: stauts != "retired", fields: {name: hostname}} #!\nhosts: [{each: t, name: "${t.name}"}]\n',
    { '/p/t.json': '[{"name": "web1", "status": "retired"}]' },
  ],
  [
    'an address that a spreadsheet has turned into a number',
    'source/numeric-name',
    'host_sources:\n  t: {type: csv, file: t.csv, fields: {name: string, ip: hostname}} #!\nhosts: [{each: t, name: "${t.name}", vars: {ntp: "${t.ip}"}}]\n',
    { '/p/t.csv': 'name,ip\nweb1,198051100200\n' },
  ],
];

const withLevel = (inventory: string, setting: string): string =>
  inventory.startsWith('ansible:\n')
    ? inventory.replace('\n', `\n  lint: {${setting}}\n`)
    : `${inventory}ansible: {lint: {${setting}}}\n`;

for (const [title, code, inventory, others = {}] of mistakes)
  describe(`${title}:`, () => {
    const project = (text = inventory): Files => ({ ...others, '/p/inventory.yaml': text });
    const error = new RegExp(`: error: .*\\[${code}\\]$`, 'm');

    it('stops Ansible and the checks, whatever ansible.cfg says', async () => {
      const files = { ...project(), '/p/ansible.cfg': `[inventory_script_lint]\n${code} = off\n` };
      for (const line of [
        '--list',
        '--list --plugin-format 2',
        '--host web1',
        'validate',
        'lint',
      ]) {
        const { exitCode, stdout, stderr } = await run(files, line);
        expect(exitCode, line).to.equal(1);
        expect(stderr, line).to.match(error).and.include(`ignore ${code}`);
        if (line.startsWith('--')) expect(stdout).to.equal('');
      }
      expect(validatePath(memorySystem(files), '/p/inventory.yaml').valid).to.equal(false);
    });

    it('is reported once by the commands that read, which go on', async () => {
      for (const line of ['show', 'hosts', 'explain web1', 'get web1 inventory_tags', 'graph']) {
        const { exitCode, stdout, stderr } = await run(project(), line);
        expect([exitCode, stdout !== ''], line).to.deep.equal([0, true]);
        expect(stderr.match(new RegExp(error, 'gm')), line).to.have.length(1);
      }
    });

    it('is accepted by a comment, and by a level', async () => {
      const commented = inventory.replace('#!', `# inventory-script: ignore ${code}`);
      for (const text of [commented, withLevel(inventory, `${code}: off`)])
        for (const line of ['--list', 'validate --strict', 'lint -i inventory.yaml', 'show']) {
          const { exitCode, stderr } = await run(project(text), line);
          expect(exitCode, `${line}: ${stderr}`).to.equal(0);
          expect(stderr).not.to.include(code);
        }
      const warned = await run(project(withLevel(inventory, `${code}: warning`)), 'validate');
      expect(warned.exitCode).to.equal(0);
      expect(warned.stderr).to.match(new RegExp(`: warning: .*\\[${code}\\]`));
    });

    it('fails the gate if a change brings it, and only then', async () => {
      const side = (name: string, text: string): Files =>
        Object.fromEntries(
          Object.entries(project(text)).map(([path, content]) => [
            path.replace('/p/', `/p/${name}/`),
            content,
          ]),
        );
      const files = {
        ...side('sound', withLevel(inventory, `${code}: off`)),
        ...side('broken', inventory),
      };
      const brought = await run(files, 'diff sound broken --tasks --fail-on failure');
      expect(brought.exitCode, brought.stderr).to.equal(1);
      expect(brought.stdout).to.include(`(${code})`);
      for (const pair of ['broken sound', 'broken broken'])
        expect((await run(files, `diff ${pair} --tasks --fail-on failure`)).exitCode).to.equal(0);
    });
  });

const sound: [title: string, inventory: string, others?: Files][] = [
  [
    'a wildcard that fits only a tag without hosts',
    'tags: {db: {match: "db*"}, db_main: {order: 1, includes: [db]}}\nhosts: [{name: web1}]\n',
  ],
  [
    'a local host in a tag with a jump',
    'tags: {in: {transport: {proxy_jump: gate}}}\nhosts: [{name: web1, tags: [in], transport: {type: local}}]\n',
  ],
  ...[
    ['gpus', 'cpus'],
    ['rack', 'rank'],
    ['stage', 'state'],
  ].map(([read, set]): [string, string] => [
    `\`${read}\` beside \`${set}\``,
    `ansible: {compose: {a: ${read}}}\nhosts: [{name: web1, vars: {${set}: 1}}]\n`,
  ]),
  [
    'a file of Docker Compose beside the parts',
    'include: [parts/*.yaml]\n',
    {
      '/p/parts/web.yaml': 'hosts: [{name: web1}]\n',
      '/p/parts/docker-compose.yml': 'services: {app: {image: nginx}}\n',
    },
  ],
  [
    'a variable `transport` of another kind',
    'defaults: {transport: {type: tcp}}\nhosts: [{name: web1, vars: {transport: {host: smtp, port: 25}}}]\n',
  ],
  ['`defaults` against an `order` that is not written', twoDefaults('', 'order: 2, ')],
  ['`defaults` that a `priority` ranks', twoDefaults('order: 1, priority: 2, ', 'order: 2, ')],
  ['`defaults` that `vars` override', twoDefaults('order: 1, ', 'order: 2, ', 'vars: {db: x}\n')],
  [
    '`defaults` that a file overrides',
    twoDefaults('order: 1, ', 'order: 2, '),
    { '/p/group_vars/all.yml': 'db: x\n' },
  ],
  [
    'a `ControlPath` for two names of one machine',
    'host_defaults: {transport: {proxy_jump: "{{ gate }}"}}\nvars: {gate: eu, ansible_host: 192.0.2.1}\nhosts: [{name: a}, {name: web1}]\n',
    { '/p/ansible.cfg': sharingSettings },
  ],
  [
    'a `ControlPath` for two routes to different addresses in `host_vars`',
    'vars: {ansible_host: 192.0.2.1}\nhosts: [{name: a, transport: {proxy_jump: eu}}, {name: web1}]\n',
    { '/p/ansible.cfg': sharingSettings, '/p/host_vars/a.yml': 'ansible_host: 192.0.2.2\n' },
  ],
  [
    'a variable that every host lacks',
    'ansible: {compose: {a: tunnel}}\nhosts: [{name: web1, vars: {private_ip: x}}]\n',
  ],
  [
    'a declared variable with a similar name',
    'variables: {ports: list<port> | null}\nansible: {compose: {a: ports}}\nhosts: [{name: web1, vars: {port: 1}}]\n',
  ],
  [
    'a numbered variable',
    'ansible: {compose: {a: disk2}}\nhosts: [{name: web1, vars: {disk1: x}}]\n',
  ],
  [
    'a variable of another host',
    'ansible: {compose: {a: ports}}\nhosts: [{name: web1, vars: {port: 1}}, {name: web2, vars: {ports: [1]}}]\n',
  ],
  [
    'other data beside a glob',
    'include: [hosts/*.yaml]\n',
    { '/p/hosts/web.yaml': 'hosts: [{name: web1}]\n', '/p/hosts/requirements.yml': 'roles: []\n' },
  ],
  [
    'a file that another glob includes',
    'include: [hosts/*.yaml, hosts/*.yml]\n',
    { '/p/hosts/web.yaml': 'hosts: [{name: web1}]\n', '/p/hosts/db.yml': 'hosts: [{name: db1}]\n' },
  ],
  [
    'a set of characters in `match`',
    'tags: {first: {match: "web[1-3]*"}}\nhosts: [{name: web1}]\n',
  ],
  [
    'the same port in the arguments of ssh',
    'vars: {ansible_ssh_args: -o Port=22}\nhosts: [{name: web1, transport: {port: 22}}]\n',
  ],
  [
    'a transport of a higher tag',
    'tags: {a: {order: 1, vars: {ansible_port: 1}}, b: {order: 2, transport: {port: 2}}}\nhosts: [{name: web1, tags: [a, b]}]\n',
  ],
];

describe('no likely mistake is', () => {
  for (const [title, inventory, others] of sound)
    it(title, async () => {
      for (const line of ['--list', '--host web1', 'validate']) {
        const { exitCode, stderr } = await run({ ...others, '/p/inventory.yaml': inventory }, line);
        expect(exitCode, stderr).to.equal(0);
      }
    });
});

describe('a `ControlPath` in ansible.cfg', () => {
  it('is a likely mistake for two routes to one address', async () => {
    const hosts = ['eu', 'us'].map(
      (gate) => `{name: ${gate}1, transport: {host: 192.0.2.1, proxy_jump: ${gate}}}`,
    );
    const files = {
      '/p/ansible.cfg': sharingSettings,
      '/p/inventory.yaml': `hosts: [${hosts.join()}]\n`,
    };
    for (const line of ['--list', 'lint']) {
      const { exitCode, stderr } = await run(files, line);
      expect(exitCode).to.equal(1);
      expect(stderr.match(/\[\w+\/shared-socket\]/g)).to.deep.equal(['[resolve/shared-socket]']);
      expect(stderr).to.include('from `ssh_args` in `ansible.cfg`');
    }
  });
});

describe('a doubtful record of a live source', () => {
  const inventory = `host_sources:
  pool: {type: json, command: [list-pool], max_age: 5m, fields: {name: hostname, canary: boolean | string}}
hosts: [{each: pool, name: "\${pool.name}", vars: {canary: "\${pool.canary}"}}]
ansible: {groups: {canaries: canary}}
`;
  const list = (records: object[]) =>
    createFleet(inventory, {
      run: () => Promise.resolve({ exitCode: 0, stdout: JSON.stringify(records), stderr: '' }),
    }).run('--list');
  const doubtful = { name: 'b', canary: 'yes' };

  it('is left out with a warning', async () => {
    const result = await list([{ name: 'a', canary: false }, doubtful]);
    expect(listedHosts(result)).to.deep.equal(['a']);
    expect(result.stderr).to.match(
      /^[^\n]*warning: .*`b`.*; Ansible does not get such a host.*\n$/,
    );
  });

  it('is left out if an amendment disables it under its old name', async () => {
    const amended = inventory.replace('}}]', '}}, {name: b, amends: pool, disabled: true}]');
    const stdout = JSON.stringify(['a', 'b.example.org'].map((name) => ({ name, canary: false })));
    const result = await createFleet(amended, {
      run: () => Promise.resolve({ exitCode: 0, stdout, stderr: '' }),
    }).run('--list');
    expect(listedHosts(result)).to.deep.equal(['a']);
    expect(result.stderr).to.match(/warning: .*`b` to amend; Ansible does not get such a host/);
  });

  it('is an error if no host would remain', async () => {
    const { exitCode, stdout, stderr } = await list([doubtful]);
    expect({ exitCode, stdout }).to.deep.equal({ exitCode: 1, stdout: '' });
    expect(stderr).to.match(/error: .*\[resolve\/not-a-condition\]/);
  });
});
