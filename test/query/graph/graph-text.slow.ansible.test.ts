/** `graph` matches `ansible-inventory --graph` byte for byte, with `--vars` too, except that secrets are redacted and a tag has one name. */
import { expect } from 'chai';
import fc from 'fast-check';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { emitList } from '../../../src/ansible/output/list.js';
import { resolveApplied } from '../../../src/inventory/pipeline.js';
import { ansibleVersions, projectRoot, temporaryFolder } from '../../support/ansible.js';
import { startAnsible } from '../../support/ansible-server.js';
import { draft, draftText, type Draft } from '../../support/arbitrary-inventories.js';
import { runCommandLine } from '../../support/command-line.js';
import { expectGolden, fixtureFolder, systemIn } from '../../support/golden.js';
import { memorySystem } from '../../support/memory-system.js';

const versions = await ansibleVersions();
const servers = await Promise.all(versions.map(startAnsible));
after(() => {
  for (const server of servers) server.stop();
});

const examples = readdirSync(join(projectRoot, 'examples'), { recursive: true, encoding: 'utf8' })
  .filter((name) => /(?:^|\/)(?:inventory|richt)\.yaml$/.test(name))
  .sort();
const fixtures = readdirSync(fixtureFolder('ansible')).filter((name) => name !== 'secrets');
const inventories: readonly string[] = [
  ...examples.map((name) => join(projectRoot, 'examples', name)),
  ...fixtures.map((name) => join(fixtureFolder('ansible', name), 'inventory.yaml')),
  join(fixtureFolder('graph', 'odd'), 'inventory.yaml'),
];

/**
 * Writes a script that prints the inventory's output, which is much faster than running the
 * inventory.
 */
async function printed(inventory: string): Promise<string> {
  const folder = temporaryFolder('printed');
  const { resolved } = await resolveApplied(systemIn('/'), inventory);
  const { ansible } = resolved.inventory;
  const groupNames = ansible.groupNames === 'both' ? 'safe' : ansible.groupNames;
  const withOneName = { ...resolved.inventory, ansible: { ...ansible, groupNames } };
  const chunks = emitList({ ...resolved, inventory: withOneName }, true);
  writeFileSync(join(folder, 'list.json'), [...chunks].join(''));
  const program = join(folder, 'inventory');
  writeFileSync(program, `#!/bin/sh\nexec cat '${folder}/list.json'\n`, { mode: 0o755 });
  return program;
}

async function graphOf(inventory: string, ...args: readonly string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await runCommandLine(systemIn('/'), [
    'graph',
    '-i',
    inventory,
    ...args,
    '--no-color',
  ]);
  expect({ exitCode, errors: stderr.includes('error:') }).to.deep.equal({
    exitCode: 0,
    errors: false,
  });
  return stdout;
}

