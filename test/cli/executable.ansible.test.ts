/**
 * The launcher `bin/inventory-script`: what it does before it loads the program, and how Ansible
 * handles its failures.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { transformSync } from 'esbuild';
import { ansibleVersions, projectRoot, temporaryFolder, tool } from '../support/ansible.js';

const guard = '// not an Ansible INI inventory (this file is a program)';

/**
 * Copies `bin/` and its `package.json`, and writes `program` to `dist/`. Without `program`, the
 * copy is unbuilt.
 */
function checkout(program?: string): string {
  const root = temporaryFolder('checkout');
  cpSync(join(projectRoot, 'bin'), join(root, 'bin'), { recursive: true });
  cpSync(join(projectRoot, 'package.json'), join(root, 'package.json'));
  if (program !== undefined) {
    mkdirSync(join(root, 'dist'));
    writeFileSync(join(root, 'dist/cli.cjs'), program);
  }
  return root;
}

/** A folder for the PATH with the current `node`, which reports its version as `version`. */
function nodeOf(version: string): string {
  const folder = temporaryFolder('path');
  const versions = `Object.assign({}, process.versions, {node: ${JSON.stringify(version)}})`;
  writeFileSync(
    join(folder, 'version.cjs'),
    `Object.defineProperty(process, 'versions', {value: ${versions}});\n`,
  );
  writeFileSync(
    join(folder, 'node'),
    `#!/bin/sh\nexec '${process.execPath}' -r '${folder}/version.cjs' "$@"\n`,
  );
  chmodSync(join(folder, 'node'), 0o755);
  return folder;
}

function start(
  executable: string,
  path: string,
  args: readonly string[] = ['--list'],
): { status: number | null; stdout: string; stderr: string } {
  return spawnSync(executable, args, { encoding: 'utf8', env: { PATH: path } });
}

const thisNode = nodeOf(process.versions.node);

