/** Looking up values: `get`, `explain --all`, `explain --group`, and the formats that flags imply. */
import { expect } from 'chai';
import { commands } from '../../src/cli/commands.js';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';

const system = memorySystem({
  '/net/inventory.yaml':
    'hosts: []\nexports:\n  login: {value: {password: hunter2}, sensitive: true}\n  id: {type: string}\n',
  '/inventory.yaml': `upstreams: {net: {source: net}}
tags:
  base: {vars: {ntp: {servers: [a, b], poll: 6}}}
  web: {order: 10, includes: [base], services: {nginx: {}}, vars: {ntp: {poll: 8}}}
services: {nginx: {order: 1, binaries: {main: {type: deb, package: nginx}}}}
ansible: {groups: {slow: ntp.poll > 7}}
hosts:
  - {name: "web[1:3]", tags: [web], transport: {type: ssh, port: 2222}}
  - name: db1
    tags: [base]
    vars:
      my-note: 'say "hi", twice'
      formula: =1+1
      offset: -1.5
      sum: "-1+2\\n+3"
      big: 12345678901234567890
      raw: [!unsafe "{{ x }}"]
      dotted: {"a.b[0]": null}
      app: {login: "\${net.login}"}
      ids: ["\${net.id}"]
      token: !vault "$ANSIBLE_VAULT;1.1;AES256\\n6162\\n"
  - name: spare
`,
});
const run = (line: string) => runCommandLine(system, line.split(' '));

function itPrints(rows: readonly (readonly [line: string, ...output: string[]])[]): void {
  for (const [line, ...output] of rows)
    it(`answers ${line}`, async () => {
      const { exitCode, stdout, stderr } = await run(line);
      expect({ exitCode, stdout }, stderr).to.deep.equal({
        exitCode: 0,
        stdout: `${output.join('\n')}\n`,
      });
    });
}

function itFails(
  rows: readonly (readonly [line: string, exitCode: number, message: string])[],
): void {
  for (const [line, exitCode, message] of rows)
    it(`rejects ${line}`, async () => {
      const result = await run(line);
      expect(result).to.include({ exitCode, stdout: '' });
      expect(result.stderr).to.include(message).and.not.include('hunter2');
    });
}

describe('get', () => {
  itPrints([
    ['get web1 ntp', '{"servers": ["a", "b"], "poll": 8}'],
    ['get web1 vars.ntp.servers[1]', 'b'],
    ['get web1 ntp.servers.0 --json', '"a"'],
    ['get db1 my-note', 'say "hi", twice'],
    ['get db1 my_note', 'say "hi", twice'],
    ['get db1 big', '12345678901234567890'],
    ['get db1 raw', '["{{ x }}"]'],
    ['get db1 dotted["a.b[0]"]', 'null'],
    ['get db1 token', '$ANSIBLE_VAULT;1.1;AES256', '6162'],
    ['get db1 app.login.password --reveal', 'hunter2'],
  ]);
  itFails([
    ['get web1 ntp.pol', 1, '(did you mean `ntp.poll`?) [report/no-value]'],
    ['get web1 ntp.servers[2]', 1, 'has no variable'],
    ['get web1 ntp..poll', 1, 'is not a valid path'],
    ['get wbe1 ntp', 1, 'did you mean `web1`?'],
    ['get db1 ids', 1, 'known after upstream apply: net.id'],
    ['get db1 app', 1, 'add `--reveal`'],
    ['get db1 app.login.password', 1, 'add `--reveal`'],
    ['get db1 app.login.pasword', 1, 'add `--reveal`'],
    ['get web1', 2, 'get requires HOST PATH'],
    ['get -z web1 port', 2, 'unknown flag -z'],
  ]);

  it('agrees with --host on every variable', async () => {
    const variables = JSON.parse((await run('--host web1')).stdout) as object;
    expect(variables).to.include.keys('ansible_port', 'inventory_services', 'inventory_tags');
    for (const [name, value] of Object.entries(variables))
      expect(JSON.parse((await run(`get web1 ${name} --json`)).stdout), name).to.deep.equal(value);
  });
});

