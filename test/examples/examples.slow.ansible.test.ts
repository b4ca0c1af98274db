/**
 * Every inventory in `examples/` is valid without warnings, matches its committed output, and runs
 * in Ansible with nothing on stderr. UPDATE_GOLDEN=1 regenerates the committed output.
 */
import { expect } from 'chai';
import { cpSync, readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { exampleVersions, projectRoot, quietly, temporaryFolder } from '../support/ansible.js';
import { expectGolden, fixtureFolder } from '../support/golden.js';
import { runTool } from '../support/tool.js';

const versions = await exampleVersions();
/** A copy without the files and states that earlier plays left in the checkout. */
const root = temporaryFolder('examples');
const examples = join(root, 'examples');
cpSync(join(projectRoot, 'examples'), examples, {
  recursive: true,
  filter: (path) => !/^(made$|\..*\.state\.json)/.test(basename(path)),
});

/** Inventory below `examples/` → a playbook that connects to no host, and something that it prints. */
const plays = new Map<string, readonly [string, string]>([
  [
    'inventory/richt.yaml',
    ['inventory/summary.yml', 'Net listens on 127.0.0.1:8080: vmango-repository, vmango'],
  ],
  [
    'environments/staging/inventory.yaml',
    ['environments/summary.yml', 'staging: base, db; chrony, postgres'],
  ],
  [
    'environments/production/inventory.yaml',
    ['environments/summary.yml', 'production: base, web, south; chrony, nginx'],
  ],
  ...companyPlays(),
]);

/** The messages of `show` for inventories with disabled hosts, or whose upstreams are not applied; the others have none. */
const warnings = new Map([
  [
    'fleet/inventory.yaml',
    'inventory-script: host `web03` is disabled: new disk, ticket 412\ninventory-script: 1 disabled host is left out; add --include-disabled to show it\n',
  ],
  [
    'upstream/web/inventory.yaml',
    `upstream/web/inventory.yaml:10:3: warning: the upstream \`network\` has not been applied yet: \`${examples}/upstream/network/.inventory.state.json\` does not exist (run \`inventory-script -i upstream/network/inventory.yaml apply\`; until then, its values are unknown) [upstream/no-state]\n`,
  ],
]);

describe('examples', () => {
  for (const inventory of inventories()) {
    const path = join(examples, inventory);
    const stem = basename(inventory, '.yaml');
    const expected = fixtureFolder('examples', stem === 'inventory' ? nameOf(inventory) : stem);

    it(`${inventory} is valid in strict mode`, async () => {
      const { code, stdout, stderr } = await runTool([path, 'validate', '--strict']);
      expect({ code, stderr }).to.deep.equal({ code: 0, stderr: '' });
      expect(stdout).to.include('valid (0 errors, 0 warnings)');
    });

    for (const [name, args] of [
      ['list', ['--list']],
      ['show', ['show']],
    ] as const) {
      it(`${inventory} prints its committed ${name}`, async () => {
        const { code, stdout, stderr } = await runTool([path, ...args], examples);
        expect({ code, stderr }).to.deep.equal({
          code: 0,
          stderr: name === 'show' ? (warnings.get(inventory) ?? '') : '',
        });
        expectGolden(join(expected, `${name}.json`), stdout, root);
      });
    }

    for (const ansible of versions) {
      it(`${inventory} runs in ${ansible.label} with nothing on stderr`, async () => {
        const cwd = dirname(path);
        const [graph] = await Promise.all([
          quietly(ansible, 'ansible-inventory', ['-i', path, '--graph'], { cwd }),
          quietly(ansible, 'ansible-inventory', ['-i', path, '--list'], { cwd }),
        ]);
        expectGolden(join(expected, 'graph.txt'), graph, root);
        const [playbook, line] = plays.get(inventory) ?? [];
        if (playbook === undefined) return; // `apply.test.ts` and `upstream-example.test.ts` run the others
        expect(
          await quietly(ansible, 'ansible-playbook', ['-i', path, join(examples, playbook)], {
            cwd,
          }),
        ).to.include(line);
      });
    }
  }

  it('are all executable, as Ansible requires', () => {
    expect(inventories()).to.have.length.greaterThan(3);
    for (const inventory of inventories())
      expect(statSync(join(examples, inventory)).mode & 0o111, inventory).to.equal(0o111);
  });
});

describe('examples/inventory/richt.yaml', () => {
  it('reports conflicting tags of the same order, even if only an unrelated service is selected', async () => {
    const inventory = edited(
      'richt.yaml',
      'tags: [net, hypervisor]',
      'tags: [net, home, hypervisor]',
    );
    for (const selection of [[], ['--service', 'vmango-repository']]) {
      const { code, stderr } = await runTool([inventory, 'validate', ...selection]);
      expect(code).to.equal(1);
      expect(stderr)
        .to.match(/`lanst`/)
        .and.match(/vars\.vmango\.cloud_name/)
        .and.match(/`home`/)
        .and.match(/`net`/)
        .and.match(/order 20/);
      expect(stderr)
        .to.match(/richt\.yaml:28:/)
        .and.match(/richt\.yaml:35:/);
    }
  });

  it('reports two services that own the same file, even if only one is selected', async () => {
    const inventory = edited(
      'services/vmango-repository.yaml',
      '/etc/yum.repos.d/vmango.repo',
      '/etc/vmango.conf',
    );
    for (const selection of [[], ['--service', 'vmango']]) {
      const { code, stderr } = await runTool([inventory, 'validate', ...selection]);
      expect(code).to.equal(1);
      expect(stderr)
        .to.match(/`?gena`?/)
        .and.include('vmango-repository/config.repository')
        .and.include('vmango/config.main');
      expect(stderr)
        .to.match(/vmango-repository\.yaml:\d+:/)
        .and.match(/vmango\.yaml:\d+:/);
    }
  });
});

/**
 * Names an inventory after its folder. Company inventories include the team: `company-web-staging`.
 */
function nameOf(inventory: string): string {
  const folder = dirname(inventory);
  return folder.startsWith('company/') ? folder.replaceAll('/', '-') : basename(folder);
}

function companyPlays(): (readonly [string, readonly [string, string]])[] {
  const expectedLines = [
    ['network/staging', 'staging: base, router, staging; -J netops@bastion.stg.example.org'],
    ['network/production', 'production: base, bastion, production; directly'],
    ['platform/staging', 'staging: base, db, staging; -J dba@bastion.stg.example.org'],
    ['platform/production', 'production: base, db, production; -J dba@bastion.prod.example.org'],
    ['web/staging', 'staging: base, web, staging; -J deploy@bastion.stg.example.org'],
    ['web/production', 'production: base, web, production; -J deploy@bastion.prod.example.org'],
  ] as const;
  return expectedLines.map(([folder, line]) => [
    `company/${folder}/inventory.yaml`,
    ['company/summary.yml', line],
  ]);
}

/** Lists the files in `examples/` that start with our shebang, sorted by name. */
function inventories(folder = examples): string[] {
  return readdirSync(folder, { withFileTypes: true })
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) return inventories(path);
      return entry.isFile() &&
        readFileSync(path, 'utf8').startsWith('#!/usr/bin/env inventory-script\n')
        ? [relative(examples, path)]
        : [];
    });
}

/** Copies the example and replaces one string in it. */
function edited(file: string, old: string, text: string): string {
  const folder = temporaryFolder('richt');
  cpSync(join(examples, 'inventory'), folder, { recursive: true });
  const before = readFileSync(join(folder, file), 'utf8');
  expect(before).to.include(old);
  writeFileSync(join(folder, file), before.replace(old, text));
  return join(folder, 'richt.yaml');
}
