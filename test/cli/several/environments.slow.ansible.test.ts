/** `lint` and `validate` for several environments that Ansible reads. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';

const [server] = await importServers();

function open(files: Files) {
  const { root, write } = testRepository();
  write(files);
  const system = server.systemIn(root);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  return (line: string) => runCommandLine({ ...system, env }, line.split(' '));
}

const codesIn = (stderr: string): readonly string[] =>
  Array.from(stderr.matchAll(/ (error|warning|hint): .*\[([\w/-]+)\]$/gm), (match) =>
    match.slice(1).join(' '),
  );

describe('several environments', function () {
  const environments = {
    'inventories/prod/hosts': '[web]\nprod1\n[db]\nprod2\n',
    'inventories/prod/group_vars/all.yml': 'domain: prod\n',
    'inventories/test/hosts': '[web]\ntest1\n',
    'inventories/test/group_vars/all.yml': 'domain: test\n',
  };
  const broken = { 'inventories/test/hosts': '[web]\ntest1 port\n' };
  const typed = { 'new/inventory.yaml': 'hosts: [{name: new1}]\n' };
  const naming = (sources: string) => ({ 'ansible.cfg': `[defaults]\ninventory = ${sources}\n` });

  it('are merged after -i, but not as operands in different folders', async () => {
    const run = open(environments);
    const [prod, test] = ['inventories/prod/hosts', 'inventories/test/hosts'];
    expect((await run(`lint ${prod} ${test}`)).stdout).to.equal(
      `${prod}: no findings\n${test}: no findings\n2 inventories: 2 passed (0 errors, 0 warnings)\n`,
    );
    expect((await run(`lint -i ${prod} -i ${test}`)).stdout).to.equal(
      `${prod}, ${test}: 1 warning\n`,
    );
  });

  it('share a finding, and the files that only one of them needs', async () => {
    const { stdout, stderr } = await open({
      ...environments,
      'new/inventory.yaml':
        'host_sources: {list: {type: csv, file: hosts.csv, fields: {name: string}}}\nhosts: [{each: list, name: "${list.name}"}]\n',
      'new/hosts.csv': 'name\nlisted1\n',
      'site.yml': '- hosts: web\n',
      'group_vars/all.yml': 'limits: {low: 1, high: 2}\nport: 1\nport: 2\n',
      'group_vars/web.yml': 'limits: {low: 0}\n',
      'group_vars/db.yml': 'pool: 5\n',
      'host_vars/listed1.yml': 'rack: 1\n',
      'host_vars/nobody.yml': 'rack: 2\n',
    })('lint -r');
    expect(codesIn(stderr), stderr).to.have.members([
      'warning lint/duplicate-key',
      'hint import/replaced-map',
      'warning import/unused-vars-file',
    ]);
    expect(stderr).to.include('on `prod1`; likewise in `inventories/test/hosts`');
    expect(stderr).to.include('`host_vars/nobody.yml` is unused');
    expect(stdout).to.include('inventories/test/hosts: 2 warnings, 1 hint\n');
  });

  it('are each read with their own ansible.cfg', async () => {
    const project = (folder: string, setting: string): Files => ({
      [`${folder}/ansible.cfg`]: `[defaults]\ninventory = inv/hosts\n${setting}`,
      [`${folder}/inv/hosts`]: '[web]\nweb1\n',
      [`${folder}/group_vars/all.yml`]: 'limits: {low: 1, high: 2}\n',
      [`${folder}/group_vars/web.yml`]: 'limits: {low: 0}\n',
    });
    const run = open({ ...project('a', ''), ...project('b', 'hash_behaviour = merge\n') });
    expect((await run('lint -r')).stdout).to.include(
      'a/inv/hosts: 1 hint\nb/inv/hosts: no findings\n',
    );
  });

  it('may leave the first host of a group to chance', async () => {
    const hosts =
      '[choir:children]\nhigh\nlow\n[high:children]\naltos\n[low:children]\nbasses\n[altos]\nalto1\n[basses]\nbass1\n';
    const run = open({ hosts });
    expect((await run('hosts -i hosts choir[0]')).stderr).to.include('[ansible/unfixed-order]');
    expect((await run('hosts -i hosts high[0]')).stderr).to.equal('');
  });

  it('are validated by the hook if a change affects them', async () => {
    const run = open({ ...environments, ...broken });
    expect(await run('validate --changed inventories/prod/hosts')).to.include({
      exitCode: 0,
      stdout: `inventories/prod/hosts: 2 hosts, 2 groups: valid (0 errors, 0 warnings)
inventories/test/hosts: not affected
2 inventories: 1 passed, 1 not affected (0 errors, 0 warnings)
`,
    });
    expect((await run('validate --changed inventories/test/hosts')).exitCode).to.equal(1);
  });

  it('include the sources that ansible.cfg names beside a typed inventory', async () => {
    const run = open({
      ...naming('inventory.yaml,old.ini,aws.yml'),
      'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: new1}]\n',
      'old.ini': '# inventory-script: ignore import/ansible-warning\n[old-db]\nold1 port=1\n',
      'aws.yml': 'plugin: amazon.aws.aws_ec2\n',
      'host_vars/old1.yml': 'port: 2\n',
    });
    for (const line of ['lint', 'lint --changed old.ini']) {
      const { exitCode, stdout, stderr } = await run(line);
      expect(codesIn(stderr), stderr).to.have.members([
        'warning import/needs-running',
        'warning import/unused-value',
      ]);
      expect([exitCode, stdout.split(':')[0]]).to.deep.equal([0, 'inventory.yaml, old.ini']);
    }
    expect(await run('validate -r')).to.include({ exitCode: 0, stderr: '' });
  });

  const missing = naming('inventories/test/hosts,generated.ini');
  const lowered = {
    'ansible.cfg': `${missing['ansible.cfg']}[inventory_script_lint]\nimport/ansible-failed = warning\n`,
  };
  const rows: readonly (readonly [string, Files, string, number])[] = [
    [
      'a broken one that nothing names, beside a typed one',
      { ...broken, ...typed },
      '--no-color',
      1,
    ],
    [
      'a broken one that ansible.cfg names, beside a typed one',
      { ...broken, ...typed, ...naming('inventories/test/hosts') },
      '--no-color',
      1,
    ],
    ['a missing source', missing, '--no-color', 1],
    ['a missing source whose level is lowered', lowered, '--no-color', 0],
    ['a missing source beside a typed one', { ...missing, ...typed }, '--no-color', 0],
  ];
  for (const command of ['validate', 'lint'])
    it(`${command} skips a plugin that nothing names, beside a typed one`, async () => {
      const run = open({
        ...typed,
        'inventories/cloud/aws_ec2.yml': 'plugin: amazon.aws.aws_ec2\n',
      });
      const { exitCode, stdout } = await run(`${command} -r --strict`);
      expect(exitCode).to.equal(0);
      expect(stdout).to.match(/^inventories\/cloud\S*: skipped: /m);
    });
  for (const command of ['validate', 'lint'])
    for (const [title, files, flag, expected] of rows)
      it(`${command} exits with ${expected} for ${title}`, async () => {
        const run = open({ 'inventories/test/hosts': '[web]\ntest1\n', ...files });
        const { exitCode, stderr } = await run(`${command} -r ${flag}`);
        expect(exitCode, stderr).to.equal(expected);
        expect(codesIn(stderr)).to.deep.equal([
          `${expected === 0 ? 'warning' : 'error'} import/ansible-failed`,
        ]);
      });
});