describe('explain for all hosts', () => {
  itPrints([
    [
      'explain ntp.poll -v',
      '3 hosts: web[1:3]',
      '  ntp.poll = 8',
      '    wins       8  inventory.yaml:4:80  tag web (order 10)',
      '    replaced   6  inventory.yaml:3:46  tag base (order 0)',
      '',
      '1 host: db1',
      '  ntp.poll = 6',
      '    wins       6  inventory.yaml:3:46  tag base (order 0)',
      '',
      '1 host: spare',
      '  ntp.poll is not set',
      '',
      'read in 1 file:',
      '  inventory.yaml:6',
    ],
    [
      'explain --group base',
      'base: 4 hosts',
      '  web[1:3]  inventory.yaml:4:31  tag base from tag web',
      '  db1  inventory.yaml:10:12  tag base from the host itself',
      'defined in   inventory.yaml:3',
      'parent of    inventory.yaml:4  web',
    ],
    [
      'explain --group nginx',
      'service_nginx: 3 hosts',
      '  web[1:3]  inventory.yaml:4:49  service nginx (present) from tag web',
      'defined in   inventory.yaml:5',
    ],
    [
      'explain --group slow',
      'slow: 3 hosts',
      '  web[1:3]  inventory.yaml:6:26  ansible.groups: ntp.poll > 7',
      'defined in   inventory.yaml:6',
    ],
    [
      'explain --group ungrouped',
      'ungrouped: 1 host',
      '  spare  inventory.yaml:22:11  in no other group',
    ],
  ]);
  itFails([
    ['explain ntp.pol --all', 1, 'did you mean `ntp.poll`?'],
    ['explain --group bsae', 1, 'did you mean `base`?'],
    ['explain ntp.poll ntp', 2, 'put a host before it'],
    ['explain web1 ntp --all', 2, '--all requires a PATH'],
    ['explain web1 --group web', 2, '--group cannot be combined'],
  ]);

  it('prints JSON, without secrets', async () => {
    const { stdout } = await run('explain app --all --json');
    expect(stdout).to.not.match(/hunter2|password/);
    expect(JSON.parse(stdout)).to.deep.nested.include({ path: 'app', 'sets[1].hosts': ['db1'] });
    expect(JSON.parse((await run('explain --group base --json')).stdout)).to.deep.nested.include({
      'members[1].hosts': ['db1'],
      'members[1].place.line': 10,
    });
  });
});

describe('output formats', () => {
  itPrints([
    ['hosts -l web1 --format csv', 'host,address,tags,services', 'web1,,"base,web",nginx'],
    [
      'hosts db1 --format csv --columns vars.my-note,vars.formula,vars.app.login',
      'vars.my-note,vars.formula,vars.app.login',
      `"say ""hi"", twice","'=1+1",<redacted>`,
    ],
    [
      'hosts db1 --format csv --columns vars.offset,vars.sum',
      'vars.offset,vars.sum',
      `-1.5,"'-1+2`,
      '+3"',
    ],
  ]);

  const synonyms = [
    ['hosts --columns host', 'hosts --columns host --format table'],
    ['hosts --port 9100', 'hosts --port 9100 --format prometheus'],
    ['hosts --vars', 'hosts --vars --json'],
    ['help', '--help'],
    ['help get', 'get --help'],
    ['version', '-V'],
    ...['validate', 'graph', 'explain web1', 'version', 'state show'].map((line) => [
      `${line} --json`,
      `${line} --format json`,
    ]),
  ];
  for (const [short = '', long = ''] of synonyms)
    it(`make ${short} the same as ${long}`, async () => {
      const result = await run(short);
      expect(result).to.deep.equal(await run(long));
      expect(result.stdout).to.match(short.endsWith('--json') ? /^\{/ : /\w/);
    });

  it('include JSON in every command that has a choice', () => {
    for (const { name, flags } of commands)
      if (flags.format?.kind === 'choice') expect(flags.format.choices, name).to.include('json');
  });
});
