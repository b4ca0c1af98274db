/** The first mistakes of someone who knows Ansible's own inventories get one error each, with advice that works. */
import { expect } from 'chai';
import type { Diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { validatePath } from '../../../src/inventory/pipeline.js';
import { memorySystem } from '../../support/memory-system.js';

const hosts = 'hosts: [{name: web1}]\n';

const rows: readonly (readonly [text: string, help: string])[] = [
  [`groups: {web: {vars: {a: 1}}}\n${hosts}`, 'write `tags` instead of `groups`'],
  ['groups: {web: }\nhosts: [{name: web1, tags: [web]}]\n', 'write `tags` instead of `groups`'],
  [`groups: [web, db]\n${hosts}`, 'write `tags` instead of `groups`'],
  [`groups: {web: [web1]}\n${hosts}`, 'lists its hosts as `hosts: [NAME, …]`'],
  [`groups: {eu: {children: [web]}}\n${hosts}`, 'write `includes: [eu]` in each'],
  [`groups: {web: {}}\ntags: {db: {}}\n${hosts}`, 'move them to `tags`'],
  [`groups: {web: "'web' in inventory_hostname"}\n${hosts}`, 'put it below `ansible:`'],
  [`ansible: {groups: {web: {vars: {a: 1}}}}\n${hosts}`, 'move `web` below the top-level `tags`'],
  [`children: {web: {hosts: {web1: }}}\n${hosts}`, 'write `tags` instead of `children`'],
  [`web: {vars: {a: 1}}\n${hosts}`, 'move `web` below the top-level `tags`'],
  [`web: {hosts: [web1]}\n${hosts}`, 'lists its hosts as `hosts: [NAME, …]`'],
  [`all: {vars: {a: 1}}\n${hosts}`, 'put variables below the top-level `vars`'],
  [`group_vars: {web: {a: 1}}\n${hosts}`, 'below `vars` in its entry of `tags`'],
  [`host_vars: {web1: {a: 1}}\n${hosts}`, 'below `vars` in its item of `hosts`'],
  [`_meta: {hostvars: {}}\n${hosts}`, 'below `vars` in its item of `hosts`'],
  [`vars_files: [a.yml]\n${hosts}`, 'list the files in `include`'],
  [`vars: [a: 1]\n${hosts}`, 'write each variable as `name: value`'],
  [`vars:\n  a=1\n${hosts}`, 'write each variable as `name: value`'],
  [`host_defaults: {vars: {a: 1}}\n${hosts}`, 'put variables below the top-level `vars`'],
  [`tags: {all: {vars: {a: 1}}}\n${hosts}`, 'below the top-level `vars`'],
  [`tags: {web: [web1]}\n${hosts}`, 'lists its hosts as `hosts: [NAME, …]`'],
  [`tags: {"web:vars": {}}\n${hosts}`, 'name the tag `web`'],
  [`tags: {"eu:children": {}}\n${hosts}`, 'write `includes: [eu]` in each'],
  [`${hosts}[web]\nweb1\n`, 'YAML has no sections'],
  ['hosts: [{name: web1, tags: [all]}]\n', 'remove it'],
  ['hosts:\n  - web1 ansible_host=192.0.2.1\n', 'write `name: web1`, and put'],
  ['hosts:\n  - name: web1 ansible_host=192.0.2.1\n', 'write `name: web1`, and put'],
  ['hosts:\n  - web1:\n    vars: {rack: a3}\n', 'write `name: web1`, and put'],
  ['hosts:\n  - web1:\n      rack: a3\n', 'write `name: web1`, and put'],
  ['hosts: [{name: "web1:2222"}]\n', '`vars: {ansible_port: 2222}`'],
  ['hosts: [{name: web1, ansible_host: 192.0.2.1}]\n', '`vars: {ansible_host: 192.0.2.1}`'],
  ['hosts: [{name: web1, ip: 192.0.2.1, vars: {}}]\n', 'below `vars`, as `ansible_host`'],
  ['hosts: [{name: web1, port: 2222}]\n', 'below `vars`, as `ansible_port`'],
  ['hosts: [{name: web1, remote_user: admin}]\n', 'below `vars`, as `ansible_user`'],
];

function errorsOf(text: string): readonly Diagnostic[] {
  const system = memorySystem({ '/net/inventory.yaml': text });
  return validatePath(system, '/net/inventory.yaml').diagnostics.filter(
    ({ severity }) => severity === 'error',
  );
}

describe("a habit from Ansible's inventories", () => {
  for (const [text, help] of rows)
    it(`is explained: ${JSON.stringify(text)}`, () => {
      const errors = errorsOf(text);
      expect(errors.map(({ message }) => message)).to.have.length(1);
      expect(errors[0]?.help).to.include(help);
    });

  it('is repaired by the suggestion to write `tags` for `groups`', () => {
    const text = 'groups: {web: {vars: {a: 1}}}\nhosts: [{name: web1, tags: [web]}]\n';
    const { span, replacement } = errorsOf(text)[0]?.suggestions?.[0] ?? expect.fail('no edit');
    const repaired = text.slice(0, span.start) + replacement + text.slice(span.end);
    expect(errorsOf(repaired)).to.deep.equal([]);
  });
});
