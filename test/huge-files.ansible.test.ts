/** A file past the size limit is not read, and one within it never overflows the stack. */
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { openScanner } from '../src/base/platform/scan-files.js';
import { maxFileBytes, nodeSystem } from '../src/base/platform/system.js';
import { findWrittenSecrets } from '../src/base/secrecy/written-secrets.js';
import { shellWords } from '../src/base/text/shell-words.js';
import { scanIni } from '../src/formats/inventory-text/scan-ini.js';
import type { ErrorContext } from '../src/formats/yaml/errors/error-context.js';
import { explainIni } from '../src/formats/yaml/errors/explain-lines.js';
import { parseAnsibleYaml } from '../src/formats/yaml/read/ansible-yaml.js';
import { scanJinja } from '../src/inventory/expr/scan-jinja.js';
import { runCommandLine } from './support/command-line.js';
import { importServers } from './support/import.js';
import { createProject } from './support/lint-findings.js';

const [server] = await importServers();

/** The file is sparse, and takes no space. */
function projectWithHuge(path: string): string {
  const folder = createProject({
    'inventory.yaml': 'hosts: [{name: web1, vars: {port: 1}}]\n',
    hosts: 'web1 port=1\n',
    'site.yml': '- {hosts: all, vars_files: [more.yml], roles: [app]}\n',
    'more.yml': '',
    'roles/app/tasks/main.yml': '',
    [path]: '',
  });
  truncateSync(join(folder, path), maxFileBytes + 1);
  return folder;
}

describe('a file past the size limit', () => {
  const limit = `the limit is ${maxFileBytes}`;
  for (const [path, inventory, exitCode, message] of [
    ['group_vars/all.yml', 'inventory.yaml', 0, 'larger than the limit of 256 MiB'],
    ['host_vars/web1/main.yml', 'inventory.yaml', 0, 'larger than the limit of 256 MiB'],
    ['roles/app/tasks/main.yml', 'inventory.yaml', 0, 'larger than 4 MiB'],
    ['more.yml', 'inventory.yaml', 0, 'larger than 4 MiB'],
    ['group_vars/all.yml', 'hosts', 1, limit],
    ['ansible.cfg', 'hosts', 1, limit],
  ] as const)
    it(`is named: ${path} beside ${inventory}`, async () => {
      const system = server.systemIn(projectWithHuge(path));
      const env = { ...system.env, ANSIBLE_CONFIG: undefined };
      const result = await runCommandLine({ ...system, env }, ['lint', inventory]);
      expect(result.stderr).to.include(path).and.include(message);
      expect(result.exitCode).to.equal(exitCode);
    });

  it('is not read by the quick search', () => {
    const scanner = openScanner(nodeSystem);
    const folder = projectWithHuge('a.j2');
    expect(scanner?.readText(join(folder, 'hosts'))).to.equal('web1 port=1\n');
    expect(scanner?.readText(join(folder, 'a.j2'))?.length).to.equal(undefined);
  });
});

describe('a huge file within the limit', () => {
  const many = (text: string): string => text.repeat(9_000_000);
  const sourceOf = (text: string) => ({ path: '/a', name: 'a', text });

  for (const [title, write] of Object.entries({
    'comment lines': () => `${many('#\n')}a: 1\n`,
    'blank lines before `---`': () => `${many('\n')}---\na: 1\n`,
    'a long string in single quotes': () => `a: '${many('aa')}'\n`,
  }))
    it(`is parsed with ${title}`, () => {
      const parsed = parseAnsibleYaml(sourceOf(write()));
      expect(parsed.ok && parsed.value.kind).to.equal('map');
    });

  it('is known to be INI after its comments', () => {
    const source = sourceOf(`${many('#\n')}[web]\nweb1\n`);
    const context = { text: source.text } as ErrorContext;
    expect(explainIni(context, source)?.start).to.equal(source.text.indexOf('['));
  });

  it('is searched for secrets with blank lines after a password', () => {
    const secrets = findWrittenSecrets(`db_password: hunter22${many('\n')}port: 1\n`);
    expect(secrets.map(({ start, end }) => [start, end])).to.deep.equal([[13, 21]]);
  });

  it('is split into words with a long string in a template or on a line of INI', () => {
    const quoted = `"${many('aa')}"`;
    expect(scanJinja(`${quoted} | upper`, 'expression').length).to.equal(3);
    expect(shellWords(`a ${quoted}`)?.length).to.equal(2);
  });

  it('is scanned with a long value in INI', () => {
    const value = `a="${many('aa')}"`;
    const { targets } = scanIni(sourceOf(`web1 ${value}\n[all:vars]\n${value} # why\n`));
    expect(targets.map(({ key }) => key)).to.deep.equal(['web1', 'all:vars', 'a']);
  });
});
