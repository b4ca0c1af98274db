/** Rows that would give a task to a wrong machine, or a wrong value to a task. */
import { expect } from 'chai';
import { sourceProject } from '../../support/sources.js';
import { temporaryFolder } from '../../support/temporary-folder.js';

function projectOf(table: string, options: string, input = 'file: hosts.csv') {
  const inventory = `host_sources:
  s: {type: csv, ${input}, ${options}}
hosts: [{each: s, name: "\${s.name}"${options.includes('size') ? ', vars: {size: "${s.size}"}' : ''}}]
`;
  const env = {
    PATH: process.env.PATH,
    INVENTORY_SCRIPT_CACHE_DIR: `${temporaryFolder('cache')}/own`,
  };
  return sourceProject({ 'inventory.yaml': inventory, 'hosts.csv': table }, env);
}

const command = 'command: [cat, hosts.csv]';
const doubts = [
  [
    'comparison',
    'name,status\nweb1,up\nweb2,Retired\n',
    `where: "status != 'retired'", fields: {name: hostname}`,
  ],
  [
    'split-at-spaces',
    'name,env\nweb1,Production\nweb2,Non Production\n',
    'fields: {name: hostname, env: list<string>}',
  ],
  [
    'merge-conflict',
    'name,status\n<<<<<<< HEAD\nweb1,up\n=======\nweb2,up\n>>>>>>> main\n',
    `where: "status == 'up'", fields: {name: hostname}`,
  ],
] as const;

describe('a doubtful row', () => {
  for (const [code, table, options] of doubts)
    for (const input of ['file: hosts.csv', command])
      it(`with ${code} stops plays until it is accepted, for ${input}`, async () => {
        const { run, read, write, hosts } = projectOf(table, options, input);
        expect((await run('refresh')).exitCode).to.equal(0);
        for (const args of [['--list'], ['--host', 'web1'], ['validate']]) {
          const { exitCode, stderr } = await run(...args);
          expect(exitCode).to.equal(1);
          expect(stderr).to.include(`[source/${code}]`);
        }
        expect(await hosts()).to.deep.equal(['web1', 'web2']);
        write(
          'inventory.yaml',
          read('inventory.yaml').replace('}}\n', `}} # inventory-script: ignore source/${code}\n`),
        );
        expect(await run('--list')).to.include({ exitCode: 0, stderr: '' });
      });

  for (const [code, table, options] of doubts.slice(0, 2))
    it(`with ${code} is left out of a live source`, async () => {
      const { run } = projectOf(table, options, `${command}, max_age: 1h`);
      for (const turn of ['fetched', 'stored']) {
        const { stdout, stderr } = await run('--list');
        expect(stdout, turn).to.include('web1').and.not.include('web2');
        expect(stderr.match(/warning: /g), `${turn}: ${stderr}`).to.have.length(1);
      }
    });

  for (const [cell, exitCode] of [
    ['80 192.0.2.1', 0],
    ['2001:db8::1 2001:db8::2', 0],
    ['ns1.example.org ns2.example.org', 0],
    ['web; 80 443', 0],
    ['Ubuntu 22.04', 1],
    ['web; St. Louis', 1],
  ] as const)
    it(`is ${exitCode === 0 ? 'not ' : ''}one with the list ${cell}`, async () => {
      const fields = 'fields: {name: hostname, to: list<string>}';
      const { run } = projectOf(`name,to\nweb1,${cell}\n`, fields);
      expect(await run('--list')).to.include({ exitCode });
      expect((await run('validate')).stderr).to.include('[source/split-at-spaces]');
    });

  it('leaves the snapshot once it is corrected, even if the records stay the same', async () => {
    const [[, table, options]] = doubts;
    const { run, write } = projectOf(table, options, command);
    await run('refresh');
    write('hosts.csv', table.replace('Retired', 'up'));
    await run('refresh');
    expect(await run('--list')).to.include({ exitCode: 0, stderr: '' });
  });
});

