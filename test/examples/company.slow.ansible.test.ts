/**
 * `examples/company` with its two vault IDs: who can read a secret, where it never appears, and
 * where values come from.
 */
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { parse } from 'yaml';
import { run as runProcess } from '../../scripts/tools/ansible-core.mjs';
import { nodeSystem, overlay } from '../../src/base/platform/system.js';
import { ansibleVersions, projectRoot, temporaryFolder, toolPath } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { testedBlock } from '../support/pages/tested-blocks.js';

const stages = ['staging', 'production'];
const inventories = ['network', 'platform', 'web'].flatMap((team) =>
  stages.map((stage) => `${team}/${stage}`),
);
const vaultId = (stage: string): string[] => ['--vault-id', `${stage}@demo-vault-client.sh`];

interface Place {
  readonly file: string;
  readonly line: number;
}

interface Explanation {
  readonly leaves: readonly {
    readonly path: string;
    readonly winners: readonly {
      readonly place: Place;
      readonly upstreams?: readonly {
        readonly place: Place;
        readonly state?: { readonly serial: number } | null;
      }[];
    }[];
  }[];
}

describe('examples/company', () => {
  const cwd = temporaryFolder('company');
  cpSync(join(projectRoot, 'examples/company'), cwd, { recursive: true });
  const env = {
    PATH: process.env.PATH,
    HOME: cwd,
    INVENTORY_SCRIPT_CACHE: '1',
    INVENTORY_SCRIPT_CACHE_DIR: join(cwd, 'cache'),
    staging: 's3cret-of-staging',
    production: 's3cret-rotated',
  };
  const run = async (inventory: string, ...args: string[]): Promise<string> => {
    const { exitCode, stdout, stderr } = await runCommandLine(overlay(nodeSystem, { cwd, env }), [
      '-i',
      inventory,
      ...args,
    ]);
    expect(exitCode, stderr).to.equal(0);
    return stdout + stderr;
  };

  it('does not leak secrets or passwords into any output, file or cache', async () => {
    const outputs: string[] = [];
    for (const stage of stages)
      outputs.push(
        await run(
          `platform/${stage}`,
          'apply',
          '--set-env',
          `db_password=${stage}`,
          ...vaultId(stage),
        ),
      );
    expect(outputs.join()).to.match(/no export changed[^]*encrypted with vault ID production/);
    for (const inventory of inventories)
      for (const line of ['--list', 'show', 'graph --vars', 'lint', 'report -o -'])
        outputs.push(await run(inventory, ...line.split(' ')));
    for (const line of ['state show', 'state pull', 'exports', 'exports db_password --raw'])
      outputs.push(await run('platform/production', ...line.split(' ')));
    const files = readdirSync(cwd, { recursive: true, withFileTypes: true }).filter((entry) =>
      entry.isFile(),
    );
    expect(
      files.filter(({ parentPath }) => parentPath.startsWith(env.INVENTORY_SCRIPT_CACHE_DIR)),
    ).to.not.have.length(0);
    outputs.push(
      ...files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'latin1')),
    );
    expect(outputs.filter((text) => /s3cret|open-sesame-[sp]/.test(text))).to.deep.equal([]);
  });

  it('publishes from its workflow, with the vault password in a pipe', async () => {
    const workflow = readFileSync(join(cwd, '.github/workflows/publish.yml'), 'utf8');
    const { jobs } = parse(workflow) as { jobs: { publish: { steps: { env?: object }[] } } };
    const [printed] = parse(testedBlock(import.meta.url, 'docs/guides/secrets.md: In CI')) as [
      { run: string },
    ];
    expect(jobs.publish.steps.find((step) => step.env !== undefined)).to.deep.include(printed);
    const secrets = { DB_PASSWORD: env.staging, VAULT_PASSWORD: 'open-sesame-staging' };
    const { stdout, stderr } = await runProcess('bash', ['-ec', printed.run], {
      cwd,
      env: { PATH: toolPath(), STAGE: 'staging', ...secrets },
    });
    expect(stdout, stderr).to.contain('no export changed');
  });

  it('gives the database password only to a play with the vault ID of its environment', async () => {
    const cores = await ansibleVersions();
    expect(cores).to.not.have.length(0);
    const play = ['-i', 'web/staging/inventory.yaml', 'database.yml'];
    for (const core of cores) {
      const bothEnvironments = await core.run(
        'ansible-playbook',
        [
          ...play,
          '-i',
          'web/production/inventory.yaml',
          '-l',
          'web.stg*,web01*',
          ...vaultId('staging'),
        ],
        { cwd },
      );
      expect(bothEnvironments.stdout).to.contain('db.stg.example.org: a password of 17 characters');
      expect(bothEnvironments.stdout).to.match(/fatal: \[web01.prod.*Decryption failed/);
      const none = await core.run('ansible-playbook', play, { cwd });
      expect(none.code).to.equal(2);
      expect(none.stdout).to.contain('no vault secrets found');
    }
  });

  it('explains every value down to the line or the state that it comes from', async () => {
    const lineAt = ({ file, line }: Place): string =>
      readFileSync(file, 'utf8').split('\n')[line - 1] ?? '';
    let fromStates = 0;
    for (const inventory of inventories)
      for (const host of (await run(inventory, 'hosts')).trim().split('\n')) {
        const { leaves } = JSON.parse(
          await run(inventory, 'explain', host, '--json'),
        ) as Explanation;
        const names = Object.keys(JSON.parse(await run(inventory, '--host', host)) as object);
        expect(leaves.map(({ path }) => path.split(/[.[]/)[0])).to.include.members(names);
        for (const { path, winners } of leaves) {
          expect(winners, path).to.not.have.length(0);
          for (const { place, upstreams: origins = [] } of winners) {
            expect(lineAt(place), path).to.match(/\S/);
            const isReference =
              /^(?:db_url|database|resolvers|inventory_secret_platform)/.test(path) ||
              (/^ansible_(?:ssh_common_args|control_path(?:_dir)?)$/.test(path) &&
                !inventory.startsWith('network'));
            expect(origins.length > 0, `${host} ${path}`).to.equal(isReference);
            for (const origin of origins)
              expect(lineAt(origin.place)).to.contain(origin.state ? 'sensitive' : 'value:');
            if (path === 'db_url')
              fromStates += origins.filter(({ state }) => (state?.serial ?? 0) > 0).length;
          }
        }
      }
    expect(fromStates).to.equal(5);
  });
});
