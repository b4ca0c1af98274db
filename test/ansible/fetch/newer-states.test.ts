/** The findings about a state that is newer than its snapshot, and about a field that is null in every record. */
import { rmSync } from 'node:fs';
import { expect } from 'chai';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { sourceProject } from '../../support/sources.js';
import { temporaryFolder } from '../../support/temporary-folder.js';

const inventory = (from: string, source = 'type: terraform, resource: server') => `
host_sources:
  vms: {${source}, file: state.json, fields: {name: hostname, ip: {type: ip | null, from: "${from}"}}}
hosts: [{each: vms, name: "\${vms.name}", vars: {ansible_host: "\${vms.ip}"}}]
`;
const record = (ip: string) => ({
  name: 'web1',
  ip,
  spare: null,
  nic: { 'all-ips': [ip], 'k8s.io/ip': ip },
  notes: 'x'.repeat(5000),
});
const state = (serial: number, ip: string, more = {}) =>
  JSON.stringify({
    version: 4,
    serial,
    lineage: 'one',
    resources: [
      { mode: 'managed', type: 'server', name: 'web', instances: [{ attributes: record(ip) }] },
    ],
    ...more,
  });
const first = '192.0.2.1';
const moved = '192.0.2.2';

async function refreshed(from = 'ip') {
  const env = { INVENTORY_SCRIPT_CACHE: '1', INVENTORY_SCRIPT_CACHE_DIR: temporaryFolder('cache') };
  const project = sourceProject(
    { 'inventory.yaml': inventory(from), 'state.json': state(3, first) },
    env,
  );
  const { exitCode, stderr } = await project.run('refresh');
  expect(exitCode, stderr).to.equal(0);
  return { ...project, stderr };
}

describe('a state beside its snapshot', () => {
  for (const [title, text, stops] of [
    ['a higher serial and another address', state(4, moved), true],
    [
      'a serial after the resources',
      JSON.stringify({ resources: [], ...JSON.parse(state(4, moved)) }),
      true,
    ],
    ['no resources', state(4, first, { resources: [] }), true],
    ['a higher serial and the same records', state(4, first), false],
    ['a lower serial', state(2, moved), false],
    ['another lineage', state(4, moved, { lineage: 'two' }), true],
    ['another lineage and the same records', state(1, first, { lineage: 'two' }), false],
    ['half of its text', state(4, moved).slice(0, 2000), false],
    ['no file', undefined, false],
  ] as const)
    it(`${stops ? 'stops' : 'stops no'} plays with ${title}`, async () => {
      const { run, write, cwd } = await refreshed();
      const calls = [['--list'], ['--list', '--plugin-format', '2']];
      for (const args of calls) expect((await run(...args)).stdout).to.include(first);
      if (text === undefined) rmSync(`${cwd}/state.json`);
      else write('state.json', text);
      for (const args of [...calls, ...calls, ['--host', 'web1']]) {
        const { exitCode, stdout, stderr } = await run(...args);
        expect(exitCode).to.equal(stops ? 1 : 0);
        expect(stdout.includes(first)).to.equal(!stops);
        expect(stderr)
          .to.match(stops ? /error: .*refresh vms.*\[source\/newer-state\]/ : /^$/)
          .and.not.include(moved);
      }
      expect((await run('validate')).exitCode).to.equal(stops ? 1 : 0);
      expect((await run('show')).stdout).to.include(first);
      expect((await run('doctor')).stdout.includes('`inventory.yaml` has 1 error')).to.equal(stops);
    });

  it('is read only at its head if the serial is equal', async () => {
    const { cwd } = await refreshed();
    const lengths: number[] = [];
    const system = overlay(nodeSystem, {
      cwd,
      readFile(path, maxBytes) {
        const read = nodeSystem.readFile(path, maxBytes);
        if (path.endsWith('/state.json') && 'bytes' in read) lengths.push(read.bytes.length);
        return read;
      },
    });
    expect((await runCommandLine(system, ['--list'])).stdout).to.include(first);
    expect(lengths).to.deep.equal([1024]);
  });
});

describe('a field that is null in every record', () => {
  for (const [from, advice] of [
    ['nic.all-ips[0]', 'write `nic["all-ips"][0]`'],
    ['nic.k8s.io/ip | trim', 'write `nic["k8s.io/ip"] | trim`'],
  ] as const)
    it(`stops plays if ${from} lacks brackets`, async () => {
      const { run } = sourceProject({
        'inventory.yaml': inventory(from, 'type: json'),
        'state.json': JSON.stringify([record(first)]),
      });
      const { exitCode, stderr } = await run('--list');
      expect(stderr).to.include('error: the field `ip`').and.include(advice);
      expect(exitCode).to.equal(1);
    });

  for (const [from, expected] of [
    ['nic.no-such', /warning: .*are arithmetic/],
    ['address', /hint: .*check the keys/],
    ['spare', /^$/],
    ['ip', /^$/],
  ] as const)
    it(`from ${from}`, async () => {
      expect((await refreshed(from)).stderr).to.match(expected);
      const { run } = sourceProject({
        'inventory.yaml': inventory(from, 'type: json'),
        'state.json': JSON.stringify([record(first)]),
      });
      for (const command of ['lint', 'refresh']) {
        const { exitCode, stderr } = await run(command);
        expect(exitCode).to.equal(0);
        expect(stderr).to.match(expected);
      }
    });

  it('fails lint --strict with a snapshot too', async () => {
    const { exitCode, stderr } = await (await refreshed('nic.all-ips[0]')).run('lint', '--strict');
    expect(stderr).to.include('[source/null-field]');
    expect(exitCode).to.equal(1);
  });
});