describe('a comparison', () => {
  const table = `name;site;status;note;ram;disk
web1;oslo;up;latest;1.024;1.024
web2;Rome;Retired;in\u00a0repair;512;1,5
web3;NO;up;spare;256;600
`;
  const where = (condition: string) =>
    projectOf(table, `where: "${condition}", fields: {name: hostname}`);

  for (const [condition, cause] of [
    ["(status | default('')) != 'retired'", 'letter case'],
    ["status | trim not in ['retired']", 'letter case'],
    ["(status or '') != 'retired'", 'letter case'],
    ["not status.startswith('ret')", 'letter case'],
    ["not status.endswith(('gone', 'retired'))", 'letter case'],
    ["status is not match('gone|retired')", 'letter case'],
    ["name == 'web1' or site == 'rome' and status == 'retired'", 'letter case'],
    ["note != 'in repair'", 'between its words'],
    ['ram | int > 300', 'may separate thousands'],
    ['disk | default(0) | float > 1', 'because of its comma'],
  ] as const)
    it(`stops plays: ${condition}`, async () => {
      const { exitCode, stderr } = await where(condition).run('--list');
      expect(exitCode).to.equal(1);
      expect(stderr).to.include(cause).and.include('[source/comparison]');
    });

  for (const [condition, ...expected] of [
    ["site == 'oslo' and status != 'retired'", 'web1'],
    ["'Test' not in note", 'web1', 'web2', 'web3'],
    ["'retired' not in status and 'Retired' not in status", 'web1', 'web3'],
    ["status is not match('retired', ignorecase=true)", 'web1', 'web3'],
    ["(site or '') == 'NO'", 'web3'],
    ["(site | default('')) != ''", 'web1', 'web2', 'web3'],
    ["(note | default('') | split | join(' ') | lower) != 'in repair'", 'web1', 'web3'],
    ["(disk | replace('.', '') | replace(',', '.')) | float > 700", 'web1'],
  ] as const)
    it(`lets plays run: ${condition}`, async () => {
      const { run, hosts } = where(condition);
      expect(await run('--list')).to.include({ exitCode: 0, stderr: '' });
      expect(await hosts()).to.deep.equal(expected);
    });

  it('in a field counts only for the selected records', async () => {
    const fields = `fields: {name: hostname, old: {type: boolean, from: "status == 'retired'"}}`;
    const list = (site: string) =>
      projectOf(table, `where: "site == '${site}'", ${fields}`).run('--list');
    expect(await list('oslo')).to.include({ exitCode: 0, stderr: '' });
    expect((await list('Rome')).stderr).to.include('[source/comparison]');
  });
});

describe('a repeated header', () => {
  const fields = 'fields: {name: hostname}';
  for (const header of ['name,rack', 'Name, Rack', '\ufeff"name","rack"', 'name,rack,notes'])
    it(`is no host: ${header}`, async () => {
      const { hosts } = projectOf(`name,rack\nweb1,a\n${header}\nweb2,name\n`, fields);
      expect(await hosts()).to.deep.equal(['web1', 'web2']);
    });

  it('is not assumed for a machine with the name of its column', async () => {
    const { run } = projectOf('name,rack\nweb1,a\nname,b\n', fields);
    expect((await run('--list')).stderr).to.include('line 3 may be a second header or a record');
  });

  it('is refused if its columns are in another order', async () => {
    const { run } = projectOf('name,rack\nweb1,a\nrack,name\nb,web2\n', fields);
    expect((await run('--list')).stderr).to.include('line 3 is a second header');
  });
});

describe('a point before three digits', () => {
  for (const [table, type, size] of [
    ['name;size\na;1.024\nb;120,5\n', 'number', undefined],
    ['name,size\na,1.024\nb,"120,5"\n', 'number', undefined],
    ['name;size\na;1.024\nb;512\n', 'number', undefined],
    ['name;size\na;1.024|2,5\n', '{type: list<number>, separator: "|"}', undefined],
    ['name;size\na;1.024\nb;1.5\n', 'number', 1.024],
    ['name;size\na;1.0240\nb;1,5\n', 'number', 1.024],
    ['name;size\na;0.125\nb;1,5\n', 'number', 0.125],
    ['name,size\na,1.024\nb,512\n', 'number', 1.024],
    ['name;size\na;1.024\nb;1,5\n', 'string', '1.024'],
  ] as const)
    it(`gives ${size ?? 'an error'} as ${type} in ${JSON.stringify(table)}`, async () => {
      const { run } = projectOf(table, `fields: {name: hostname, size: ${type}}`);
      const { stdout, stderr } = await run('--host', 'a');
      if (size === undefined) expect(stderr).to.include('`1.024` may separate thousands');
      else expect(JSON.parse(stdout)).to.include({ size });
    });
});
