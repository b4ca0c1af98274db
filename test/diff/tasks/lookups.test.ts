/** What a lookup may read counts as read, and nothing else. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { diffFolders } from '../../support/diff/diff-edits.js';
import { memorySystem } from '../../support/memory-system.js';

/** Only `web1` has the change. */
function inventory(template: string, changed: Readonly<Record<string, unknown>>): string {
  return JSON.stringify({
    vars: { stage: 'live', port_live: 80, alias_live: '{{ port_live }}', reader: template },
    hosts: [{ name: 'web1', vars: changed }, { name: 'web2' }],
  });
}

function open(template: string, old: Record<string, unknown>, changed: Record<string, unknown>) {
  const files = {
    '/p/inventory.yaml': inventory(template, old),
    '/new/inventory.yaml': inventory(template, changed),
  };
  return (...args: string[]) => runCommandLine(memorySystem(files, { cwd: '/p' }), args);
}

const may = /may change [^]*\)$/;
const mayOnAll = /may change .* on 2 hosts/;

/** A template, what `diff` says about it if `port_live` changes, and whether `explain` counts it as a reader. */
const rows: readonly (readonly [string, RegExp | undefined, boolean])[] = [
  ["lookup('vars', 'port_' ~ stage)", /80 → 81/, true],
  ["q('vars', 'alias_live', 'port_live') | last", /80 → 81/, true],
  ["lookup('vars', 'other_' ~ stage, default=1)", undefined, false],
  ["ansible_fqdn ~ lookup('vars', 'stage', 'port_live')", may, true],
  ["lookup('vars', 'port_' ~ ansible_fqdn)", may, true],
  ["lookup('vars', 'alias_' ~ ansible_fqdn)", may, false],
  ["lookup('vars', 'other_' ~ ansible_fqdn)", undefined, false],
  ["lookup('vars', '%s_live' % ansible_fqdn)", may, true],
  ["lookup('vars', '{}_test'.format(ansible_fqdn))", undefined, false],
  ["lookup('vars', 'port_{{ stage }}')", /80 → 81/, true],
  ["lookup('vars', 'port_{{ stage | lower }}')", may, true],
  ["lookup('vars', ansible_fqdn)", may, true],
  ["lookup('vars', ('PORT_' ~ ansible_fqdn) | lower)", may, true],
  ["lookup('vars', 'other' if ansible_fqdn else ansible_domain)", may, true],
  ["vars['port_' ~ ansible_fqdn]", may, true],
  ["vars['other_' ~ ansible_fqdn]", undefined, false],
  ['vars[ansible_fqdn]', may, true],
  ["hostvars[inventory_hostname]['port_' ~ ansible_fqdn]", /may change/, true],
  ["q('varnames', '^port_.+') | map('extract', vars)", may, true],
  ["lookup('vars', *q('varnames', '^port_'))", may, true],
  ["lookup('vars', *q('varnames', '^other_'))", undefined, false],
  ["q('varnames', '(?i)^PORT')", may, true],
  ["q('varnames', '^(?!ansible_).*_live$')", may, true],
  ["lookup('template', 'ports.j2')", mayOnAll, false],
  ["lookup('first_found', ['{{ port_live }}.yml', 'any.yml'])", may, true],
  ["lookup('first_found', [stage ~ '.yml'])", undefined, false],
  ["lookup(ansible_fqdn, 'x')", undefined, true],
  ["query('acme.web.ports')", undefined, true],
  ["query('acme.web.ports', port_live)", may, true],
  ["lookup('community.general.onepassword', 'mail', field=stage)", undefined, false],
  ["lookup('community.hashi_vault.hashi_vault', 'secret/mail')", undefined, false],
  ["lookup('community.general.merge_variables', 'port_')", may, true],
  ["lookup('community.general.merge_variables', '__users')", undefined, false],
  ["lookup('file', port_live)", may, true],
  ["lookup('env', 'HOME')", undefined, false],
  ["lookup('ansible.builtin.file', 'key.pub')", undefined, false],
  ["lookup('pipe', 'date') ~ lookup('password', '/dev/null')", undefined, false],
  ["lookup('community.general.dig', 'example.org') ~ lookup('url', stage)", undefined, false],
];

