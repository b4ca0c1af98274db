/** Outline, links, hints and lenses. */
import { expect } from 'chai';
import { linksIn } from '../../src/lsp/navigate/navigate.js';
import { hintsIn, outlineOf } from '../../src/lsp/navigate/outline.js';
import { editing } from '../support/editor/editor-fleet.js';
import { hostsLens, lensesIn } from '../../src/lsp/navigate/lenses.js';

describe('the editor', () => {
  const { system, located, text } = editing('inventory.yaml', 'hosts:', '|>hosts:');

  it('lists sections with their definitions', () => {
    const outline = outlineOf(located()).map(
      (each) => `${each.name}: ${each.children.map((child) => child.name).join(' ')}`,
    );
    expect(outline).to.deep.equal([
      'include: ',
      'upstreams: network',
      'types: Env',
      'variables: env vmango.port',
      'vars: env',
      'tags: home',
      'services: app',
      'exports: region',
      'hosts: web[1:2] gena',
    ]);
  });

  it('lists the components of a service', () => {
    const service = '{binaries: {server: {}}, configs: {site: {}}, processes: {daemon: {}}}';
    const { located: locate } = editing(
      'inventory.yaml',
      'services:\n',
      `|>services:\n  web: ${service}\n`,
    );
    const web = outlineOf(locate())
      .flatMap(({ children }) => children)
      .find(({ name }) => name === 'web');
    expect(web?.children.map(({ kind, name }) => `${kind} ${name}`)).to.deep.equal([
      'component server',
      'component site',
      'component daemon',
    ]);
  });

  it('links paths to their files', () => {
    expect(
      linksIn(system, located()).map(
        ({ span, target }) => `${span.source.text.slice(span.start, span.end)} ${target}`,
      ),
    ).to.deep.equal([
      'common.yaml /fleet/common.yaml',
      'network /fleet/network/inventory.yaml',
      'services/app.yaml /fleet/services/app.yaml',
    ]);
  });

  it('shows inferred types, and the orders of tags', () => {
    expect(hintsIn(located(), 0, text.length).map((hint) => hint.text)).to.deep.equal([
      ': string',
      ' 0',
      ' 20',
      ' 0',
    ]);
  });

  it('counts hosts above tags and variables', () => {
    const document = located();
    expect(
      lensesIn(document)
        .filter(({ kind }) => kind === 'hosts')
        .map(
          ({ span }) =>
            `${text.slice(span.start, span.end)} ${hostsLens([document], () => span.start).title}`,
        ),
    ).to.deep.equal([
      'env 3 of 3 hosts',
      'home 2 of 3 hosts',
      'vmango 2 of 3 hosts',
      'app 2 of 3 hosts',
    ]);
  });
});
