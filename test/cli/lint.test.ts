/** The `lint` command: its output and exit codes. */
import { expect } from 'chai';
import { runCommandLine, type CommandOutput } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';

const sharedAddress =
  'hosts: [{name: gena, vars: {ansible_host: 192.0.2.7}}, {name: lanst, vars: {ansible_host: 192.0.2.7}}]\ntags:\n  net: {}\n';
const run = async (text: string, ...args: readonly string[]): Promise<CommandOutput> =>
  await runCommandLine(memorySystem({ '/inventory.yaml': text }), ['lint', '--no-color', ...args]);

const address =
  'inventory.yaml:1:63: warning: hosts `gena` and `lanst` have the same address `192.0.2.7` (inventory.yaml:1:16: `gena` is defined here) (remove one of the hosts, or correct the address) [lint/same-address]\n';
const tag =
  'inventory.yaml:3:3: hint: tag `net` is unused: no host has it (remove it, or add it to a host) [lint/unused-tag]\n';
const advice =
  'To accept a warning, add `# inventory-script: ignore CODE` above its line, or `CODE = off` below `[inventory_script_lint]` in ansible.cfg.\n';
const level = (code: string, to: string): string =>
  `${sharedAddress}ansible: {lint: {${code}: ${to}}}\n`;

/** [title, inventory, arguments, expected output] */
const rows: readonly (readonly [string, string, readonly string[], CommandOutput])[] = [
  [
    'hints and warnings',
    sharedAddress,
    [],
    {
      exitCode: 0,
      stdout: 'inventory.yaml: 1 warning, 1 hint; --fix may remove 1\n',
      stderr: address + tag + advice,
    },
  ],
  [
    '--strict: warnings are errors, hints are not',
    sharedAddress,
    ['--strict'],
    {
      exitCode: 1,
      stdout: 'inventory.yaml: 1 error, 1 hint; --fix may remove 1\n',
      stderr: address.replace('warning', 'error') + tag + advice,
    },
  ],
  [
    'honours the level `error`',
    level('lint/unused-tag', 'error'),
    [],
    {
      exitCode: 1,
      stdout: 'inventory.yaml: 1 error, 1 warning; --fix may remove 1\n',
      stderr: tag.replace('hint', 'error') + address + advice,
    },
  ],
  [
    'honours the level `off`',
    level('lint/unused-tag', 'off'),
    [],
    { exitCode: 0, stdout: 'inventory.yaml: 1 warning\n', stderr: address + advice },
  ],
  [
    'nothing',
    'hosts: [{name: gena}]\n',
    [],
    { exitCode: 0, stdout: 'inventory.yaml: no findings\n', stderr: '' },
  ],
  [
    'rejects an inventory with errors',
    'hosts: [{name: gena, tags: [net]}]\nvars: {}\n',
    [],
    {
      exitCode: 1,
      stdout: 'inventory.yaml: 1 error; fix the errors before linting\n',
      stderr:
        'inventory.yaml:1:29: error: unknown tag `net` in `tags` of host `gena` [check/unknown-tag]\n',
    },
  ],
  [
    '--format github',
    sharedAddress,
    ['--format', 'github'],
    {
      exitCode: 0,
      stdout:
        '::warning title=lint/same-address,file=inventory.yaml,line=1,endLine=1,col=63,endColumn=68::hosts `gena` and `lanst` have the same address `192.0.2.7`%0Ainventory.yaml:1:16: `gena` is defined here%0Ahelp: remove one of the hosts, or correct the address\n::notice title=lint/unused-tag,file=inventory.yaml,line=3,endLine=3,col=3,endColumn=6::tag `net` is unused: no host has it%0Ahelp: remove it, or add it to a host\ninventory.yaml: 1 warning, 1 hint; --fix may remove 1\n',
      stderr: '',
    },
  ],
  [
    '--dry-run alone',
    sharedAddress,
    ['--dry-run'],
    {
      exitCode: 2,
      stdout: '',
      stderr: 'inventory-script: --dry-run requires --fix (see inventory-script lint --help)\n',
    },
  ],
  [
    '--consumers without a folder',
    sharedAddress,
    ['--consumers', 'nowhere'],
    {
      exitCode: 2,
      stdout: '',
      stderr:
        'inventory-script: --consumers expects a folder, got "nowhere" (see inventory-script lint --help)\n',
    },
  ],
];

describe('lint', () => {
  for (const [name, text, args, expected] of rows)
    it(name, async () => void expect(await run(text, ...args)).to.deep.equal(expected));

  it('--format json counts hints, and what --fix removed', async () => {
    const { stdout } = await run(sharedAddress, '--format', 'json');
    const { diagnostics, ...counts } = JSON.parse(stdout) as {
      readonly diagnostics: readonly { readonly severity: string }[];
    };
    expect(counts).to.deep.equal({ errors: 0, warnings: 1, hints: 1 });
    expect(diagnostics.map(({ severity }) => severity)).to.deep.equal(['warning', 'hint']);
    expect(JSON.parse((await run(sharedAddress, '--fix', '--format', 'json')).stdout)).to.include({
      warnings: 1,
      hints: 0,
      fixed: 2,
    });
  });

  it('--format sarif reports hints as notes', async () => {
    const { runs } = JSON.parse((await run(sharedAddress, '--format', 'sarif')).stdout) as {
      readonly runs: readonly {
        readonly results: readonly { readonly level: string }[];
        readonly tool: {
          readonly driver: {
            readonly rules: readonly {
              readonly defaultConfiguration: { readonly level: string };
            }[];
          };
        };
      }[];
    };
    expect(runs[0]?.results.map((result) => result.level)).to.deep.equal(['warning', 'note']);
    expect(runs[0]?.tool.driver.rules.map((rule) => rule.defaultConfiguration.level)).to.deep.equal(
      ['warning', 'note'],
    );
  });

  it('reports inventories that could not be checked', async () => {
    const files = {
      '/inventory.yaml': 'include: [tags.yaml]\nhosts: [{name: gena}]\n',
      '/tags.yaml': 'tags: {net: {}}\n',
      '/staging.yaml':
        'plugin: inventory-script\ninclude: [tags.yaml]\nhosts: [{name: lanst, tags: [nets]}]\n',
    };
    const { stdout, stderr } = await runCommandLine(memorySystem(files), [
      'lint',
      '-i',
      '/inventory.yaml',
    ]);
    expect({ stdout, stderr }).to.deep.equal({
      stdout:
        'inventory.yaml: no findings; skipped anything that staging.yaml may use, because it has errors\n',
      stderr: '',
    });
  });

  it('lets a comment silence a warning of validate, but not an error', async () => {
    const silenced = memorySystem({
      '/inventory.yaml':
        'hosts: []\nvars:\n  a: 0644 # inventory-script: ignore syntax/reads-differently\n  b: !what 1 # inventory-script: ignore syntax/unknown-tag\n',
    });
    const { stdout, stderr } = await runCommandLine(silenced, ['validate']);
    expect(stdout).to.equal(
      'inventory.yaml: 0 hosts, 0 tags, 0 services: NOT valid (1 error, 0 warnings)\n',
    );
    expect(stderr).to.include('[syntax/unknown-tag]').and.not.include('reads-differently');
  });
});