describe('a template with a lookup', () => {
  for (const [code, expected, isReader] of rows)
    it(code, async () => {
      const run = open(`{{ ${code} }}`, {}, { port_live: 81 });
      const { stdout } = await run('diff', 'inventory.yaml', '/new/inventory.yaml');
      expect(stdout).to.match(/port_live.*80 → 81/);
      const line = stdout.split('\n').find((text) => text.startsWith('    ~ reader'));
      if (expected === undefined) expect(stdout).to.not.include('reader');
      else expect(line, stdout).to.match(expected);
      const project = {
        '/p/inventory.yaml': 'hosts: [{name: web1, vars: {port_live: 80}}]',
        '/p/roles/app/templates/reader.j2': `{{ ${code} }}`,
      };
      const explained = await runCommandLine(memorySystem(project, { cwd: '/p' }), [
        'explain',
        '--all',
        'port_live',
      ]);
      expect(explained.exitCode, explained.stderr).to.equal(0);
      expect(explained.stdout.includes('reader.j2'), explained.stdout).to.equal(isReader);
    });

  it('makes a play a reader if it has a part of the name', async () => {
    const show = (code: string): string => `{hosts: all, tasks: [debug: {msg: "{{ ${code} }}"}]}`;
    const files = {
      '/p/inventory.yaml': inventory("{{ lookup('vars', 'port_' ~ stage) }}", {}),
      '/p/direct.yml': `- ${show("lookup('vars', 'port_' ~ stage)")}`,
      '/p/through.yml': `- ${show('reader')}`,
      '/p/other.yml': `- ${show("lookup('vars', 'other_' ~ stage)")}`,
    };
    const { stdout } = await runCommandLine(memorySystem(files, { cwd: '/p' }), [
      'explain',
      'web1',
      'port_live',
      '-v',
    ]);
    expect(stdout)
      .to.match(/read in +direct.yml:1/)
      .and.match(/read in +through.yml:1 +through reader/);
    expect(stdout).to.include('1 other play does not visibly read it');
  });

  it("names the project's own plugin once, in place of each value that calls it", async () => {
    const files = {
      'inventory.yaml': inventory("{{ lookup('role_var', 'a') }}", {}),
      'lookup_plugins/role_var.py': '',
      'lookup_plugins/never_called.py': '',
    };
    const edit = {
      'inventory.yaml': inventory("{{ lookup('role_var', 'a') }}", { port_live: 81 }),
    };
    const { stdout } = await diffFolders(files, edit, []);
    expect(stdout).to.not.include('reader');
    expect(stdout).to.include('Not read: 1 lookup plugin.');
    const json = await diffFolders(files, edit, ['--json']);
    expect(JSON.parse(json.stdout)).to.have.deep.property('own_lookups', ['role_var']);
    expect((await diffFolders(files, {}, [])).stdout).to.not.include('role_var');
  });

  it('hides a password that it reads', async () => {
    const template = "{{ lookup('vars', 'db_pass' ~ 'word') | upper }}{{ port_live }}";
    const run = open(template, { db_password: 'hunter2' }, { db_password: 'hunter3' });
    for (const format of [[], ['--markdown']]) {
      const { stdout } = await run('diff', 'inventory.yaml', '/new/inventory.yaml', ...format);
      expect(stdout)
        .to.include('reader')
        .and.not.to.match(/hunter/i);
    }
  });

  it('stays refused in `compose`, also through a variable', async () => {
    for (const expression of ["lookup('vars', 'port')", 'copy']) {
      const text = JSON.stringify({
        vars: { port: 80, copy: "{{ lookup('vars', 'port') }}" },
        ansible: { compose: { composed: expression } },
        hosts: [{ name: 'web1' }],
      });
      const system = memorySystem({ '/p/inventory.yaml': text }, { cwd: '/p' });
      const { stderr } = await runCommandLine(system, ['validate']);
      expect(stderr).to.include('`lookup` is not available');
    }
  });
});
