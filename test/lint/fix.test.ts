/**
 * `lint --fix`: what it removes from each fixture (`test/fixtures/lint/<case>/fixed.txt`), that Ansible gets the same before and
 * after, that a second run finds nothing, and how files are written.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { emitList } from '../../src/ansible/list.js';
import { fixInventory } from '../../src/lint/fix.js';
import { lintOptionsFor } from '../../src/lint/neighbours.js';
import { lint } from '../../src/lint/lint.js';
import { editsFor } from '../../src/lint/removal-edits.js';
import { validatePath, type Resolution } from '../../src/pipeline.js';
import { parseDocument } from '../../src/syntax/parse.js';
import { edited } from '../../src/text/edits.js';
import { placeOf } from '../../src/text/position.js';
import { draft, draftText, type Draft } from '../support/arbitrary-inventories.js';
import { expectGolden, fixtureFolder, systemIn } from '../support/golden.js';
import { memorySystem } from '../support/memory-system.js';

const path = '/inventory.yaml';
describe('lint --fix removes', () => {
  for (const name of readdirSync(fixtureFolder('lint'))) {
    it(name, () => {
      const folder = fixtureFolder('lint', name);
      const request = join(folder, 'request.json');
      const { file = 'inventory.yaml', consumers = [] } = existsSync(request)
        ? (JSON.parse(readFileSync(request, 'utf8')) as { file?: string; consumers?: string[] })
        : {};
      const { files, done } = fixInventory(
        systemIn(folder),
        join(folder, file),
        consumers.map((consumer) => join(folder, consumer)),
      );
      const told = done.map(({ span: at, title }) => `${placeOf(at)}: ${title}\n`).join('');
      expectGolden(
        join(folder, 'fixed.txt'),
        told + files.map((file) => `== ${file.name}\n${file.after}`).join(''),
        folder,
      );
    });
  }
});

/** An inventory with one unused tag; the rest of its text must not change. */
function without(text: string): string {
  const { files } = fixInventory(memorySystem({ [path]: text }), path, []);
  return files[0]?.after ?? text;
}

const host = 'hosts: [{name: gena, tags: [home]}]\n';