describe('bin/inventory-script', () => {
  it('runs the built program with unchanged arguments', () => {
    const root = checkout('console.log(JSON.stringify(process.argv.slice(2)))');
    const args = ['--list', '', 'a b', '$HOME', '*', "it's", '日本', '-'];
    const run = start(join(root, 'bin/inventory-script'), thisNode, args);
    expect(run).to.include({ status: 0, stdout: `${JSON.stringify(args)}\n`, stderr: '' });
  });

  it('passes the path of the symlink and its own folder to the program', () => {
    const root = checkout('console.log(process.argv[1]); console.log(__dirname)');
    const folder = temporaryFolder('links');
    symlinkSync(join(root, 'bin/inventory-script'), join(folder, 'gena inventory'));
    const run = start(join(folder, 'gena inventory'), thisNode);
    expect(run).to.include({
      status: 0,
      stdout: `${folder}/gena inventory\n${root}/dist\n`,
      stderr: '',
    });
  });

  it('passes on the exit code and both streams of the program', () => {
    const root = checkout(
      'process.stdout.write("out"); process.stderr.write("err"); process.exitCode = 70',
    );
    expect(start(join(root, 'bin/inventory-script'), thisNode)).to.include({
      status: 70,
      stdout: 'out',
      stderr: 'err',
    });
  });

  it('ignores NODE_OPTIONS, whether the options are valid or not', () => {
    const executable = join(
      checkout('console.log(process.execArgv.length, process.env.NODE_OPTIONS)'),
      'bin/inventory-script',
    );
    for (const options of ['--inspect-brk', '--nothing-like-it', '--require /nowhere.cjs', '"'])
      expect(
        spawnSync(executable, ['--list'], {
          encoding: 'utf8',
          timeout: 20_000,
          env: { PATH: `${dirname(process.execPath)}:/usr/bin:/bin`, NODE_OPTIONS: options },
        }),
        options,
      ).to.include({ status: 0, stdout: '0 undefined\n', stderr: '' });
  });

  it('can be run by node itself', () => {
    const root = checkout('console.log(process.argv[2])');
    const run = spawnSync(process.execPath, [join(root, 'bin/inventory-script'), '--list'], {
      encoding: 'utf8',
    });
    expect(run).to.include({ status: 0, stdout: '--list\n', stderr: '' });
  });

  const versions: [version: string, runs: boolean][] = [
    ['0.12.18', false],
    ['18.20.8', false],
    ['20.18.3', false],
    ['20.19.0', true],
    ['20.20.2', true],
    ['21.7.3', false],
    ['22.11.0', false],
    ['22.12.0', true],
    ['23.11.1', false],
    ['24.0.0', true],
    ['100.0.0', true],
  ];
  for (const [version, runs] of versions) {
    it(`${runs ? 'runs with' : 'reports the required version on'} Node ${version}`, () => {
      const run = start(
        join(checkout('console.log("ran")'), 'bin/inventory-script'),
        nodeOf(version),
      );
      if (runs) expect(run).to.include({ status: 0, stdout: 'ran\n', stderr: '' });
      else {
        const stderr = `inventory-script: Node.js ${version} (${process.execPath}) is not supported; install 20.19+, 22.12+ or 24+\n`;
        expect(run).to.include({ status: 1, stdout: '', stderr });
      }
    });
  }

  it('agrees with the engines of package.json', () => {
    const { engines } = JSON.parse(readFileSync(join(projectRoot, 'package.json'), 'utf8')) as {
      engines: { node: string };
    };
    expect(engines.node).to.equal('^20.19 || ^22.12 || >=24');
  });

  it('reports in one line that Node is missing', () => {
    const run = start(
      join(checkout('console.log("ran")'), 'bin/inventory-script'),
      temporaryFolder('empty'),
    );
    const stderr = 'inventory-script: no node on the PATH: install Node.js 20.19+, 22.12+ or 24+\n';
    expect(run).to.include({ status: 1, stdout: '', stderr });
  });

  it('stops `npm ci` on an unsupported Node.js with one line', () => {
    const root = checkout();
    cpSync(join(projectRoot, 'scripts/build/prepare.mjs'), join(root, 'scripts/build/prepare.mjs'));
    const { status, stderr } = spawnSync(
      process.execPath,
      [join(root, 'scripts/build/prepare.mjs')],
      {
        encoding: 'utf8',
        env: { NODE_OPTIONS: `-r ${nodeOf('18.20.8')}/version.cjs` },
      },
    );
    expect(status).to.equal(1);
    expect(stderr).to.match(
      /^inventory-script: Node\.js 18\.20\.8 .* is not supported; install .*\n$/,
    );
  });

  it('reports in one line that it is not built', () => {
    const root = checkout();
    const run = start(join(root, 'bin/inventory-script'), thisNode);
    expect(run).to.include({
      status: 1,
      stdout: '',
      stderr: `inventory-script: the program is not built: run \`npm ci\` in ${root}\n`,
    });
  });

  describe('copied to another place', () => {
    const installed = checkout('console.log("ran")');
    const programs = temporaryFolder('programs');
    symlinkSync(join(installed, 'bin/inventory-script'), join(programs, 'inventory-script'));

    /** Copies the launcher to `path` in a new folder that also contains `files`. */
    function copied(path: string, files: Readonly<Record<string, string>> = {}): string {
      const folder = temporaryFolder('project');
      for (const [name, text] of Object.entries(files)) {
        mkdirSync(dirname(join(folder, name)), { recursive: true });
        writeFileSync(join(folder, name), text);
      }
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      cpSync(join(projectRoot, 'bin/inventory-script'), join(folder, path));
      return join(folder, path);
    }

    const places: [where: string, path: string, files?: Readonly<Record<string, string>>][] = [
      ['beside an inventory', 'inventory', { 'inventory.yaml': 'hosts: []\n' }],
      ['in a `bin` of its own', 'bin/inventory-script'],
      ['in a folder whose name the shell splits', "it's here/inventory script"],
      ['in an ES module project', 'inventory', { 'package.json': '{"type": "module"}' }],
      [
        'in a project with a program of this name',
        'bin/inventory-script',
        { 'package.json': '{"name": "other"}', 'dist/cli.cjs': 'console.log("other")' },
      ],
    ];
    for (const [where, path, files] of places)
      it(`reports that it is a copy, and how to link it: ${where}`, () => {
        const copy = copied(path, files);
        const run = start(copy, `${programs}:${thisNode}`);
        expect(run).to.include({ status: 1, stdout: '' });
        const [, message, command = ''] =
          /^inventory-script: (.*); make it a link instead: (.*)\n$/.exec(run.stderr) ?? [];
        expect(message).to.equal(
          `${copy} is a copy of the program without the files that it needs`,
        );
        expect(spawnSync('/bin/sh', ['-c', command]).status).to.equal(0);
        expect(start(copy, thisNode)).to.include({ status: 0, stdout: 'ran\n', stderr: '' });
      });

    it('reports what to link if the PATH does not contain an installed one, or only a copy', () => {
      const copy = copied('inventory-script');
      for (const path of [thisNode, `${dirname(copy)}:${thisNode}`])
        expect(start(copy, path)).to.include({
          status: 1,
          stdout: '',
          stderr: `inventory-script: ${copy} is a copy of the program without the files that it needs; make it a link to bin/inventory-script in the folder where inventory-script is installed\n`,
        });
    });

    it('reports a copy that is called through a link', () => {
      const copy = copied('bin/inventory-script');
      symlinkSync(copy, `${copy}-link`);
      expect(start(`${copy}-link`, thisNode).stderr).to.include(`${copy} is a copy`);
    });

    it('reports it to Ansible', async () => {
      const copy = copied('inventory', { 'package.json': '{"type": "module"}' });
      for (const ansible of await ansibleVersions()) {
        const run = await ansible.run('ansible-inventory', ['-i', copy, '--graph'], {
          env: { PATH: `${programs}:${thisNode}:/usr/bin:/bin` },
        });
        expect(run.stdout, ansible.label).to.equal('@all:\n  |--@ungrouped:\n');
        // Ansible folds long lines, also inside a path.
        expect(run.stderr.replaceAll(/\s+/g, ''), ansible.label).to.include(
          `${copy} is a copy of the program without the files that it needs; make it a link instead: ln -sf `.replaceAll(
            ' ',
            '',
          ),
        );
      }
    });
  });

  it('is executable, has the guard on its second line, and parses on the oldest Node', () => {
    const text = readFileSync(tool, 'utf8');
    expect(spawnSync('/bin/sh', ['-c', `test -x '${tool}'`]).status).to.equal(0);
    expect(text.split('\n')[1]).to.include(guard);
    expect(transformSync(text, { target: 'es5' }).code).to.equal(
      transformSync(text, { target: 'esnext' }).code,
    );
  });
});

