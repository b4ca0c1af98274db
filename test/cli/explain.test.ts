/** `explain HOST tags` and `services`, and the messages for unknown paths. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';

const inventory = `tags:
  base: {order: 0, vars: {ports: [22], ntp: {a: 1}}, services: {sshd: {}}}
  home: {order: 10, includes: [base], vars: {ports: !append [80]}}
  flat: {order: 20, includes: [home], services: {app: {state: absent}}}
services:
  sshd: {order: 1, binaries: {tool: {type: deb, package: ssh}}}
  app: {order: 2, binaries: {tool: {type: deb, package: app}}}
hosts:
  - {name: gena, tags: [flat], transport: {type: ssh, user: admin}}
  - {name: lanst, tags: [flat, base]}
  - {name: bare}
  - {name: odd, vars: {tags: mine}}
`;
const system = memorySystem(
  {
    '/fleet/inventory.yaml': inventory,
    '/fleet/other.yaml': 'hosts: []\n',
    '/empty/fleet/inventory.yaml': inventory,
  },
  { cwd: '/fleet' },
);

const explained: readonly (readonly [what: string, args: readonly string[], stdout: string])[] = [
  [
    'which tags lead to a tag',
    ['gena', 'tags'],
    'base (order 0)  inventory.yaml:3:32  tags flat, which includes home\nhome (order 10)  inventory.yaml:4:32  tag flat\nflat (order 20)  inventory.yaml:9:25  the host itself\n',
  ],
  [
    'that the host lists a tag itself',
    ['lanst', 'tags'],
    'base (order 0)  inventory.yaml:10:32  the host itself\nhome (order 10)  inventory.yaml:4:32  tag flat\nflat (order 20)  inventory.yaml:10:26  the host itself\n',
  ],
  [
    'which tag gave a service',
    ['gena', 'services'],
    'sshd (order 1, present)  inventory.yaml:2:65  tags flat, which includes home, which includes base\napp (order 2, absent)  inventory.yaml:4:50  tag flat\n',
  ],
  ['that there is none', ['bare', 'services'], 'no services\n'],
  [
    'a variable that shares the name of these keywords',
    ['odd', 'tags'],
    'tags = "mine"\n  wins       "mine"  inventory.yaml:12:30  the host\'s vars\n',
  ],
];

const refused: readonly (readonly [args: readonly string[], exitCode: number, stderr: RegExp])[] = [
  [
    ['gena', 'ports[0]'],
    1,
    /has no variable `ports\[0\]` \(a list can only be explained as a whole: use `ports`\)/,
  ],
  [['gena', 'ports.1'], 1, /\(a list can only be explained as a whole: use `ports`\)/],
  [['gena', 'ntp.0'], 1, /\(did you mean `ntp\.a`\?\)/],
  [
    ['gena', 'transport.user'],
    1,
    /\(a transport is converted to variables: use `ansible_connection`, `ansible_user`\)/,
  ],
  [['bare', 'transport'], 1, /\(the host does not have a transport\)/],
  [
    ['check/unknown-tga'],
    2,
    /^inventory-script: unknown code `check\/unknown-tga`; did you mean `check\/unknown-tag`\?/,
  ],
  [['check/unknown-tag', 'x'], 2, /^inventory-script: a code cannot be combined with PATH /],
  [
    ['other.yaml', 'gena'],
    2,
    /^inventory-script: expected a host, got the file or folder other\.yaml; use -i other\.yaml /,
  ],
];

describe('explain', () => {
  for (const [title, args, expected] of explained) {
    it(`shows ${title}`, async () => {
      const { exitCode, stdout } = await runCommandLine(system, ['explain', ...args]);
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: 0, stdout: expected });
    });
  }

  it('shortens the list of tags that include a tag', async () => {
    const names = Array.from({ length: 30 }, (_, number) => `t${number}`);
    const tags = names.map(
      (name, index) => `  ${name}: {order: ${30 - index}, includes: [${names[index + 1] ?? ''}]}\n`,
    );
    const { stdout } = await runCommandLine(
      memorySystem(
        { '/fleet/inventory.yaml': `hosts: [{name: gena, tags: [t0]}]\ntags:\n${tags.join('')}` },
        { cwd: '/fleet' },
      ),
      ['explain', 'gena', 'tags', '--json'],
    );
    const [last] = (JSON.parse(stdout) as { tags: { through: string[] }[] }).tags;
    expect(last?.through).to.deep.equal(['t0', '… (11 more)', ...names.slice(12, 29)]);
  });

  it('prints the same as JSON', async () => {
    const { stdout } = await runCommandLine(system, ['explain', 'gena', 'services', '--json']);
    expect(JSON.parse(stdout)).to.deep.equal({
      host: 'gena',
      services: [
        {
          name: 'sshd',
          order: 1,
          state: 'present',
          place: { file: '/fleet/inventory.yaml', line: 2, column: 65 },
          through: ['flat', 'home', 'base'],
        },
        {
          name: 'app',
          order: 2,
          state: 'absent',
          place: { file: '/fleet/inventory.yaml', line: 4, column: 50 },
          through: ['flat'],
        },
      ],
    });
    expect(JSON.parse((await runCommandLine(system, ['explain', 'gena', 'tags', '--json'])).stdout))
      .to.have.nested.property('tags[0].through')
      .that.deep.equals(['flat', 'home']);
  });

  it('names the group that stores a value', async () => {
    const shared = memorySystem(
      {
        '/inventory.yaml':
          'tags: {web: {vars: {ntp-server: {a: 1, b: 2}, own: 1}}}\nhosts: [{name: x, tags: [web], vars: {own: 2}}, {name: y, tags: [web]}]\nansible: {variables: groups}\n',
      },
      { cwd: '/' },
    );
    const { stdout } = await runCommandLine(shared, ['explain', 'x']);
    const lines = stdout.split('\n');
    expect(lines.find((line) => line.startsWith('ntp-server.a'))).to.match(
      /^ntp-server\.a = 1 +inventory\.yaml:1:\d+ {2}tag web \(order 0\) {2}on the group inventory_values_[JQXZ]{32}$/,
    );
    expect(lines.find((line) => line.startsWith('own'))).to.not.include('on the group');
    const json = await runCommandLine(shared, ['explain', 'x', 'ntp-server.b', '--json']);
    expect(JSON.parse(json.stdout))
      .to.have.nested.property('leaves[0].carrier')
      .that.matches(/^inventory_values_/);
  });

  it('shows all variables for `vars`, including overridden values', async () => {
    const { exitCode, stdout } = await runCommandLine(system, ['explain', 'lanst', 'vars']);
    expect(exitCode).to.equal(0);
    expect(stdout)
      .to.match(/^ports = \[22, 80\]\n {2}base {7}\[22\] /m)
      .and.match(/^ntp\.a = 1$/m);
  });

  for (const [args, code, message] of refused) {
    it(`${args.join(' ')} exits with ${code}`, async () => {
      const { exitCode, stdout, stderr } = await runCommandLine(system, ['explain', ...args]);
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: code, stdout: '' });
      expect(stderr).to.match(message);
    });
  }

  it('explains a code without an inventory', async () => {
    const alone = memorySystem({}, { cwd: '/' });
    const { exitCode, stdout } = await runCommandLine(alone, ['explain', 'check/unknown-tag']);
    expect(exitCode).to.equal(0);
    expect(stdout).to.match(/^check\/unknown-tag \(error\)\n\nA host or a tag names a tag/);
    expect(stdout).to.include('\n  $ inventory-script validate\n\nFix: ');
    expect(stdout).not.to.include('.invalid');
  });

  it('prints the same as JSON', async () => {
    const args = ['explain', 'check/unknown-tag', '--json'];
    const { stdout } = await runCommandLine(system, args);
    const entry = JSON.parse(stdout) as Record<string, unknown>;
    expect(entry).to.include({ code: 'check/unknown-tag', severity: 'error' });
    expect(entry).to.include.keys('summary', 'cause', 'example', 'fix', 'corrected', 'url');
  });
});

describe('given a name instead of an inventory,', () => {
  for (const command of ['show', 'validate']) {
    it(`${command} suggests --host`, async () => {
      const { exitCode, stderr } = await runCommandLine(system, [command, 'gena']);
      expect(exitCode).to.equal(1);
      expect(stderr).to.include(`(for a host, run \`inventory-script ${command} --host gena\`)`);
    });
  }

  it('exports suggests -i', async () => {
    const { exitCode, stderr } = await runCommandLine({ ...system, cwd: '/empty' }, [
      'exports',
      'fleet',
    ]);
    expect(exitCode).to.equal(2);
    expect(stderr).to.match(
      /^inventory-script: expected an export, got the file or folder fleet; use -i fleet /,
    );
  });
});
