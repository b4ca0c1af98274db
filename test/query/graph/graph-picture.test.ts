/**
 * Inventory diagrams: their content, folding, `--focus`, and the escaping of names in each format.
 */
import { expect } from 'chai';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { layOut } from '../../../src/cli/graph/graphviz.js';
import { pictureDot } from '../../../src/query/graph/picture-dot.js';
import { pictureMermaid } from '../../../src/query/graph/picture-mermaid.js';
import { polishSvg } from '../../../src/query/graph/picture-svg.js';
import type { Picture } from '../../../src/query/graph/picture.js';
import { runCommandLine, type CommandOutput } from '../../support/command-line.js';
import { expectGolden, fixtureFolder, systemIn } from '../../support/golden.js';
import { memorySystem } from '../../support/memory-system.js';
import { titlesIn, kinds, arrowKinds } from '../../support/query/pictures.js';

const fleet = fixtureFolder('graph', 'fleet');

async function graph(folder: string, ...args: readonly string[]): Promise<CommandOutput> {
  return await runCommandLine(systemIn(folder), ['graph', ...args]);
}

describe('graph --format', () => {
  for (const [format, file] of [
    ['mermaid', 'expected.mmd'],
    ['dot', 'expected.dot'],
    ['svg', 'expected.svg'],
  ] as const) {
    it(`${format} draws hosts, tags, services and upstreams`, async () => {
      const { exitCode, stdout } = await graph(fleet, '--format', format);
      expect(exitCode).to.equal(0);
      expectGolden(join(fleet, file), stdout, fleet);
    });
  }

  it('svg is identical across runs', async () => {
    expect((await graph(fleet, '--format', 'svg')).stdout).to.equal(
      readFileSync(join(fleet, 'expected.svg'), 'utf8'),
    );
  });
});

const focused: readonly (readonly [args: readonly string[], titles: readonly string[]])[] = [
  [
    ['web7.example.org'],
    ['web7.example.org', 'base', 'web', 'site-b', 'canary', 'sshd', 'chrony', 'nginx', 'network'],
  ],
  [['queue'], ['mq1', 'base', 'queue', 'sshd', 'chrony', 'rabbit']],
  [['postgres'], ['2 hosts', 'db3.example.org', 'db', 'postgres']],
  [['service_postgres'], ['2 hosts', 'db3.example.org', 'db', 'postgres']],
  [['site_b'], ['2 hosts', 'web7.example.org', 'db3.example.org', 'site-b']],
  [['old-agent'], ['old-agent']],
  [
    ['upstream:network'],
    ['4 hosts', '2 hosts', 'web7.example.org', 'mq1', 'web', 'this inventory', 'network'],
  ],
  [
    ['bastion', 'canary'],
    ['web7.example.org', 'bastion', 'canary'],
  ],
  [['ungrouped'], ['bastion', 'ungrouped']],
];

describe('graph --focus', () => {
  for (const [names, titles] of focused) {
    it(`shows the surroundings of ${names.join(' and ')}`, async () => {
      const { stdout } = await graph(
        fleet,
        '--format',
        'mermaid',
        ...names.flatMap((name) => ['--focus', name]),
      );
      expect(titlesIn(stdout)).to.deep.equal(titles);
    });
  }

  it('shows a group created by expressions, with the groups below it', async () => {
    const { stdout } = await graph(
      fixtureFolder('graph', 'odd'),
      '--format',
      'mermaid',
      '--focus',
      'größe',
      '--focus',
      'racks',
      '--focus',
      'rack_b_1',
    );
    expect(titlesIn(stdout)).to.deep.equal([
      'zeta.example.org',
      '3 hosts',
      '2001:db8::1',
      '10host',
      'solo',
      'größe',
      'racks',
      'rack_b_1',
    ]);
    expect(stdout).to.match(/n8 -\.->\|includes\| n7$/m);
  });

  it('matches a plain name in every kind, and KIND:NAME in one kind', async () => {
    const system = memorySystem({
      '/inventory.yaml':
        'tags: {a: {services: {a: {}}}, b: {}}\nservices: {a: {order: 1, binaries: {x: {type: deb, package: x}}}}\nhosts: [{name: h, tags: [a, b]}]\nansible: {service_groups: false}\n',
    });
    const titles = async (focus: string): Promise<readonly string[]> =>
      titlesIn(
        (await runCommandLine(system, ['graph', '--format', 'mermaid', '--focus', focus])).stdout,
      );
    expect(await titles('a')).to.deep.equal(['h', 'a', 'a']);
    expect(await titles('service:a')).to.deep.equal(['h', 'a', 'a']);
    expect(await titles('tag:b')).to.deep.equal(['h', 'b']);
  });

  it('suggests similar names', async () => {
    const { exitCode, stdout, stderr } = await graph(fleet, '--format', 'svg', '--focus', 'ngnix');
    expect({ exitCode, stdout }).to.deep.equal({ exitCode: 1, stdout: '' });
    expect(stderr).to.match(
      /unknown host, tag, service, upstream or group `ngnix` \(did you mean `nginx`\?\) \[resolve\/unknown-selection\]/,
    );
    expect((await graph(fleet, '--focus', 'host:nginx')).stderr).to.include('unknown host `nginx`');
  });

  it('prunes the tree to the branches that lead to the name', async () => {
    expect((await graph(fleet, '--focus', 'mq1')).stdout).to.equal(
      '@all:\n  |--@base:\n  |  |--@queue:\n  |  |  |--mq1\n  |--@service_chrony:\n  |  |--mq1\n  |--@service_rabbit:\n  |  |--mq1\n  |--@service_sshd:\n  |  |--mq1\n  |--@site_a:\n  |  |--mq1\n',
    );
    expect((await graph(fleet, '--focus', 'db')).stdout).to.equal(
      '@all:\n  |--@base:\n  |  |--@db:\n  |  |  |--db1.example.org\n  |  |  |--db2.example.org\n  |  |  |--db3.example.org\n',
    );
    expect((await graph(fleet, '--focus', 'network')).exitCode).to.equal(2);
  });
});

