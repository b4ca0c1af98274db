/** Each suggestion compares all known names, so only the first of very many unknown names get one. */
import { expect } from 'chai';
import { matchHosts } from '../../../src/ansible/output/host-pattern.js';
import { nowhere } from '../../../src/base/source/source.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const count = 1000;
const lines = (line: (id: string) => string): string =>
  Array.from({ length: count }, (_, index) => `${line(String(index).padStart(4, '0'))}\n`).join('');

async function countSuggestions(
  files: Record<string, string>,
  words: readonly string[],
): Promise<number> {
  const entries = Object.entries(files).map(([path, text]) => [`/fleet/${path}`, text] as const);
  const system = memorySystem(Object.fromEntries(entries), { cwd: '/fleet' });
  const { stdout, stderr } = await runCommandLine(system, words);
  return (stdout + stderr).split('did you mean').length - 1;
}

it('lint suggests names for only some of many unread variables of a role', async () => {
  const letters = (id: string): string =>
    id.replaceAll(/\d/g, (digit) => 'abcdefghij'[+digit] ?? '');
  const files = {
    'inventory.yaml': 'hosts: [{name: web1}]\n',
    'site.yml': '- {hosts: all, roles: [app]}\n',
    'group_vars/all.yml': lines((id) => `app_${letters(id)}_sizzes: 1`),
    'roles/app/defaults/main.yml': lines((id) => `app_${letters(id)}_size: 2`),
  };
  expect(await countSuggestions(files, ['lint', '--format', 'json'])).to.be.within(1, count / 2);
});

it('a limit suggests hosts for only some of many unknown names', () => {
  const hosts = lines((id) => `web-${id}`)
    .trim()
    .split('\n');
  const inventory = { groups: new Map(), hosts: new Set(hosts), membersOf: () => hosts };
  const patterns = hosts.map((host) => ({ value: `x${host}`, span: nowhere }));
  const { diagnostics } = matchHosts(inventory, patterns);
  expect(diagnostics).to.have.length(count);
  expect(diagnostics.filter(({ help }) => help).length).to.be.within(1, count / 2);
});
