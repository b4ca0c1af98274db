/** `doctor` on projects that are not converted, or only in part. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import type { CheckResult } from '../../../src/tools/doctor/finding.js';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';

const [server] = await importServers(1);

type Project = Record<string, string>;

const ini = '[web]\nweb1\n';
const broken = '[web]\nweb1\n[web:children]\nmissing\n';
const typed = 'plugin: inventory-script\nhosts: [{name: web1}]\n';
const script = `#!/bin/sh\necho '{"web": ["web1"], "_meta": {"hostvars": {}}}'\n`;
const naming = (sources: string): Project => ({
  'ansible.cfg': `[defaults]\ninventory = ${sources}\n[inventory]\nany_unparsed_is_failed = true\n`,
});

/** The level and message of each finding about the subject. */
async function examine(project: Project, subject: CheckResult['subject'], args: readonly string[]) {
  const folder = temporaryFolder('doctor');
  for (const [name, text] of Object.entries(project)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
  const system = server.realSystemIn(folder);
  const { exitCode, stdout, stderr } = await runCommandLine(system, ['doctor', '--json', ...args]);
  expect(stderr).to.equal('');
  const { findings } = JSON.parse(stdout) as { findings: readonly CheckResult[] };
  const lines = findings
    .filter((finding) => finding.subject === subject)
    .map(({ level, message, remedy = '' }) => `${level}: ${message} → ${remedy}`);
  return { exitCode, text: lines.join('\n') };
}

describe('`doctor` with an ordinary inventory', () => {
  const rows: readonly (readonly [string, Project, readonly string[], number, RegExp])[] = [
    ['passes a healthy one', { ...naming('hosts'), hosts: ini }, ['--strict'], 0, /^ok: .*1 host/],
    ['fails a broken one', { hosts: broken }, ['-i', 'hosts'], 1, /^error: .*missing/],
    ['does not run a script', { inv: script }, ['-i', 'inv'], 1, /^error: .*--run-sources/],
    ['runs it on request', { inv: script }, ['-i', 'inv', '--run-sources'], 0, /^ok: /],
    [
      'checks each environment with -r',
      { 'inventories/a/hosts': ini, 'inventories/b/hosts': broken },
      ['-r'],
      1,
      /^error: inventories\/b\/hosts/,
    ],
  ];
  for (const [title, project, args, expectedCode, pattern] of rows)
    it(title, async () => {
      const { exitCode, text } = await examine(project, 'inventory', args);
      expect(text).to.match(pattern);
      expect(exitCode).to.equal(expectedCode);
    });

  it('reports a broken, unnamed one beside a typed inventory', async () => {
    const project = { 'inventory.yaml': typed, 'inventories/b/hosts': broken };
    const { text } = await examine(project, 'inventory', ['-r']);
    expect(text).to.match(/^error: inventories\/b\/hosts/);
  });
});

describe("`doctor` on Ansible's `inventory` setting", () => {
  const rows: readonly (readonly [string, Project, string, RegExp])[] = [
    [
      'warns if it still names the source of an import',
      { ...naming('hosts'), hosts: ini, 'fleet/inventory.yaml': typed },
      'fleet',
      /^warning: without -i, Ansible still uses `hosts` .*`inventory = fleet\/inventory.yaml`/m,
    ],
    [
      'warns if it names a script instead of the default inventory',
      { ...naming('inv'), inv: script, 'inventory.yaml': typed },
      'inventory.yaml',
      /^warning: without -i, Ansible uses `inv`/m,
    ],
    [
      'warns if its folder has both',
      { ...naming('inv'), 'inv/hosts': ini, 'inv/inventory.yaml': typed },
      'inv/inventory.yaml',
      /^warning: Ansible reads `inv\/inventory.yaml` together with `inv\/hosts`/m,
    ],
    [
      'only notes an environment with other hosts',
      { ...naming('prod'), prod: '[db]\ndb1\n', 'lab/inventory.yaml': typed },
      'lab',
      /^note: without -i, Ansible uses `prod`/m,
    ],
    [
      'says nothing after the switch',
      { ...naming('inventory.yaml'), hosts: ini, 'inventory.yaml': typed },
      'inventory.yaml',
      /^ok: [^\n]*$/,
    ],
  ];
  for (const [title, project, named, pattern] of rows)
    it(title, async () => {
      expect((await examine(project, 'ansible-cfg', [named])).text).to.match(pattern);
    });
});
