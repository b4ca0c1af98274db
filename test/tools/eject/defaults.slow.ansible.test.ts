/** `eject` writes `defaults` inline in both of its forms. A real Ansible verifies each result. */
import { expect } from 'chai';
import { parse } from 'yaml';
import { tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { fleet, openEject, projectWith, readTree } from '../../support/tools/eject.js';

const { server, ejected } = await openEject();

const files = fleet(
  `defaults:
  # Two weeks.
  days: 15
  port: 80
vars: {zone: eu}
tags:
  a: {order: 2, defaults: {size: a}, vars: {user: a, port: 443}}
  b-c: {order: 1, defaults: {size: b, zone: us}, vars: {user: b}}
  ungrouped: {defaults: {size: none}}
hosts: [{name: h, tags: [a, b-c]}, {name: lone}]
`,
  { 'fleet/group_vars/a.yml': 'days: 30\n' },
);

describe('eject, for defaults,', function () {
  it('leaves them below the files that it writes, and keeps their ranks', async () => {
    const { 'hosts.yml': text = '' } = await ejected(files);
    const second = { vars: { size: 'b', zone: 'us' }, hosts: { h: null } };
    expect(parse(text)).to.deep.equal({
      all: {
        vars: { days: 15, port: 80 },
        hosts: { h: null, lone: null },
        children: {
          a: { vars: { size: 'a' }, hosts: { h: null } },
          b_c: second,
          'b-c': second,
          ungrouped: { vars: { size: 'none' } },
        },
      },
    });
    expect(text).to.match(/# Two weeks\.\n +days: 15/);
  });

  it('leaves out one that the vars of its group replace, even if Ansible merges maps', async () => {
    const inventory = `ansible: {group_variables: true}
tags: {web: {defaults: {map: {a: 1}, size: 1}, vars: {map: {b: 2}}}}
hosts: [{name: h, tags: [web]}]
`;
    const written = await ejected(
      fleet(inventory, { 'ansible.cfg': '[defaults]\nhash_behaviour = merge\n' }),
    );
    expect(parse(written['hosts.yml'] ?? '')).to.deep.nested.include({
      'all.children.web.vars': { size: 1 },
    });
  });

  it('moves a value to its host if a default would override it in a single file', async () => {
    const cwd = projectWith(files);
    const args = ['eject', 'fleet', '--keep-files', '-o', 'fleet/hosts.yml'];
    const { exitCode, stderr } = await runCommandLine(server.systemIn(cwd), args, tool);
    expect(exitCode, stderr).to.equal(0);
    expect(parse(readTree(cwd)['fleet/hosts.yml'] ?? '')).to.deep.nested.include({
      'all.vars': { days: 15, port: 80, zone: 'eu' },
      'all.hosts': { h: { zone: 'eu' }, lone: null },
      'all.children.a.vars.port': 443,
    });
  });
});
