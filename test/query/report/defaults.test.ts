/** The page of `report` has the `defaults`, and hides their secrets as it does those of `vars`. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const inventory = `defaults: {region: north-east, db_password: hunter2-of-all}
tags:
  web: {defaults: {flavour: tiny-web, api_token: hunter2-of-web}}
  empty: {defaults: {flavour: tiny-empty, api_token: hunter2-of-empty}}
  ungrouped: {defaults: {flavour: tiny-lone, api_token: hunter2-of-lone}}
hosts: [{name: h, tags: [web]}, {name: lone}]
`;

describe('report, for defaults,', () => {
  it('shows their values, and no secret', async () => {
    const system = memorySystem({ '/fleet/inventory.yaml': inventory }, { cwd: '/fleet' });
    const { exitCode, stdout, stderr } = await runCommandLine(system, ['report', '--output', '-']);
    expect(exitCode, stderr).to.equal(0);
    const values = ['north-east', 'tiny-web', 'tiny-empty', 'tiny-lone', 'hunter2'];
    expect(values.filter((value) => stdout.includes(value))).to.deep.equal(values.slice(0, -1));
  });
});
