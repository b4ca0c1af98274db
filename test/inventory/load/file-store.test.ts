/** A run reads and parses each file once, however many phases and inventories need it. */
import { expect } from 'chai';
import { createFileStore } from '../../../src/inventory/load/file-store.js';
import { loadWorkspace } from '../../../src/inventory/load/load.js';
import { sketchOf } from '../../../src/formats/yaml/read/sketch.js';
import { loadApplied } from '../../../src/inventory/pipeline.js';
import { parseDocument } from '../../../src/formats/yaml/read/parse.js';
import { overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

/**
 * `app` uses `net` directly and through `db`, declares its upstreams in an included file, and all
 * three share a file.
 */
const fleet = {
  '/app/inventory.yaml': `include: [parts/*.yaml, ../types.yaml]
vars: {vpc: "\${net.vpc}", db: "\${db.vpc}"}
services: {web: {order: 1, file: web.yaml}}
hosts: [{name: a}]
`,
  '/app/parts/upstreams.yaml': 'upstreams: {net: {source: ../../net}, db: {source: ../../db}}\n',
  '/app/web.yaml': 'binaries: {nginx: {type: deb, package: nginx}}\n',
  '/db/inventory.yaml': `include: [../types.yaml]
upstreams: {net: {source: ../net}}
exports: {vpc: {value: "\${net.vpc}"}}
hosts: []
`,
  '/net/inventory.yaml': 'include: [../types.yaml]\nexports: {vpc: {type: id}}\nhosts: []\n',
  '/types.yaml': 'types: {id: string}\n',
};

describe('the files of a run', () => {
  for (const command of [
    '--list',
    '--host a',
    'validate',
    'show',
    'hosts',
    'graph',
    'explain a db',
    'apply --all',
  ])
    it(`are read once by \`${command}\``, async () => {
      const disk = memorySystem(fleet, { cwd: '/app' });
      await runCommandLine(disk, ['-i', '../net', 'apply', '--set', 'vpc=vpc-1']);
      await runCommandLine(disk, ['apply', '--all']);
      const reads: string[] = [];
      const system = overlay(disk, {
        readFile(path) {
          reads.push(path);
          return disk.readFile(path);
        },
      });
      const { exitCode, stderr } = await runCommandLine(system, command.split(' '));
      expect(exitCode, stderr).to.equal(0);
      expect(reads.filter((path) => path in fleet)).to.have.members(Object.keys(fleet));
    });

  it('are parsed once for all inventories that share a store', async () => {
    const system = memorySystem(fleet);
    const parsed: string[] = [];
    const store = createFileStore(system, (source) => {
      parsed.push(source.path);
      return parseDocument(source);
    });
    for (const name of ['app', 'db', 'net'])
      await loadApplied(system, `/${name}/inventory.yaml`, system, { store });
    expect(parsed).to.have.members(Object.keys(fleet));
  });

  it('are reported as missing in each inventory that names them', () => {
    const text = 'include: [missing.yaml]\nhosts: []\n';
    const system = memorySystem({ '/a.yaml': text, '/b.yaml': text });
    const store = createFileStore(system);
    for (const path of ['/a.yaml', '/b.yaml']) {
      const { diagnostics } = loadWorkspace(system, path, { store });
      expect(diagnostics.map(({ code, span }) => [code, span.source.path])).to.deep.equal([
        ['load/not-found', path],
      ]);
    }
  });

  it('include those that only a broken file leads to', () => {
    const system = memorySystem({
      '/inventory.yaml': 'include: [part.yaml]\nhosts: [\n',
      '/part.yaml': 'include: [inventory.yaml]\nservices: {web: {order: 1, file: web.yaml}}\n',
      '/web.yaml': 'binaries: {\n',
    });
    const members = loadWorkspace(system, '/inventory.yaml').value.members(sketchOf);
    expect(
      members.map(({ source, kind, isBroken }) => [source.name, kind, isBroken]),
    ).to.deep.equal([
      ['inventory.yaml', 'inventory', true],
      ['part.yaml', 'included_file', false],
      ['web.yaml', 'service_file', true],
    ]);
  });
});
