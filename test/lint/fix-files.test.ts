/**
 * `lint --fix` writes files completely and keeps their permissions, or writes nothing if there is a
 * problem.
 */
import {
  chmodSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'chai';
import type { System } from '../../src/base/platform/system.js';
import { runCommandLine } from '../support/command-line.js';
import { systemIn } from '../support/golden.js';
import { memorySystem } from '../support/memory-system.js';

const path = '/inventory.yaml';
describe('lint --fix writes', () => {
  const text =
    '#!/usr/bin/env inventory-script\nplugin: inventory-script\nhosts: [{name: gena, tags: [home]}]\ntags:\n  home: {}\n  net: {}\n';

  it('through a link, and keeps permissions, byte-order mark and line endings, without leaving other files', async () => {
    const folder = mkdtempSync(join(tmpdir(), 'lint-fix-'));
    try {
      const file = join(folder, 'fleet.yaml');
      writeFileSync(file, `\ufeff${text.slice(text.indexOf('\n') + 1).replaceAll('\n', '\r\n')}`);
      chmodSync(file, 0o750);
      symlinkSync(file, join(folder, 'inventory.yaml'));
      const system = systemIn(folder);
      const dry = await runCommandLine(system, ['lint', '--fix', '--dry-run']);
      expect(dry).to.deep.equal({
        exitCode: 0,
        stdout:
          'inventory.yaml:5:3: would remove the tag `net`\ninventory.yaml: would remove 1; remaining: no findings\n',
        stderr: '',
      });
      expect(readFileSync(file, 'utf8')).to.include('net');
      const { exitCode, stdout } = await runCommandLine(system, ['lint', '--fix']);
      expect({ exitCode, stdout }).to.deep.equal({
        exitCode: 0,
        stdout:
          'inventory.yaml:5:3: removed the tag `net`\ninventory.yaml: removed 1; remaining: no findings\n',
      });
      expect(readFileSync(file, 'utf8')).to.equal(
        '\ufeffplugin: inventory-script\r\nhosts: [{name: gena, tags: [home]}]\r\ntags:\r\n  home: {}\r\n',
      );
      expect(statSync(file).mode & 0o777).to.equal(0o750);
      expect(readdirSync(folder)).to.deep.equal(['fleet.yaml', 'inventory.yaml']);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  const two = {
    [path]: `include: [tags.yaml]\n${text.slice(text.indexOf('\n') + 1)}`,
    '/tags.yaml': 'tags:\n  isp: {}\n',
  };
  const broken: readonly (readonly [
    string,
    (system: System) => Partial<ReturnType<System['machine']> & Pick<System, 'modeOf'>>,
    string,
  ])[] = [
    [
      'the disk is full',
      (system) => ({
        createDurably: (to, content, mode) =>
          to.includes('tags.yaml')
            ? { failure: 'io-error', detail: 'no space left on device' }
            : system.machine().createDurably(to, content, mode),
      }),
      'no space left on device',
    ],
    [
      'a file cannot be replaced',
      (system) => ({
        rename: (from, to) =>
          to === '/tags.yaml'
            ? { failure: 'forbidden', detail: 'permission denied' }
            : system.machine().rename(from, to),
      }),
      'permission denied',
    ],
    [
      'a file is read-only',
      (system) => ({
        modeOf: (file) => (file === '/tags.yaml' ? 0o444 : system.modeOf(file)),
      }),
      'it is read-only',
    ],
  ];
  for (const [name, fault, reason] of broken) {
    it(`nothing if ${name}`, async () => {
      const system = memorySystem(two);
      const { modeOf = (path: string) => system.modeOf(path), ...faults } = fault(system);
      const machine = { ...system.machine(), ...faults };
      const { exitCode, stdout, stderr } = await runCommandLine(
        { ...system, modeOf, machine: () => machine },
        ['lint', '--fix', '--no-color'],
      );
      expect({ exitCode, stdout }).to.deep.equal({
        exitCode: 1,
        stdout: 'inventory.yaml: nothing removed\n',
      });
      expect(stderr).to.equal(
        `tags.yaml:1:1: error: \`tags.yaml\` cannot be written: ${reason} (fix the cause and run the command again; no file was changed) [lint/not-written]\n`,
      );
      expect(Object.fromEntries(system.files)).to.deep.equal(two);
    });
  }

  it('nothing in a file that unknown inventories may read, unless all consumers are named', async () => {
    const files = {
      '/fleet/inventory.yaml': 'include: [../tags.yaml]\nhosts: [{name: gena, tags: [home]}]\n',
      '/tags.yaml': 'tags:\n  home: {vars: {a: !append [1]}}\n  net: {}\n',
    };
    const alone = memorySystem(files, { cwd: '/fleet' });
    await runCommandLine(alone, ['lint', '--fix']);
    expect(Object.fromEntries(alone.files)).to.deep.equal(files);
    const withConsumers = memorySystem(files, { cwd: '/fleet' });
    await runCommandLine(withConsumers, ['lint', '--fix', '--consumers', '/']);
    expect(withConsumers.files.get('/tags.yaml')).to.equal('tags:\n  home: {vars: {a: [1]}}\n');
  });

  it('nothing if the inventory has errors, or if a neighbouring inventory needs it', async () => {
    const wrong = memorySystem({ [path]: `${text}services: {a: {}}\n` });
    expect((await runCommandLine(wrong, ['lint', '--fix'])).exitCode).to.equal(1);
    expect(wrong.files.get(path)).to.include('net');
    const withNeighbour = memorySystem({
      ...two,
      '/other.yaml':
        'plugin: inventory-script\ninclude: [tags.yaml]\nhosts: [{name: lanst, tags: [isp]}]\n',
    });
    await runCommandLine(withNeighbour, ['lint', '--fix', '-i', path]);
    expect(withNeighbour.files.get('/tags.yaml')).to.equal(two['/tags.yaml']);
    expect(withNeighbour.files.get(path)).to.not.include('net');
  });
});
