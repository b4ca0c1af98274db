/** A fetch tells a renamed host from one that has gone, and notices that another account or script is chosen. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { createFleet, listedHosts } from '../../support/inventory/live-fleet.js';
import { writeFiles } from '../../support/repository.js';

/** Each machine is `name address`. */
function fleetWith(disabled: string, options = 'max_age: 0s') {
  const source = { machines: [] as readonly string[], fetches: 0 };
  const run = () => {
    source.fetches++;
    const records = source.machines
      .map((line) => line.split(' '))
      .map(([name, ip]) => ({ name, ip }));
    return Promise.resolve({ exitCode: 0, stdout: JSON.stringify(records), stderr: '' });
  };
  const fleet = createFleet(
    `host_sources:
  cloud: {type: json, command: [python3, list.py, machines.json], ${options}, fields: {name: hostname, ip: ip}}
hosts:
  - {each: cloud, name: "\${cloud.name}", transport: {host: "\${cloud.ip}"}}
  - {name: ${disabled}, amends: cloud, disabled: true}
`,
    { run },
  );
  const list = async (...machines: readonly string[]): Promise<string[]> => {
    source.machines = machines;
    return listedHosts(await fleet.run('--list'));
  };
  return { ...fleet, source, list };
}

const other = 'web1 192.0.2.9';

describe('a disabled host of a live source', () => {
  it('takes no other host with it when it leaves', async () => {
    const { list } = fleetWith('www.dentist.example');
    const others = ['www.bakery.example 192.0.2.1', other];
    await list(...others, 'www.dentist.example 192.0.2.3');
    expect(await list(...others)).to.have.members(['www.bakery.example', 'web1']);
  });

  for (const [title, old, renamed] of [
    ['at its address', 'db1', 'pg-main 192.0.2.1'],
    ['in another domain', 'db1.old.example', 'db1.new.example 192.0.2.2'],
  ] as const)
    it(`stays out under a new name ${title}, in every later run`, async () => {
      const { list } = fleetWith(old);
      await list(`${old} 192.0.2.1`, other);
      expect(await list(renamed, other)).to.deep.equal(['web1']);
      expect(await list(renamed, other)).to.deep.equal(['web1']);
      const third = renamed.replace(/^\S+/, 'third');
      expect(await list(third, other)).to.deep.equal(['web1']);
      expect(await list(third, other, `${old} 192.0.2.7`)).to.have.members(['third', 'web1']);
    });

  it('is none of several new hosts with its name', async () => {
    const { list } = fleetWith('www.a.example');
    await list('www.a.example 192.0.2.1', other);
    expect(await list('www.b.example 192.0.2.2', 'www.c.example 192.0.2.3')).to.have.length(2);
  });
});

describe('a disabled host with a new name in a committed snapshot', () => {
  it('is refused by `refresh`, and stops plays if the loss is accepted', async () => {
    const fleet = fleetWith('db1', 'timeout: 5s');
    fleet.source.machines = ['db1 192.0.2.1', other];
    expect(await fleet.run('refresh')).to.include({ exitCode: 0 });
    fleet.source.machines = ['pg-main 192.0.2.1', other];
    expect((await fleet.run('refresh')).stderr).to.match(/as `pg-main`.*\[source\/loss\]/);
    await fleet.run('refresh --accept-loss');
    const snapshot = readFileSync(join(fleet.folder, '.inventory.hosts/cloud.json'), 'utf8');
    expect(JSON.parse(snapshot)).to.have.deep.property('renames', { db1: 'pg-main' });
    expect((await fleet.run('--list')).stderr).to.match(
      /error: .*`pg-main`.*\[source\/host-gone\]/,
    );
  });
});

describe('a young snapshot of a live source', () => {
  for (const [file, variables, fetches] of [
    ['.config/gcloud/configurations/config_default', {}, 2],
    ['gcloud/configurations/config_work', { CLOUDSDK_CONFIG: 'gcloud' }, 2],
    ['second', { KUBECONFIG: 'first:second' }, 2],
    ['aws', { AWS_CONFIG_FILE: 'aws' }, 2],
    ['list.py', {}, 2],
    ['machines.json', {}, 1],
  ] as const)
    it(`is ${fetches === 1 ? 'kept' : 'fetched again'} after an edit of ${file}`, async () => {
      const { env, folder, list, source } = fleetWith('db1', 'max_age: 1h');
      Object.assign(env, variables, { HOME: folder });
      for (const text of ['production', 'staging']) {
        writeFiles(folder, { [file]: text });
        for (const _ of [1, 2]) await list('db1 192.0.2.1', other);
      }
      expect(source.fetches).to.equal(fetches);
    });
});

describe('a Terraform source after `terraform destroy`', () => {
  const state = { version: 4, serial: 9, lineage: 'a', outputs: {}, resources: [] };
  for (const choice of ['resource: aws_instance', 'output: machines'])
    it(`names the setting that accepts it, with ${choice}`, async () => {
      const refresh = (guard: string) => {
        const fleet = createFleet(`host_sources:
  tf: {type: terraform, file: state.json, ${choice}, ${guard}fields: {name: hostname}}
hosts: [{each: tf, name: "\${tf.name}"}]
`);
        writeFiles(fleet.folder, { 'state.json': JSON.stringify(state) });
        return fleet.run('refresh');
      };
      expect((await refresh('')).stderr).to.include('`expect: {min: 0}`');
      expect(await refresh('expect: {min: 0}, ')).to.include({ exitCode: 0 });
    });
});

describe('a key in `from` that needs brackets', () => {
  for (const age of ['', 'max_age: 5m, '])
    it(`stops plays ${age === '' ? 'after a refresh' : 'of a live source'}`, async () => {
      const stdout = '[{"name": "db1", "tags": {"app-role": "db"}}]';
      const fleet = createFleet(
        `host_sources:
  cloud: {type: json, command: [list], ${age}fields: {name: hostname, role: {type: string | null, from: tags.app-role}}}
hosts: [{each: cloud, name: "\${cloud.name}"}]
`,
        { run: () => Promise.resolve({ exitCode: 0, stdout, stderr: '' }) },
      );
      await fleet.run('refresh');
      const { exitCode, stderr } = await fleet.run('--list');
      expect(exitCode).to.equal(1);
      expect(stderr).to.match(/error: .*app-role.*\[source\/null-field\]/);
    });
});
