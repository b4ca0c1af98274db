/** A group may lack hosts because the inventory is only a sample, or because a play fills it. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import { reviewWith, setting } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { project, runIn } = reviewWith(server);

describe('an edit of group_vars that no host gets', () => {
  const sample = '[web]\n# web1\n';
  const variables = 'site: here\nsize: 1\nspare: 1\n';

  function review(hosts: string, group: string, name: string, flags = '') {
    const path = `group_vars/${group}.yml`;
    return project(
      { ...setting('hosts.ini'), 'hosts.ini': hosts, [path]: variables },
      { [path]: variables.replace(`${name}: 1`, `${name}: 2`) },
    ).diff(flags);
  }

  for (const group of ['all', 'web'])
    for (const flags of ['', '-r'])
      it(`is compared for an imagined host if the inventory has none: ${group} ${flags}`, async () => {
        const { exitCode, stdout } = await review(sample, group, 'size', flags);
        expect(exitCode).to.equal(1);
        expect(stdout)
          .to.include('a host of web (there is none yet)')
          .and.include('register 1 → register 2');
      });

  it('is idle if the inventory has hosts in other groups', async () => {
    const { exitCode, stdout } = await review(
      `${sample}[db]
db1
`,
      'web',
      'size',
    );
    expect(exitCode).to.equal(0);
    expect(stdout).to.include('size  no host gets to the tasks that read it');
  });

  it('is a doubt if no task reads the variable', async () => {
    expect((await review(sample, 'web', 'spare')).stdout).to.include('no task that runs reads it');
  });
});

describe('an edit of the variables that the inventory file gives a group', () => {
  const ini = '[db]\ndb1\n[web]\n[web:vars]\nsite=here\nsize=1\n';
  const yaml = 'db: {hosts: {db1: }}\nweb: {vars: {site: here, size: 1}}\n';
  const overridden = `${ini}[web]\nweb1 size=9\n`;
  const [changed, same] = ['register 1 → register 2', 'no differences'];
  const doubt = 'the variables of web change, and add_host may create a host that gets them';

  function edit(text: string, task: string) {
    const name = text === yaml ? 'hosts.yml' : 'hosts.ini';
    const playbook = `- {hosts: db, tasks: [{${task}}]}\n- {hosts: web, roles: [app]}\n`;
    return project(
      { ...setting(name), [name]: text, 'site.yml': playbook },
      { [name]: text.replace(/(?<=size\W+)1/, '2') },
    );
  }

  for (const [title, text, task, expected] of [
    ['group_by fills it', ini, 'group_by: key=web', changed],
    ['group_by fills it, in YAML', yaml, 'group_by: key=web', changed],
    [
      'group_by fills its child',
      `${ini}[shop]\n[web:children]\nshop\n`,
      'group_by: key=shop',
      changed,
    ],
    ['its only member has a value of its own', overridden, 'group_by: key=web', changed],
    ['add_host fills it', ini, 'add_host: name=new1 groups=web', doubt],
    ['a play fills another group', ini, 'add_host: name=new1 groups=other', same],
    ['no play fills it', ini, 'command: date', same],
  ] as const)
    it(`${expected === same ? 'is idle' : 'shows'} if ${title}`, async () => {
      const { exitCode, stdout } = await edit(text, task).diff();
      expect(exitCode).to.equal(expected === same ? 0 : 1);
      expect(stdout).to.include(expected);
    });

  it('shows in a source beside a typed inventory', async () => {
    const { diff } = project(
      {
        ...setting('inventory.yaml,hosts.ini'),
        'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: app1}]\n',
        'hosts.ini': ini,
        'site.yml': '- {hosts: db, tasks: [group_by: key=web]}\n- {hosts: web, roles: [app]}\n',
      },
      { 'hosts.ini': ini.replace('size=1', 'size=2') },
    );
    expect((await diff()).stdout).to.include(changed);
  });

  it('shows without --tasks', async () => {
    const { stdout } = await runIn(edit(ini, 'group_by: key=web').root, 'main~1 main');
    expect(stdout).to.include(changed);
  });
});

for (const file of ['group_vars/all.yml', 'group_vars/web.yml', 'host_vars/new1.yml'])
  it(`an edit of ${file} is not said to spare the tasks of a host that add_host creates`, async () => {
    const { diff } = project(
      {
        ...setting('hosts.ini'),
        'hosts.ini': '[db]\ndb1\n[web]\n',
        'site.yml':
          '- {hosts: db, tasks: [add_host: name=new1 groups=web]}\n- {hosts: web, roles: [app]}\n',
        [file]: 'size: 1\n',
      },
      { [file]: 'size: 2\n' },
    );
    expect((await diff()).stdout).to.match(
      /^1 variable changes.*, and no task is known to change|add_host may create a host/,
    );
  });
