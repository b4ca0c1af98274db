/** Large diagrams stay accurate when they are folded. */
import { expect } from 'chai';
import fc from 'fast-check';
import { maxNodes, foldPicture } from '../../../src/query/graph/picture-fold.js';
import type { Picture, PictureNode } from '../../../src/query/graph/picture.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { titlesIn, kinds, arrowKinds } from '../../support/query/pictures.js';

/** Generates a fleet with pseudo-random tags, which are the same on every call. */
function largeFleet(hosts: number, extra: boolean): string {
  let state = 7;
  const random = (below: number): number =>
    (state = (state * 1103515245 + 12345) % 2147483648) % below;
  const roles = ['web', 'db', 'cache', 'queue', 'search', 'ci', 'proxy', 'dns'];
  const lines = roles.map(
    (role) => `  ${role}: {order: 10, includes: [base], services: {${role}-server: {}}}`,
  );
  const extraTags = Array.from(
    { length: 25 },
    (_, index) => `  site-${index}: {order: 20}\n  rack-${index}: {order: 30}`,
  );
  const services = roles.map(
    (role, index) =>
      `  ${role}-server: {order: ${index}, binaries: {tool: {type: deb, package: ${role}}}}`,
  );
  const hostLines = Array.from({ length: hosts }, (_, index) => {
    const tags = new Set([
      roles[index % 8] ?? '',
      `site-${random(25)}`,
      ...(extra && random(3) === 0 ? [`rack-${random(25)}`, roles[random(8)] ?? ''] : []),
    ]);
    return `  - {name: h${index}, tags: [${[...tags].join(', ')}]}`;
  });
  return [
    'tags:',
    '  base: {order: 0}',
    ...lines,
    ...extraTags,
    'services:',
    ...services,
    'hosts:',
    ...hostLines,
    '',
  ].join('\n');
}

describe('large fleets', () => {
  for (const extra of [false, true]) {
    it(`stay readable: 5,000 hosts, ${extra ? 'irregular' : 'regular'}`, async () => {
      const { stdout } = await runCommandLine(
        memorySystem({ '/inventory.yaml': largeFleet(5000, extra) }),
        ['graph', '--format', 'mermaid'],
      );
      const titles = titlesIn(stdout);
      expect(titles.length).to.be.within(12, maxNodes);
      expect(titles).to.include.members(['base', 'web', 'db']);
      const hosts = titles.flatMap((title) => {
        if (title.endsWith(' hosts')) return [Number(title.replace(/\D/g, ''))];
        return /^h\d+$/.test(title) ? [1] : [];
      });
      expect(hosts.reduce((sum, host) => sum + host, 0)).to.equal(5000);
      expect(stdout).to.include('%% similar nodes are merged: --focus NAME shows more');
    });
  }
});

/** Any picture, including large ones. */
const anyPicture: fc.Arbitrary<Picture> = fc.integer({ min: 1, max: 200 }).chain((count) =>
  fc
    .record({
      nodes: fc.array(
        fc.record({
          kind: fc.constantFrom(...kinds),
          hosts: fc.nat(50),
          order: fc.option(fc.nat(3), { nil: undefined }),
        }),
        { minLength: count, maxLength: count },
      ),
      arrows: fc.array(
        fc.record({
          from: fc.nat(count - 1),
          to: fc.nat(count - 1),
          kind: fc.constantFrom(...arrowKinds),
        }),
        { maxLength: count * 2 },
      ),
    })
    .map(({ nodes, arrows }) => ({
      nodes: nodes.map((node, index): PictureNode => ({
        ...node,
        id: `x${index}`,
        names: [`name${index}`],
        notes: [],
      })),
      arrows: [
        ...new Map(
          arrows.map((arrow) => [
            JSON.stringify(arrow),
            { from: `x${arrow.from}`, to: `x${arrow.to}`, kind: arrow.kind },
          ]),
        ).values(),
      ],
      remarks: [],
    })),
);

describe('a folded picture', () => {
  it('has no duplicate names, only original edges, and is small', () => {
    fc.assert(
      fc.property(anyPicture, (picture) => {
        const folded = foldPicture(picture, new Set(['x0']));
        const names = folded.nodes.flatMap((node) => node.names);
        expect(names).to.have.length(new Set(names).size);
        const owner = new Map(
          folded.nodes.flatMap((node) =>
            node.names.map((name) => [name.replace('name', 'x'), node.id]),
          ),
        );
        const images = new Set(
          picture.arrows.map(
            ({ from, to, kind }) => `${owner.get(from) ?? ''} ${kind} ${owner.get(to) ?? ''}`,
          ),
        );
        for (const { from, to, kind } of folded.arrows)
          expect(images.has(`${from} ${kind} ${to}`)).to.equal(true);
        expect(folded.nodes.find((node) => node.id === 'x0')?.names).to.deep.equal(['name0']);
        expect(folded.nodes.length).to.be.at.most(maxNodes + 1);
        if (folded.remarks.length === 0) expect(folded).to.deep.equal(picture);
      }),
      { numRuns: 60 },
    );
  });
});