describe('a failing run of bin/inventory-script under Ansible', () => {
  const failures: [
    how: string,
    program: string | undefined,
    path: string,
    expectedMessage: string,
  ][] = [
    ['no Node', '', temporaryFolder('empty'), 'no node on the PATH'],
    ['an outdated Node', '', nodeOf('18.20.8'), 'Node.js 18.20.8'],
    ['no build', undefined, thisNode, 'the program is not built'],
    [
      'an error in the inventory',
      'console.error("inventory.yaml:1:1: error: broken"); process.exitCode = 1',
      thisNode,
      'inventory.yaml:1:1: error: broken',
    ],
  ];
  for (const [title, program, path, expectedMessage] of failures) {
    it(`does not create a phantom host and shows the cause: ${title}`, async () => {
      const versions = await ansibleVersions();
      expect(versions).to.not.be.empty;
      const executable = join(checkout(program), 'bin/inventory-script');
      for (const ansible of versions) {
        const run = await ansible.run('ansible-inventory', ['-i', executable, '--graph'], {
          env: { PATH: path },
        });
        expect(run.stdout, ansible.label).to.equal('@all:\n  |--@ungrouped:\n');
        expect(run.stderr.replaceAll(/\s+/g, ' '), ansible.label).to.include(expectedMessage);
      }
    });
  }

  it('stops Ansible if any_unparsed_is_failed is set', async () => {
    for (const ansible of await ansibleVersions()) {
      const cwd = temporaryFolder('play');
      writeFileSync(join(cwd, 'ansible.cfg'), '[inventory]\nany_unparsed_is_failed = true\n');
      const run = await ansible.run(
        'ansible-inventory',
        ['-i', join(checkout(), 'bin/inventory-script'), '--graph'],
        { cwd },
      );
      expect(run.code, ansible.label).to.not.equal(0);
      expect(run.stderr.replaceAll(/\s+/g, ' '), ansible.label).to.include(
        'the program is not built',
      );
    }
  });
});
