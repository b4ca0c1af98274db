/** Which inventory `diff` compares if the usual places have none that a side can read. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import type { CommandOutput } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, writeFiles, type Files } from '../../support/repository.js';
import { below, plays, reviewWith, setting, task } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { runIn, project } = reviewWith(server);

const plugin = 'plugin: amazon.aws.aws_ec2\n';
const planted = {
  hosts: '[web]\nplanted1 ansible_host=192.0.2.77\n',
  'group_vars/web.yml': 'site: planted-site\nsize: 76001\n',
  'host_vars/planted1.yml': 'size: 76007\n',
};

function expectStandIns({ exitCode, stdout, stderr }: CommandOutput, opening: string): void {
  const isGap = /not run$|no inventory$/.test(opening);
  expect(exitCode, stderr).to.equal(isGap ? 1 : 2);
  expect(stdout).to.include(opening).and.include('enrol');
  expect(stdout.includes('--without-hosts')).to.equal(!isGap);
}

describe('diff refuses', () => {
  const formats = ['', '--markdown', '--json', '--without-hosts'];

  it('a mistyped -i', async () => {
    const { diff } = project({ 'inventory/hosts': planted.hosts });
    for (const flags of [...formats, '-r']) {
      const { exitCode, stdout, stderr } = await diff(`-i inventory/hots ${flags}`);
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: 2, stdout: '' });
      expect(stderr).to.include('inventory/hots');
    }
  });

  it('an empty inventory, which would pass with no host', async () => {
    const { exitCode, stdout, stderr } = await project({ ...setting('hosts'), hosts: '' }).diff();
    expect({ exitCode, stdout }).to.deep.equal({ exitCode: 2, stdout: '' });
    expect(stderr).to.include('no inventory given');
  });

  it('a broken inventory', async () => {
    const { diff } = project({ ...setting('hosts.ini'), 'hosts.ini': '[web\nweb1\n' });
    for (const flags of formats) {
      const { exitCode, stdout, stderr } = await diff(flags);
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: 2, stdout: '' });
      expect(stderr).to.include('has errors');
    }
  });
});

describe('an inventory that is kept out of Git', () => {
  const ignored = { '.gitignore': 'private/\n', ...below('private', planted) };
  const outside = temporaryFolder('outside');
  writeFiles(outside, planted);
  const neighbour = testRepository();
  neighbour.commit(planted);
  const twin = testRepository();
  for (const count of [1, 2]) twin.commit({ ...planted, 'README.md': String(count) });
  const typed = {
    'inventory.yaml': 'plugin: inventory-script\ninclude: [more.yaml]\ntags: {web: {}}\n',
    'more.yaml':
      'hosts: [{name: planted1, tags: [web], vars: {site: planted-site, size: 76007}}]\n',
  };
  const rows: readonly (readonly [title: string, files: Files, flags: readonly string[]])[] = [
    ['an ignored file of ansible.cfg', { ...ignored, ...setting('private/hosts') }, ['', '-r']],
    ['an ignored folder of ansible.cfg', { ...ignored, ...setting('private') }, ['', '-r']],
    ['an ignored value of -i', ignored, ['-i private/hosts', '-i private', '-r -i private']],
    ['a file of ansible.cfg outside', setting(`${outside}/hosts`), ['']],
    ['a value of -i outside', {}, [`-i ${outside}`, `-r -i ${outside}`]],
    ['a file in a repository without these revisions', setting(`${neighbour.root}/hosts`), ['']],
    ['a file in a repository that has these revisions too', setting(`${twin.root}/hosts`), ['']],
    ['an ignored typed one', { '.gitignore': 'own/\n', ...below('own', typed) }, ['-i own']],
    [
      'an ignored typed one of ansible.cfg',
      { '.gitignore': 'own/\n', ...below('own', typed), ...setting('own/inventory.yaml') },
      ['', '-r'],
    ],
  ];
  for (const [title, files, lines] of rows)
    it(`is read for both sides, but not for Markdown: ${title}`, async () => {
      const { diff } = project(files);
      for (const flags of lines) {
        const text = await diff(flags);
        expect(text.exitCode, flags + text.stderr).to.equal(1);
        expect(text.stdout).to.include('(planted1)').and.include('enrol {{ size }}');
        expect(text.stdout).to.match(
          /^Compared .* Both sides read \S+ from outside Git, so its own changes/m,
        );
        const markdown = await diff(`${flags} --markdown`);
        expectStandIns(markdown, 'is kept out of Git and was not read');
        expect(markdown.stdout + markdown.stderr).to.not.match(/planted|192\.0|7600[17]/);
      }
    });

  it('has its hosts and the statement in JSON, and needs --without-hosts only for Markdown', async () => {
    const { diff } = project({ ...ignored, ...setting('private/hosts') });
    const json = JSON.parse((await diff('--json --without-hosts')).stdout) as object;
    expect(json).to.not.have.property('hosts_known');
    expect(json).to.deep.include({
      host_sets: [['planted1']],
      assumptions: [
        'Both sides read private/hosts from outside Git, so its own changes are not compared',
      ],
    });
    for (const flags of ['', '-r']) {
      const { exitCode, stdout } = await diff(`--markdown --without-hosts ${flags}`);
      expect(exitCode).to.equal(1);
      expect(stdout).to.include('enrol').and.not.include('planted');
    }
  });

  for (const source of ['inventory', 'inventory/hosts'])
    it(`takes the tracked group_vars of ${source} from each revision`, async () => {
      const { diff } = project(
        {
          ...setting(source),
          '.gitignore': 'inventory/hosts\nlocal.yml\n',
          'inventory/hosts': planted.hosts,
          'inventory/group_vars/web/local.yml': 'site: planted-site\n',
          'inventory/group_vars/web/size.yml': 'size: 1\n',
        },
        { 'inventory/group_vars/web/size.yml': 'size: 2\n' },
      );
      for (const flags of ['', '-r']) {
        const { exitCode, stdout } = await diff(flags);
        expect(exitCode).to.equal(1);
        expect(stdout).to.include('size 1 → 2').and.include('register 1 → register 2');
        const markdown = await diff(`${flags} --markdown`);
        expect(markdown.stdout)
          .to.match(/size +1 → 2/)
          .and.not.include('planted');
      }
    });

  it('gives a clean working tree no differences', async () => {
    const { root } = project({ ...ignored, ...setting('private/hosts') });
    const { exitCode, stdout } = await runIn(root, '--tasks');
    expect(exitCode).to.equal(0);
    expect(stdout).to.match(/^no differences\n.* Both sides read private\/hosts/);
  });

  it('is not read if nobody names it', async () => {
    const output = await project(ignored).diff();
    expectStandIns(output, 'private/hosts is kept out of Git and was not read');
    expect(output.stdout).to.not.include('planted');
  });
});

describe('a script runs only with --run-sources, and never with --without-hosts:', () => {
  const rows: readonly (readonly [title: string, files: Files, isPrivate: boolean])[] = [
    ['a tracked one', {}, false],
    ['an ignored one', { '.gitignore': 'inventory/\n' }, true],
  ];
  for (const [title, files, isPrivate] of rows)
    it(title, async () => {
      const mark = join(temporaryFolder('mark'), 'ran');
      const script = `#!/bin/sh\n# It answers --list.\ntouch '${mark}'\necho '{"web": ["planted1"], "_meta": {"hostvars": {}}}'\n`;
      const { diff } = project({
        ...files,
        ...setting('inventory/fleet.sh'),
        'inventory/fleet.sh': script,
        'group_vars/all.yml': 'site: a\nsize: 1\n',
      });
      const lines = ['', '--json', '--without-hosts --run-sources'];
      for (const flags of [...lines, ...(isPrivate ? ['--markdown --run-sources'] : [])])
        for (const search of ['', '-r']) {
          expect((await diff(`${flags} ${search}`)).stdout).to.include('enrol');
          expect(existsSync(mark), `${flags} ${search}`).to.equal(false);
        }
      expect((await diff('--run-sources')).stdout).to.include('planted1');
      expect(existsSync(mark)).to.equal(true);
    });
});

const environment = (name: string, size: number): Files =>
  below(`inventories/${name}`, {
    hosts: `[web]\n${name}1\n`,
    'group_vars/all.yml': `site: here\nsize: ${size}\n`,
  });
const both = { ...environment('prod', 1), ...environment('staging', 1) };

describe('several inventories without a default', () => {
  it('are all compared, and a shared entry is printed once', async () => {
    const { diff } = project({ ...both, ...environment('lab', 5) });
    expect((await diff('')).stdout.match(/enrol \d.*one example/g)).to.have.length(1);
    for (const flags of ['-v', '-v --markdown']) {
      const { exitCode, stdout } = await diff(flags);
      expect(exitCode).to.equal(1);
      expect(stdout.replaceAll('`', ''))
        .to.include('on prod1, staging1 in prod and staging')
        .and.include('on lab1 in lab');
      expect(stdout.match(/enrol \d/g)).to.have.members(['enrol 1', 'enrol 5']);
    }
    expect(await diff('--json')).to.deep.equal(await diff('--json -r'));
  });

  it('share a changed variable', async () => {
    const { diff } = project(
      { ...both, 'group_vars/web.yml': 'size: 2\n' },
      { 'group_vars/web.yml': 'size: 3\n' },
    );
    const { stdout } = await diff();
    expect(stdout.match(/size +2 → 3/g)).to.have.length(1);
    expect(stdout).to.match(/^.*\(prod1, staging1 in /);
  });

  it('give stand-ins to one that is not run', async () => {
    const { diff } = project({ ...both, 'inventories/cloud/aws_ec2.yml': plugin });
    expectStandIns(await diff(), 'inventories/cloud/aws_ec2.yml was not run');
    const { inventories } = JSON.parse((await diff('--json')).stdout) as {
      inventories: { status: string; diff: { hosts_known?: boolean } }[];
    };
    expect(inventories.map((entry) => [entry.status, entry.diff.hosts_known])).to.deep.equal([
      ['changed', false],
      ['changed', undefined],
      ['changed', undefined],
    ]);
    expect(await diff('--without-hosts')).to.include({ exitCode: 1 });
    expect(await diff('-r')).to.include({ exitCode: 1 });
  });

  it('include a default that is missing', async () => {
    const output = await project({ ...both, ...setting('hosts.ini') }).diff();
    expectStandIns(output, 'hosts.ini does not exist');
    expect(output.stdout).to.include('prod1, staging1');
  });

  it('are not searched with --run-sources', async () => {
    const { exitCode, stdout, stderr } = await project(both).diff('--run-sources');
    expect({ exitCode, stdout }).to.deep.equal({ exitCode: 2, stdout: '' });
    expect(stderr).to.include('no inventory given');
  });
});

describe('in a subfolder,', () => {
  const variables = { 'group_vars/all.yml': 'site: here\nsize: 1\n' };
  const hosts = { ...variables, 'hosts.ini': '[web]\nweb1\n' };
  const rows: readonly (readonly [title: string, files: Files, exitCode: number, text: string])[] =
    [
      ['one inventory', { ...hosts, ...setting('hosts.ini') }, 1, '(web1)'],
      ['several', both, 1, 'prod1'],
      ['a plugin', { ...setting('aws_ec2.yml'), 'aws_ec2.yml': plugin }, 1, 'was not run'],
      ['a missing one', setting('hosts.ini'), 2, '../../hosts.ini does not exist'],
      ['none', variables, 1, 'There is no inventory'],
    ];
  for (const [title, files, exitCode, text] of rows)
    it(`the project above is compared if it has ${title}`, async () => {
      const { diff } = project(files);
      for (const flags of ['', '-r', '--markdown', '--json']) {
        const output = await diff(flags, 'roles/app');
        expect(output.exitCode, flags + output.stderr).to.equal(exitCode);
        expect(output.stderr).to.include('the project in `../..`');
        expect(output.stdout, output.stderr).to.include('enrol');
        if (flags === '') expect(output.stdout).to.include(text).and.include(' tasks/main.yml:1');
      }
    });
});

describe('stand-ins take the place of', () => {
  const rows: readonly (readonly [title: string, files: Files, opening: string])[] = [
    ['a plugin that nothing names', { 'inventory/aws_ec2.yml': plugin }, 'was not run'],
    ['a plugin beside the playbooks', { 'aws_ec2.yml': plugin }, 'was not run'],
    ['a missing path of ansible.cfg', setting('hosts.ini'), 'does not exist'],
    ['no inventory', {}, 'There is no inventory'],
  ];
  for (const [title, files, opening] of rows)
    it(title, async () => {
      const { diff } = project(files);
      for (const flags of ['', '--markdown', '-r', '-r --markdown'])
        expectStandIns(await diff(flags), opening);
      for (const flags of ['', '-r']) {
        const { exitCode, stdout } = await diff(`--json --without-hosts ${flags}`);
        expect(exitCode).to.equal(1);
        expect(JSON.parse(stdout)).to.include({ hosts_known: false });
      }
    });

  it('the hosts that a folder of ansible.cfg lacks', async () => {
    const files = { ...setting('inventory'), 'inventory/group_vars/web.yml': 'size: 41\n' };
    const output = await project(files).diff();
    expectStandIns(output, 'There is no inventory');
    expect(output.stdout).to.include('enrol 41');
  });

  const cloud = (size: number): Files => ({
    'aws_ec2.yml': plugin,
    'group_vars/web.yml': `size: ${size}\n`,
  });

  it('a plugin in two folders, each with its own variables and plays', async () => {
    const folder = temporaryFolder('copies');
    writeFiles(folder, {
      ...below('old', { ...plays, ...below('inventory', cloud(1)) }),
      ...below('new', { ...plays, ...below('inventory', cloud(2)), ...task('enrol') }),
    });
    for (const line of ['old/inventory new/inventory', '-r old new']) {
      const output = await runIn(folder, `${line} --tasks`);
      expectStandIns(output, 'not run');
      expect(output.stdout).to.include('from size 1 → 2');
    }
  });

  it('a plugin in REV:PATH', async () => {
    const { root } = project(below('before', cloud(1)), {
      ...below('after', cloud(2)),
      ...task('enrol'),
    });
    const output = await runIn(root, 'HEAD~1:before HEAD:after --tasks');
    expectStandIns(output, 'not run');
    expect(output.stdout).to.include('from size 1 → 2');
  });

  it('nothing if the hosts are in a file beside the playbooks', async () => {
    const { exitCode, stdout, stderr } = await project({
      hosts: '[web]\nweb1 site=a size=1\n',
    }).diff();
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('(web1)');
    expect(stderr).to.include('using `hosts`');
  });
});

describe('an edited file with hosts that no search finds', () => {
  for (const [path, isNamed] of [
    ['prod/hosts.ini', true],
    ['tests/hosts.ini', false],
    ['prod/app.ini', false],
  ] as const)
    it(`is ${isNamed ? '' : 'not '}named in the first line: ${path}`, async () => {
      const files = {
        ...setting('stage/hosts.ini'),
        'stage/hosts.ini': '[web]\nweb1\n',
        [path]: '[web]\nweb2 size=1\n',
      };
      const { diff } = project(files, { [path]: '[web]\nweb2 size=2\n' });
      for (const [flags, warning] of [
        ['', `. ${path} was not compared.`],
        ['-r', `. ${path} was not compared.`],
      ]) {
        const { stdout } = await diff(flags);
        expect(stdout.split('\n')[0]).to.equal(`no differences${isNamed ? warning : ''}`);
        expect(stdout.includes(`compare it with -i ${path}`)).to.equal(isNamed);
      }
    });
});

it('a side that lacks the setting has no inventory, and gets no path of this machine', async () => {
  const { diff, root } = project(
    { ...setting('servers'), servers: planted.hosts },
    { 'ansible.cfg': '' },
  );
  expect((await diff('--markdown')).stdout)
    .to.include('with no inventory in `main`')
    .and.not.include(root);
});

it('a comment that is made in a subfolder has no path of this machine', async () => {
  const { diff, root } = project({ 'hosts.ini': '[web]\nweb1 site=a size=1\n', 'notes/a.md': '' });
  const { stdout } = await diff('-i ../hosts.ini --playbook ../site.yml --markdown', 'notes');
  expect(stdout).to.include('roles/app/tasks/main.yml:1').and.not.include(root);
});