for (const [index, server] of servers.entries()) {
  describe(`graph and ${versions[index]?.label ?? ''}`, () => {
    const ansibleGraph = async (inventory: string, ...args: readonly string[]): Promise<string> => {
      const run = await server
        .systemIn('/')
        .run('ansible-inventory', ['-i', await printed(inventory), '--graph', ...args]);
      return 'failure' in run ? run.detail : run.stdout + run.stderr;
    };
    for (const inventory of inventories) {
      it(`draw the same: ${inventory.replace(`${projectRoot}/`, '')}`, async () => {
        // With --vars, Ansible decrypts the password that these inventories use, but we redact it.
        const flags = inventory.includes('/examples/company/web/') ? [] : ['--vars'];
        const sensitiveTemplate =
          /(?<='sensitive': True, 'template': \{'inline': )(['"]).*?\1(?=\})/g;
        expect(await graphOf(inventory, ...flags)).to.equal(
          (await ansibleGraph(inventory, ...flags)).replace(sensitiveTemplate, "'<redacted>'"),
        );
      });
    }

    it('draw the same without variables, and starting from a group', async () => {
      const odd = join(fixtureFolder('graph', 'odd'), 'inventory.yaml');
      expect(await graphOf(odd)).to.equal(await ansibleGraph(odd));
      expect(await graphOf(odd, 'base', '--vars')).to.equal(
        await ansibleGraph(odd, 'base', '--vars'),
      );
    });
  });
}

it('have inventories to be compared on', () => {
  expect(examples.length).to.be.greaterThan(4);
  expect(servers).to.not.have.length(0);
});

describe('any inventory', () => {
  it('is printed exactly as by Ansible, with its variables', async function () {
    const run = async (drawn: Draft): Promise<void> => {
      const path = join(temporaryFolder('random'), 'inventory.yaml');
      writeFileSync(path, draftText(drawn).replaceAll('!vault secret', `"x'y"`));
      if (!(await resolveApplied(systemIn('/'), path)).valid) return;
      const ours = await graphOf(path, '--vars');
      const program = await printed(path);
      for (const server of servers) {
        const theirs = await server
          .systemIn('/')
          .run('ansible-inventory', ['-i', program, '--graph', '--vars']);
        expect(ours).to.equal('failure' in theirs ? theirs.detail : theirs.stdout + theirs.stderr);
      }
    };
    await fc.assert(fc.asyncProperty(draft, run), { numRuns: 5, endOnFailure: true });
  });
});

describe('graph', () => {
  it('redacts what is encrypted or sensitive, at any depth', async () => {
    const network =
      'exports:\n  token: {type: string, sensitive: true, value: s3cr3t}\n  zone: {type: string, value: eu}\nhosts: []\n';
    const web =
      'upstreams: {network: {source: ../network}}\nvars: {token: "${network.token}", zone: "${network.zone}", deep: {list: ["${network.token}"], key: !vault "$ANSIBLE_VAULT;1.1;AES256\\n3133"}, top: !vault abc}\nhosts: [{name: gena}]\n';
    const system = memorySystem(
      { '/network/inventory.yaml': network, '/web/inventory.yaml': web },
      { cwd: '/web' },
    );
    const { stdout } = await runCommandLine(system, ['graph', '--vars']);
    expect(stdout).to.equal(
      [
        '@all:',
        '  |--@ungrouped:',
        '  |  |--gena',
        "  |  |  |--{deep = {'list': ['<redacted>'], 'key': '<redacted>'}}",
        '  |  |  |--{inventory_services = []}',
        '  |  |  |--{inventory_tags = []}',
        '  |  |  |--{token = <redacted>}',
        '  |  |  |--{top = <redacted>}',
        '  |  |  |--{zone = eu}',
        '',
      ].join('\n'),
    );
  });

  it('prints the contents of a group once if the tree would be too large', async () => {
    const folder = fixtureFolder('graph', 'layers');
    const drawn = await graphOf(join(folder, 'inventory.yaml'));
    expectGolden(join(folder, 'tree.txt'), drawn, folder);
    const insides = drawn.split('\n').filter((line) => /@t\d+_\d:$/.test(line));
    // Empty groups in the last layer are drawn wherever they occur.
    expect(new Set(insides.map((line) => /@.*/.exec(line)?.[0])).size).to.equal(96);
    expect(insides.length).to.be.lessThan(110);
  });

  it('prints groups of any depth, deeply nested ones after the tree', async () => {
    const count = 12_000;
    const tags = Array.from(
      { length: count },
      (_, index) =>
        `t${index}: {order: ${count - index}, includes: [${index + 1 < count ? `t${index + 1}` : ''}]}`,
    );
    const system = memorySystem({
      '/inventory.yaml': `tags:\n  ${tags.join('\n  ')}\nhosts: [{name: gena, tags: [t0]}]\n`,
    });
    const { stdout } = await runCommandLine(system, ['graph']);
    const lines = stdout.split('\n');
    expect(lines.filter((line) => line.endsWith('(drawn below)'))).to.have.length(59);
    expect(lines.filter((line) => line.endsWith('--gena'))).to.have.length(1);
    expect(lines.filter((line) => /^@t\d+:$/.test(line))).to.have.length(59);
  });

  it('prints a group wherever it occurs in a tree of ordinary size', async () => {
    const system = memorySystem({
      '/inventory.yaml':
        'tags: {a: {order: 1, includes: [c]}, b: {order: 1, includes: [c]}, c: {}}\nhosts: [{name: gena, tags: [a, b]}]\n',
    });
    const { stdout } = await runCommandLine(system, ['graph', 'c']);
    expect(stdout).to.equal('@c:\n  |--@a:\n  |  |--gena\n  |--@b:\n  |  |--gena\n');
  });

  it('colours groups on request', async () => {
    const system = memorySystem({
      '/inventory.yaml': 'tags: {net: {}}\nhosts: [{name: gena, tags: [net]}]\n',
    });
    const { stdout } = await runCommandLine(system, ['graph', 'net', '--color']);
    expect(stdout).to.equal('\x1b[1m@net:\x1b[22m\n\x1b[2m  |--\x1b[22mgena\n');
  });

  it('suggests a group if there is none with this name', async () => {
    const system = memorySystem({ '/inventory.yaml': 'tags: {network: {}}\nhosts: []\n' });
    const { exitCode, stdout, stderr } = await runCommandLine(system, ['graph', 'netwrok']);
    expect({ exitCode, stdout, stderr }).to.deep.equal({
      exitCode: 1,
      stdout: '',
      stderr:
        'error: unknown group `netwrok` (did you mean `network`?) [resolve/unknown-selection]\n',
    });
  });
});
