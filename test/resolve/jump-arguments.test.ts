/** The ssh arguments for a jump host are never a template by accident. */
import { expect } from 'chai';
import { addJumpArguments } from '../../src/resolve/jump-hosts.js';
import { resolutionOf } from '../support/diff-sides.js';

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
      const [host] = addJumpArguments({ ...inventory, hosts }, () => undefined);
      expect(host?.jump).to.include({ kind }).and.have.property('value').that.includes(name);
    });
});
