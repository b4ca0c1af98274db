/** The hover of a reference names the state that its value comes from. */
import { expect } from 'chai';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { edit } from '../support/editor/editing.js';

describe('the hover of a reference', () => {
  it('shows the serial, time and user of the state, and follows re-exports', () => {
    const exports = { zone: { type: 'string', value: 'eu', origin: 'declared' } };
    const { located, offset, session } = edit({
      'core/inventory.yaml': 'hosts: []\nexports: {zone: {value: eu}}\n',
      'net/inventory.yaml':
        'hosts: []\nupstreams: {core: {source: ../core}}\nexports: {zone: {value: "${core.zone}"}}\n',
      'net/.inventory.state.json': JSON.stringify({
        format: 2,
        lineage: 'l',
        serial: 7,
        time: 'noon',
        user: 'anna',
        tool: 't',
        source: 's',
        exports,
      }),
      'inventory.yaml':
        'upstreams: {net: {source: net}}\nhosts: [{name: a, vars: {zone: "${net.zo|>ne}"}}]\n',
    });
    expect(hoverAt(located(), offset, session.analyses())?.text).to.match(
      /serial 7, applied noon, by anna[^]*core\/inventory.yaml:2:11.*declared/,
    );
  });
});