const evil = [
  'a"]',
  '<script>alert(1)</script>',
  'a\nb',
  'back\\slash',
  '--> <b>',
  '%% comment',
  '#quot;',
  'end',
  '\u202eabc',
  '🙂 日本語',
  '{{x}}',
  '`md`',
  'nul\0',
  '\ud800',
  '&amp; &lt;',
  "it's",
  'x;y',
  '|pipe|',
  '\\N\\G\\l',
  '**bold** _it_',
  ']]>',
  '$&$1',
];

describe('names in pictures', () => {
  const picture: Picture = {
    nodes: evil.map((name, index) => ({
      id: `e${index}`,
      kind: kinds[index % kinds.length] ?? 'tag',
      names: index % 3 === 0 ? [name, `${name}2`] : [name],
      hosts: 2,
      order: index,
      notes: [name],
    })),
    arrows: evil.slice(1).map((_, index) => ({
      from: `e${index}`,
      to: `e${index + 1}`,
      kind: arrowKinds[index % arrowKinds.length] ?? 'has',
    })),
    remarks: [],
  };

  it('are escaped for Mermaid', () => {
    const lines = pictureMermaid(picture).trimEnd().split('\n');
    const node =
      /^ {4}n\d+(?:\[\[?|\(\[|\[\(|\{\{|>)"<b>[^"<>`]*<\/b>(?:<br\/><small>[^"<>`]*<\/small>)*"(?:\]\]?|\]\)|\)\]|\}\})$/u;
    const nonNodeLine =
      /^(?:flowchart LR| {4}(?:n\d+ (?:-->|-\.->(?:\|includes\|)?|==>|--x(?:\|absent\|)?|--o(?:\|uses\|)?) n\d+|classDef [a-z]+ fill:#[\da-f]{6},stroke:#[\da-f]{6},color:#[\da-f]{6}|class n\d+(?:,n\d+)* [a-z]+))$/;
    expect(lines.filter((line) => !node.test(line) && !nonNodeLine.test(line))).to.deep.equal([]);
    expect(lines.filter((line) => node.test(line))).to.have.length(evil.length);
    expect(titlesIn(pictureMermaid(picture))).to.include.members([
      '<script>alert(1)</script>',
      '--> <b>',
      '`md`',
      '&amp; &lt;',
      'a b',
    ]);
  });

  it('are escaped for Graphviz and SVG', async () => {
    const svg = polishSvg((await layOut(pictureDot(picture))) ?? '', picture, 'a <b> & "c".yaml');
    expect(unclosed(svg)).to.deep.equal([]);
    expect(svg).to.not.match(/<script|<b>|[\0\u202e]/);
    const texts = [...svg.matchAll(/<text [^>]*>([^<]*)<\/text>/g)].map((match) =>
      plain(match[1] ?? ''),
    );
    expect(texts).to.include.members([
      '<script>alert(1)</script>',
      '--> <b>',
      '%% comment',
      '{{x}}',
      '&amp; &lt;',
      'back\\slash, back\\slash2',
      '🙂 日本語, 🙂 日本語2',
      '\\N\\G\\l, \\N\\G\\l2',
    ]);
    const titles = [...svg.matchAll(/<title>([^<]*)<\/title>/g)].map((match) =>
      plain(match[1] ?? ''),
    );
    expect(titles[0]).to.equal(`a <b> & "c".yaml: ${evil.length} nodes`);
    expect(titles.filter((title) => /^n\d/.test(title))).to.deep.equal([]);
  });
});

/** Decodes XML entities. */
function plain(text: string): string {
  const named: Readonly<Record<string, string>> = {
    amp: '&',
    lt: '<',
    gt: '>',
    quot: '"',
    apos: "'",
  };
  return text.replace(
    /&(?:#(\d+)|(\w+));/g,
    (_, code: string | undefined, name: string | undefined) =>
      code === undefined ? (named[name ?? ''] ?? '?') : String.fromCodePoint(Number(code)),
  );
}

/** Lists the elements that are not closed in the right order. */
function unclosed(xml: string): readonly string[] {
  const open: string[] = [];
  for (const [, closes, name = '', , itself] of xml.matchAll(
    /<(\/?)([\w:]+)((?:\s+[\w:-]+="[^"<]*")*)\s*(\/?)>/g,
  )) {
    if (closes === '/' && open.at(-1) === name) open.pop();
    else if (itself !== '/') open.push(name);
  }
  return open;
}
