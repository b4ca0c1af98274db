/**
 * Which parts of the built program a run loads. `--list` and `--host` load no argument parser, and
 * completion loads no command.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder } from '../support/ansible.js';

const folder = temporaryFolder('parts');
const program = join(projectRoot, 'dist/cli.cjs');
const inventory = 'tags:\n  show: {order: 1}\nhosts:\n  - name: gena\n    tags: [show]\n';

interface Run {
  readonly status: number | null;
  readonly parts: string;
  readonly stderr: string;
}

/** Runs the program in a folder, and lists the parts that it loaded. */
function run(line: string): Run {
  const args = line.split(' ');
  const script = `
    process.argv.splice(1, 0, ${JSON.stringify(program)});
    process.on('exit', () => {
      const names = Object.keys(require.cache).map((path) => require('node:path').basename(path));
      require('node:fs').writeSync(2, 'parts: ' + names.join(' '));
    });
    require(${JSON.stringify(program)});`;
  const { status, stderr } = spawnSync(process.execPath, ['-e', script, '--', ...args], {
    cwd: folder,
    encoding: 'utf8',
    env: { PATH: process.env.PATH, INVENTORY_SCRIPT_CACHE: '0' },
  });
  const [messages = '', parts = ''] = stderr.split('parts: ');
  return { status, parts, stderr: messages };
}

describe('the parts of the program', () => {
  before(() => {
    for (const name of ['fleet', 'show']) {
      mkdirSync(join(folder, name));
      writeFileSync(join(folder, name, 'inventory.yaml'), inventory);
    }
    writeFileSync(join(folder, 'inventory.yaml'), inventory);
  });

  const rows: [line: string, parts: string][] = [
    ['inventory.yaml --list', 'cli.cjs hot.cjs'],
    ['--list --tag show', 'cli.cjs hot.cjs'],
    ['./show --list', 'cli.cjs hot.cjs'],
    ['fleet --list', 'cli.cjs usage.cjs hot.cjs'],
    ['-i fleet --host gena', 'cli.cjs usage.cjs hot.cjs'],
    ['--help', 'cli.cjs program.cjs'],
    ['completion bash', 'cli.cjs program.cjs'],
    ['__complete bash inventory-script cache ', 'cli.cjs complete.cjs'],
  ];
  for (const [line, parts] of rows) {
    it(`that ${line} loads are ${parts}`, () => {
      const { parts: loaded, stderr } = run(line);
      expect(stderr).to.equal('');
      expect(loaded).to.match(new RegExp(`^${parts.replaceAll('.', '\\.')}`));
      expect(loaded.includes('program.cjs')).to.equal(parts.includes('program.cjs'));
    });
  }

  it('that a command loads contain yargs, but not the slow patterns of string-width', () => {
    const code = run('hosts')
      .parts.split(' ')
      .filter((name) => name.endsWith('.cjs'))
      .map((name) => readFileSync(join(projectRoot, 'dist', name), 'utf8'))
      .join('');
    const marks = ['Not enough non-option', 'RGI_Emoji'];
    expect(marks.filter((mark) => code.includes(mark))).to.deep.equal(['Not enough non-option']);
  });

  it('that a plain --list loads contain js-yaml, but not the Jinja engine, yaml or yargs', () => {
    const names = run('inventory.yaml --list').parts.split(' ');
    // `yaml` is not bundled, so its files would be listed by their own names.
    expect(names.filter((name) => !name.endsWith('.cjs'))).to.deep.equal([]);
    const code = names
      .map((name) => readFileSync(join(projectRoot, 'dist', name), 'utf8'))
      .join('');
    const has = (name: string): boolean => code.includes(name);
    const marks = [
      'YAMLException',
      'function parseTemplate(',

      'Not enough non-option',
    ];
    expect(marks.filter(has)).to.deep.equal(['YAMLException']);
  });

  it('that --list loads contain the engine for patterns only if a type has a pattern', () => {
    const hasEngine = (type: string): boolean => {
      writeFileSync(
        join(folder, 'typed.yaml'),
        `variables: {a: {type: ${type}}}\nhosts: [{name: h, vars: {a: x}}]\n`,
      );
      const { status, parts, stderr } = run('typed.yaml --list');
      expect(status, stderr).to.equal(0);
      return parts
        .split(' ')
        .some((name) => readFileSync(join(projectRoot, 'dist', name), 'utf8').includes('RE2JS'));
    };
    expect(['string', 'string, pattern: x'].map(hasEngine)).to.deep.equal([false, true]);
  });

  it('treat the name of a command as a command, even if a folder has the same name', () => {
    expect(run('show --list')).to.deep.include({
      status: 2,
      stderr:
        'inventory-script: --list is not a flag of show; it is a flag of inventory-script itself (see inventory-script show --help)\n',
    });
  });

  it('suggest a command for an unknown word', () => {
    const { status, stderr } = run('--list valdate');
    expect(status).to.equal(1);
    expect(stderr).to.include('`valdate` does not exist').and.include('the command `validate`');
  });

  const misuses: [line: string, fault: string][] = [
    ['state rollback', 'SERIAL'],
    ['state push', 'FILE'],
    ['apply --set vpc_id', 'NAME=VALUE'],
  ];
  for (const [line, fault] of misuses) {
    it(`report ${line} as incorrect usage, even though the check loads late`, () => {
      const { status, stderr } = run(line);
      expect({ status, stderr }).to.have.property('status', 2);
      expect(stderr).to.include(fault).and.not.include('bug');
    });
  }
});