const layouts: readonly (readonly [string, string, string])[] = [
  [
    'the comment above goes with its key',
    'tags:\n  home: {}\n\n  # gone\n  net: {}\n',
    'tags:\n  home: {}\n',
  ],
  [
    'a comment that may head several keys stays',
    'tags:\n  # places\n  net: {}\n  home: {}\n',
    'tags:\n  # places\n  home: {}\n',
  ],
  [
    'a comment above several keys goes with all of them',
    'tags:\n  home: {}\n\n  # gone\n  net: {}\n  isp: {}\n\n  # more\n',
    'tags:\n  home: {}\n\n  # more\n',
  ],
  [
    'a comment behind a key goes with it',
    'tags:\n  net: {} # gone\n  home: {} # stays\n',
    'tags:\n  home: {} # stays\n',
  ],
  [
    'comments inside it go with it',
    'tags:\n  net:\n    # order\n    order: 20\n    # nothing more\n\n  # here\n  home: {}\n',
    'tags:\n  # here\n  home: {}\n',
  ],
  [
    'one blank line stays between the others',
    'tags:\n  home: {}\n\n  net: {}\n\n  # the end\n',
    'tags:\n  home: {}\n\n  # the end\n',
  ],
  [
    'what is said of the file stays apart',
    '# the head\nvars: {}\n\ntags: {home: {}}\n',
    '# the head\n\ntags: {home: {}}\n',
  ],
  ['CRLF stays', 'tags:\r\n  net: {}\r\n  home: {}\r\n', 'tags:\r\n  home: {}\r\n'],
  ['in braces', 'tags: {net: {}, home: {}, isp: {}}\n', 'tags: {home: {}}\n'],
  ['several in braces', 'tags: {a: {}, b: {}, home: {}, c: {}, d: {}}\n', 'tags: {home: {}}\n'],
  [
    'in braces over lines',
    'tags: {\n  net: {},\n  home: {},\n  isp: {}\n}\n',
    'tags: {\n  home: {}\n}\n',
  ],
  [
    'not where a comment stands in braces',
    'tags: {\n  net: {}, # about net\n  home: {}\n}\n',
    'tags: {\n  net: {}, # about net\n  home: {}\n}\n',
  ],
  [
    'a section that is left empty goes, too',
    'tags: {home: {}}\nservices:\n  # gone\n  old: {order: 1, binaries: {a: {type: deb, package: a}}}\n',
    'tags: {home: {}}\n',
  ],
  [
    'what is only commented out stays',
    'tags: {home: {}}\nvars:\n  # a: 1\n',
    'tags: {home: {}}\nvars:\n  # a: 1\n',
  ],
  [
    'a comment behind an empty section is of what follows',
    'vars:\n# the tags\ntags: {home: {}}\n',
    '# the tags\ntags: {home: {}}\n',
  ],
  [
    'an anchor that an alias needs stays',
    'tags:\n  net: {vars: &v {a: 1}}\n  home: {vars: *v}\n',
    'tags:\n  net: {vars: &v {a: 1}}\n  home: {vars: *v}\n',
  ],
  [
    'a block scalar goes whole',
    'tags:\n  home: {order: 1, vars: {motd: hi}}\nvars:\n  motd: |\n    one\n    # two\n\n    three\n  a: 1\n',
    'tags:\n  home: {order: 1, vars: {motd: hi}}\nvars:\n  a: 1\n',
  ],
  [
    'what is left of a map is an empty map',
    'tags:\n  home: {order: 1, vars: {m: {a: 1}, n: 0}}\nvars:\n  m:\n    a: 2 # two\n  n: !replace\n    x: 1\n',
    'tags:\n  home: {order: 1, vars: {m: {a: 1}, n: 0}}\n',
  ],
  [
    'a comment that silences nothing goes alone',
    'tags:\n  home: {} # inventory-script: ignore lint/unused-tag -- no more\n  # inventory-script: ignore lint/unused-tag\n',
    'tags:\n  home: {}\n',
  ],
  [
    'one code of a comment goes',
    'tags:\n  home: {}\n  # inventory-script: ignore lint/unused-tag, lint/unused-service -- why\n  net: {}\n',
    'tags:\n  home: {}\n  # inventory-script: ignore lint/unused-tag -- why\n  net: {}\n',
  ],
  [
    'an order of keys that plays may loop over stays',
    'tags:\n  home: {order: 1, vars: {m: {b: 3, a: 4}}}\nvars:\n  m: {a: 1, b: 2}\n',
    'tags:\n  home: {order: 1, vars: {m: {b: 3, a: 4}}}\nvars:\n  m: {a: 1, b: 2}\n',
  ],
];

describe('lint --fix keeps the layout', () => {
  for (const [name, text, after] of layouts) {
    it(name, () => {
      const end = text.includes('\r\n') ? host.replace('\n', '\r\n') : host;
      const [before, expected] = text.startsWith('# the head')
        ? [text + end, after + end]
        : [end + text, end + after];
      expect(without(before)).to.equal(expected);
    });
  }
});

function listOf({ resolved }: Resolution, kept: Resolution): string {
  const only = <T>(
    all: ReadonlyMap<string, T>,
    there: ReadonlyMap<string, unknown>,
  ): ReadonlyMap<string, T> => new Map([...all].filter(([name]) => there.has(name)));
  const { inventory } = resolved;
  const { tags, services } = kept.resolved.inventory;
  return [
    ...emitList(
      {
        ...resolved,
        inventory: {
          ...inventory,
          tags: only(inventory.tags, tags),
          services: only(inventory.services, services),
        },
      },
      false,
    ),
  ].join('');
}

