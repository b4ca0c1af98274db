/** The ssh arguments for a jump host are never a template by accident. */
import { expect } from 'chai';
import { connectHosts } from '../../../src/inventory/resolve/connect-hosts.js';
import { everything } from '../../../src/inventory/resolve/select.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

describe('literal arguments for a jump host', () => {
  // The check of host names rejects the second name, but the arguments do not rely on that.
  for (const [name, kind] of [
    ['bastion', 'string'],
    ['a{#b', 'unsafe'],
  ] as const)
    it(`are ${kind} for the host ${name}`, () => {
      const { inventory } = resolutionOf(
        `hosts: [{name: h, transport: {type: ssh, proxy_jump: {host: "${name}"}}}, {name: j}]`,
      ).resolved;
      const hosts = inventory.hosts.map((host) => (host.name === 'j' ? { ...host, name } : host));
      const [host] = connectHosts(
        { ...inventory, hosts },
        {
          selection: everything,
          names: [],
          omitsDisabled: false,
          usesMarkers: false,
        },
      ).value.hosts;
      expect(host?.jump).to.include({ kind }).and.have.property('value').that.includes(name);
    });
});

describe('a route with a key for each hop', () => {
  it('is refused if its quotes would grow beyond what a command line holds', () => {
    const hosts = Array.from({ length: 40 }, (_, index) => ({
      name: `h${index}`,
      transport: {
        type: 'ssh',
        identity_file: '/key',
        proxy_jump: index === 0 ? 'first' : { host: `h${index - 1}` },
      },
    }));
    const { diagnostics } = resolutionOf(JSON.stringify({ hosts }));
    expect([...new Set(diagnostics.map(({ code }) => code))]).to.deep.equal(['check/jump-host']);
  });
});
