/** Hosts from states that real versions of Terraform and OpenTofu have written. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { fixtureFolder } from '../../support/golden.js';
import { sourceProject } from '../../support/sources.js';

describe('a Terraform source', () => {
  const saved = (name: string) =>
    readFileSync(fixtureFolder('sources', `state-${name}.json`), 'utf8');
  const withState = (state: string, options: string) =>
    sourceProject({
      state,
      'inventory.yaml': `host_sources:\n  tf: {type: terraform, file: state, ${options}}\nhosts: [{each: tf, name: "\${tf.name}"}]\n`,
    });
  const instances =
    'resource: terraform_data, fields: {name: {type: hostname, from: input.name}, ip: {type: ip, from: input.ip}, big: {type: integer | null, from: input.big}}';

  for (const name of ['tofu-1.11.5', 'terraform-1.15.5'])
    it(`gives one host for each current instance of ${name}`, async () => {
      const project = withState(saved(name), instances);
      const { exitCode, stderr } = await project.run('refresh');
      expect(exitCode, stderr).to.equal(0);
      expect(await project.hosts()).to.deep.equal([
        'edge-eu',
        'edge-us',
        'db-a',
        'db-b.eu',
        'cache1',
        'bastion',
        'web1',
        'web2',
      ]);
      expect(project.read('.inventory.hosts/tf.json')).to.include('"big": 9007199254740993');
    });

  it('keeps a tainted instance with a warning, and skips the deposed one', async () => {
    const project = withState(saved('tofu-1.11.5'), instances);
    expect((await project.run('refresh')).stderr).to.include('[source/tainted]');
    expect(project.read('.inventory.hosts/tf.json'))
      .to.include('192.0.2.42')
      .and.not.include('192.0.2.41');
  });

  it('does not warn about a tainted instance that `where` excludes', async () => {
    const project = withState(
      saved('tofu-1.11.5'),
      `${instances}, where: "false", expect: {min: 0}`,
    );
    const { exitCode, stderr } = await project.run('refresh');
    expect(exitCode, stderr).to.equal(0);
    expect(stderr).to.not.include('tainted');
  });

  it('reads an output', async () => {
    const project = withState(saved('tofu-1.11.5'), 'output: hosts, fields: {name: hostname}');
    await project.run('refresh');
    expect(await project.hosts()).to.deep.equal(['web1', 'web2']);
  });

  const stateWith = (parts: object) =>
    JSON.stringify({ version: 4, serial: 1, lineage: 'a', ...parts });

  for (const [title, value, addresses] of [
    [
      'a map of addresses',
      { web1: '192.0.2.1', web2: '192.0.2.2', web3: '' },
      { web1: '192.0.2.1', web2: '192.0.2.2', web3: undefined },
    ],
    ['a list of addresses', ['192.0.2.1'], { '192.0.2.1': undefined }],
    ['a list of names', ['web1', 'db1'], { web1: undefined, db1: undefined }],
  ] as const)
    it(`suggests hosts for an output that is ${title}`, async () => {
      const project = withState(stateWith({ outputs: { vms: { value } } }), 'output: vms');
      project.write('inventory.yaml', (await project.run('refresh', '--suggest')).stdout);
      const { exitCode, stderr } = await project.run('refresh');
      expect(exitCode, stderr).to.equal(0);
      expect(await project.hosts()).to.have.members(Object.keys(addresses));
      for (const [name, address] of Object.entries(addresses)) {
        const variables = JSON.parse((await project.run('--host', name)).stdout) as object;
        expect(new Map(Object.entries(variables)).get('ansible_host')).to.equal(address);
      }
    });

  describe('with what `terraform output -json` prints', () => {
    const output = (value: unknown, sensitive: unknown = false) => ({
      sensitive,
      type: 'dynamic',
      value,
    });
    const printed = JSON.stringify({
      version: output('1.2'),
      backend: output('s3'),
      vms: output([{ name: 'web1', rack: 'example-secret' }]),
      password: output('example-secret', true),
      edited: output(['example-secret'], 'true'),
    });

    it('reads the output, whatever the others are called', async () => {
      const project = withState(printed, 'output: vms, fields: {name: hostname}');
      const { exitCode, stderr } = await project.run('refresh');
      expect(exitCode, stderr).to.equal(0);
      expect(await project.hosts()).to.deep.equal(['web1']);
    });

    for (const [text, options, message] of [
      [printed, 'output: password', 'the output `password` is sensitive'],
      [printed, 'output: edited', 'the output `edited` is sensitive'],
      [printed, 'output: vms', '[source/sensitive]'],
      [printed, 'output: vm', 'did you mean `vms`?'],
      [printed, 'resource: server', 'write `output: NAME` instead of `resource`'],
      ['{}', 'output: vms', 'has no output `vms`'],
      ['{"web1": "192.0.2.1"}', 'output: vms', 'without the name of an output'],
    ] as const)
      it(`reports for ${options}: ${message}`, async () => {
        const project = withState(text, `${options}, fields: {name: hostname, rack: string}`);
        const { exitCode, stdout, stderr } = await project.run('refresh');
        expect(exitCode).to.equal(1);
        expect(stdout + stderr)
          .to.include(message)
          .and.not.include('example-secret');
      });
  });

  it('refuses a plain value that is a copy of a secret', async () => {
    const outputs = {
      vms: { value: { web1: 'example-secret' } },
      password: { value: 'example-secret', sensitive: true },
    };
    const fields = 'fields: {name: {type: string, from: record_value}}';
    const { stderr } = await withState(stateWith({ outputs }), `output: vms, ${fields}`).run(
      'refresh',
    );
    expect(stderr).to.include('[source/sensitive]').and.not.include('example-secret');
  });

  it('names the groups and variables of the Ansible provider that a suggestion lacks', async () => {
    const resource = (type: string, attributes: object, sensitive: object[] = []) => ({
      mode: 'managed',
      type,
      name: 'main',
      instances: [{ attributes, sensitive_attributes: sensitive }],
    });
    const variables = { ansible_port: '2222', db_password: 'hunter2' };
    const resources = [
      resource('ansible_host', { name: 'web1', groups: ['web'] }),
      resource('ansible_group', { name: 'live\nhosts: []', children: ['web'], variables }),
      resource('ansible_group', { name: 'db', variables: { ansible_port: '54321' } }, [
        [{ type: 'get_attr', value: 'variables' }],
      ]),
      resource('ansible_group', { inventory_group_name: 'old', vars: { zone: 'a' } }),
      resource('ansible_host_var', { inventory_hostname: 'web1', key: 'zone', value: 'b' }),
    ];
    const project = withState(stateWith({ resources }), 'resource: ansible_host');
    const { exitCode, stdout, stderr } = await project.run('refresh', '--suggest');
    expect(exitCode).to.equal(0);
    expect(stderr).to.include('ansible_port=2222').and.include('[source/not-suggested]');
    expect(stdout.match(/(?<=# {3}).*/g)).to.deep.equal([
      'ansible_group live?hosts: []: children web; variables ansible_port=2222, db_password',
      'ansible_group db: sensitive variables',
      'ansible_group old: variables zone',
      '1 resource of the type ansible_host_var',
    ]);
    expect(stdout + stderr).to.not.match(/hunter2|54321/);
    project.write('inventory.yaml', stdout);
    expect((await project.run('refresh')).stderr).to.equal('');
    expect(await project.hosts()).to.deep.equal(['web1']);
  });

  it('suggests an inventory that works, and passes on nothing else', async () => {
    const project = withState(saved('aws'), 'resource: aws_instance');
    const { stdout } = await project.run('refresh', '--suggest');
    project.write('inventory.yaml', stdout);
    expect((await project.run('refresh')).exitCode).to.equal(0);
    const listed = await project.run('--list');
    expect(JSON.parse(listed.stdout)).to.deep.nested.include({
      'web.hosts': ['web1', 'web2'],
      '_meta.hostvars.web1.ansible_host': '10.69.184.29',
    });
    expect(stdout + listed.stdout + project.read('.inventory.hosts/tf.json')).to.not.match(
      /user.data/,
    );
  });

  for (const from of [
    'input.password',
    'output.password',
    'input',
    'output.password | default(0) | upper',
    'record | to_json',
  ])
    it(`refuses to read the sensitive ${from}`, async () => {
      const project = withState(
        saved('tofu-1.11.5'),
        `resource: terraform_data, fields: {name: {type: any, from: "${from}"}}`,
      );
      const { stdout, stderr } = await project.run('refresh');
      expect(stderr).to.include('[source/sensitive]');
      expect(stdout + stderr).to.not.match(/dummy-password/i);
    });

  const secret = 'example-secret';
  const marking = (mode: string) => ({
    resources: [
      {
        mode,
        type: 'other',
        instances: [
          {
            attributes: { result: secret },
            sensitive_attributes: [[{ type: 'get_attr', value: 'result' }]],
          },
        ],
      },
    ],
  });
  const copies: [
    title: string,
    copy: string,
    marks: { resources?: object[]; secrets?: unknown },
  ][] = [
    ['a resource', secret, marking('managed')],
    ['a data source, inside other text', `app ${secret}`, marking('data')],
    ['an output', secret, { secrets: secret }],
    [
      'an output with names and addresses',
      secret,
      { secrets: [{ name: 'web1', ip: '192.0.2.1', code: secret }] },
    ],
  ];
  for (const [title, copy, { resources = [], secrets = '' }] of copies)
    for (const origin of ['output: servers', 'resource: server'])
      it(`neither suggests nor stores from the ${origin} what is sensitive in ${title}`, async () => {
        const attributes = { name: 'web1', ip: '192.0.2.1', rack: copy };
        const state = JSON.stringify({
          version: 4,
          serial: 1,
          lineage: 'one',
          outputs: {
            servers: { value: [attributes] },
            secrets: { value: secrets, sensitive: true },
          },
          resources: [
            { mode: 'managed', type: 'server', instances: [{ attributes }] },
            ...resources,
          ],
        });
        const project = withState(state, `${origin}, fields: {name: hostname, rack: string}`);
        expect((await project.run('refresh')).stderr).to.include('[source/sensitive]');
        const { stdout } = await project.run('refresh', '--suggest');
        expect(stdout).to.include('from: ip').and.not.include('rack');
        project.write('inventory.yaml', stdout);
        await project.run('refresh');
        expect(await project.hosts()).to.deep.equal(['web1']);
      });

  const faults: [state: string, options: string, message: string][] = [
    ['', instances, 'there is no state'],
    ['{"encrypted_data": "x"}', instances, 'the state is encrypted'],
    ['{"version": 3}', instances, 'only version 4'],
    [
      saved('aws'),
      instances.replace('terraform_data', 'aws_instnace'),
      'did you mean `aws_instance`?',
    ],
    [
      saved('tofu-1.11.5'),
      'output: password, fields: {name: string}',
      'the output `password` is sensitive',
    ],
  ];
  for (const [state, options, message] of faults)
    it(`reports: ${message}`, async () => {
      expect((await withState(state, options).run('refresh')).stderr).to.include(message);
    });

  it('refuses another lineage and a lower serial, unless they are accepted', async () => {
    const state = saved('tofu-1.11.5');
    for (const other of [
      state.replace('"serial":2', '"serial":1'),
      state.replace('893f', '0000'),
    ]) {
      const project = withState(state, instances);
      await project.run('refresh');
      project.write('state', other);
      expect((await project.run('refresh')).stderr).to.include('[source/other-state]');
      expect((await project.run('refresh', '--accept-loss')).exitCode).to.equal(0);
      expect((await project.run('refresh', '--check')).exitCode).to.equal(0);
    }
  });
});