/** The same inventory in lines, a variable each, with comments that must stay. */
function inLines(given: Draft): string {
  const lines = ['# head', '', 'vars:', ...pairsOf(given.vars, 2), '', '# the tags', '', 'tags:'];
  for (const [position, tag] of given.tags.entries()) {
    lines.push(
      `  ${tag.name}: # tag`,
      `    order: ${tag.order}`,
      `    includes: [${tag.includes.map((include) => given.tags[include]?.name ?? '').join(', ')}]`,
      '    vars:',
      ...pairsOf(tag.vars, 6),
    );
    const services = given.services.flatMap((service, index) =>
      service.tag === position
        ? [`      s${index}: ${service.isAbsent ? '{state: absent}' : '{}'}`]
        : [],
    );
    if (services.length > 0) lines.push('    services:', ...services);
  }
  lines.push(
    'services:',
    ...given.services.map(
      (_, index) =>
        `  s${index}: {order: ${index}, binaries: {tool: {type: deb, package: p${index}}}}`,
    ),
    '# the hosts',
    'hosts:',
  );
  for (const host of given.hosts) {
    lines.push(
      `  - name: ${host.name} # host`,
      `    tags: [${host.tags.map((tag) => given.tags[tag]?.name ?? '').join(', ')}]`,
    );
    if (host.transport !== undefined) lines.push(`    transport: ${host.transport}`);
    if (host.vars !== undefined) lines.push('    vars:', ...pairsOf(host.vars, 6));
  }
  return `${lines.join('\n')}\n\n# end\n`.replace(/^hosts:\n\n/m, 'hosts: []\n\n');
}

function pairsOf(vars: string, indent: number): string[] {
  const { root } = parseDocument({ path, name: path, text: vars }).value;
  if (root?.kind !== 'map') throw new Error(vars);
  const { entries } = root;
  return entries.flatMap((entry, index) => {
    const text = vars
      .slice(entry.start, entries[index + 1]?.start ?? vars.length - 1)
      .replace(/,\s*$/, '');
    return [`${' '.repeat(indent)}${text} # value`];
  });
}

/** Host variables as plain data, so that the order of keys does not matter. */
function dataOf({ resolved }: Resolution): unknown {
  return (
    JSON.parse(
      [...emitList(resolved, true)].join('').replace(/(?<=[:[,] )-?\d[\d.e+-]*(?=[,}\]])/g, '"$&"'),
    ) as { _meta: unknown }
  )._meta;
}

describe('for any inventory', () => {
  for (const [layout, textOf] of [
    ['in braces', draftText],
    ['in lines', inLines],
  ] as const) {
    it(`--fix does not change the output, and a second run does not change anything: ${layout}`, function () {
      this.timeout(120_000);
      let [fixed, valid] = [0, 0];
      fc.assert(
        fc.property(draft, (given) => {
          const text = textOf(given);
          const system = memorySystem({ [path]: text });
          const before = validatePath(system, path);
          const { files, resolution, done } = fixInventory(system, path, []);
          if (!before.valid) {
            expect(files).to.deep.equal([]);
            return;
          }
          valid++;
          fixed += done.length;
          const after = files[0]?.after ?? text;
          const again = validatePath(memorySystem({ [path]: after }), path);
          expect(again.valid).to.equal(true);
          expect(listOf(again, again)).to.equal(listOf(before, again));
          expect(listOf(resolution, resolution)).to.equal(listOf(again, again));
          expect(fixInventory(memorySystem({ [path]: after }), path, []).files).to.deep.equal([]);
          if (layout === 'in lines')
            for (const comment of ['# head', '# the tags', '# the hosts', '# end'])
              expect(after).to.include(comment);
        }),
        { numRuns: 40 },
      );
      expect(valid).to.be.greaterThan(15);
      expect(fixed).to.be.greaterThan(50);
    });
  }

  it('removing redundant values does not change the output, one by one or all together', function () {
    this.timeout(120_000);
    let told = 0;
    fc.assert(
      fc.property(draft, (given) => {
        const system = memorySystem({ [path]: inLines(given) });
        const before = validatePath(system, path);
        if (!before.valid) return;
        const idle = lint(before, lintOptionsFor(system, before, [])).filter(
          ({ diagnostic: { code } }) =>
            code === 'lint/overridden-value' || code === 'lint/redundant-value',
        );
        told += idle.length;
        for (const some of [...idle.map((each) => [each]), idle]) {
          const edits = editsFor(
            some.flatMap(({ fix }) => fix?.removals ?? []),
            before.loaded.workspace.documents,
          );
          const after = validatePath(
            memorySystem({ [path]: edited(inLines(given), edits ?? []) }),
            path,
          );
          expect(edits).to.not.equal(undefined);
          expect(dataOf(after)).to.deep.equal(dataOf(before));
        }
      }),
      { numRuns: 150 },
    );
    expect(told).to.be.greaterThan(0);
  });
});
