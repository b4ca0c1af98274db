/**
 * `lint --fix`: what it removes from each fixture (`test/fixtures/lint/<case>/fixed.txt`), that Ansible gets the same before and
 * after, that a second run finds nothing, and how files are written.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { emitList } from '../../src/ansible/output/list.js';
import { fixInventory } from '../../src/lint/fix.js';
import { lintOptionsFor } from '../../src/lint/neighbours.js';
import { lint } from '../../src/lint/lint.js';
import { editsFor } from '../../src/lint/removal-edits.js';
import { validatePath, type Resolution } from '../../src/inventory/pipeline.js';
import { parseDocument } from '../../src/formats/yaml/read/parse.js';
import { edited } from '../../src/base/source/edits.js';
import { formatLocation } from '../../src/base/source/position.js';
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
      const summary = done.map(({ span, title }) => `${formatLocation(span)}: ${title}\n`).join('');
      expectGolden(
        join(folder, 'fixed.txt'),
        summary + files.map((file) => `== ${file.name}\n${file.after}`).join(''),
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
    'removes the comment above a removed key',
    'tags:\n  home: {}\n\n  # gone\n  net: {}\n',
    'tags:\n  home: {}\n',
  ],
  [
    'keeps a comment that may describe several keys',
    'tags:\n  # places\n  net: {}\n  home: {}\n',
    'tags:\n  # places\n  home: {}\n',
  ],
  [
    'removes a comment above several keys if all are removed',
    'tags:\n  home: {}\n\n  # gone\n  net: {}\n  isp: {}\n\n  # more\n',
    'tags:\n  home: {}\n\n  # more\n',
  ],
  [
    'removes the trailing comment of a removed key',
    'tags:\n  net: {} # gone\n  home: {} # stays\n',
    'tags:\n  home: {} # stays\n',
  ],
  [
    'removes the comments inside a removed entry',
    'tags:\n  net:\n    # order\n    order: 20\n    # nothing more\n\n  # here\n  home: {}\n',
    'tags:\n  # here\n  home: {}\n',
  ],
  [
    'keeps one blank line between the remaining entries',
    'tags:\n  home: {}\n\n  net: {}\n\n  # the end\n',
    'tags:\n  home: {}\n\n  # the end\n',
  ],
  [
    "keeps the file's header comment separate",
    '# the head\nvars: {}\n\ntags: {home: {}}\n',
    '# the head\n\ntags: {home: {}}\n',
  ],
  ['CRLF stays', 'tags:\r\n  net: {}\r\n  home: {}\r\n', 'tags:\r\n  home: {}\r\n'],
  ['in braces', 'tags: {net: {}, home: {}, isp: {}}\n', 'tags: {home: {}}\n'],
  ['several in braces', 'tags: {a: {}, b: {}, home: {}, c: {}, d: {}}\n', 'tags: {home: {}}\n'],
  [
    'edits a multi-line flow map',
    'tags: {\n  net: {},\n  home: {},\n  isp: {}\n}\n',
    'tags: {\n  home: {}\n}\n',
  ],
  [
    'skips a flow map that contains a comment',
    'tags: {\n  net: {}, # about net\n  home: {}\n}\n',
    'tags: {\n  net: {}, # about net\n  home: {}\n}\n',
  ],
  [
    'removes a section that becomes empty',
    'tags: {home: {}}\nservices:\n  # gone\n  old: {order: 1, binaries: {a: {type: deb, package: a}}}\n',
    'tags: {home: {}}\n',
  ],
  [
    'keeps commented-out lines',
    'tags: {home: {}}\nvars:\n  # a: 1\n',
    'tags: {home: {}}\nvars:\n  # a: 1\n',
  ],
  [
    'attributes a comment after an empty section to the next section',
    'vars:\n# the tags\ntags: {home: {}}\n',
    '# the tags\ntags: {home: {}}\n',
  ],
  [
    'keeps an anchor that an alias needs',
    'tags:\n  net: {vars: &v {a: 1}}\n  home: {vars: *v}\n',
    'tags:\n  net: {vars: &v {a: 1}}\n  home: {vars: *v}\n',
  ],
  [
    'removes a whole block scalar',
    'tags:\n  home: {order: 1, vars: {motd: hi}}\nvars:\n  motd: |\n    one\n    # two\n\n    three\n  a: 1\n',
    'tags:\n  home: {order: 1, vars: {motd: hi}}\nvars:\n  a: 1\n',
  ],
  [
    'leaves an empty map if all keys are removed',
    'tags:\n  home: {order: 1, vars: {m: {a: 1}, n: 0}}\nvars:\n  m:\n    a: 2 # two\n  n: !replace\n    x: 1\n',
    'tags:\n  home: {order: 1, vars: {m: {a: 1}, n: 0}}\n',
  ],
  [
    'removes only the comment if it silences nothing',
    'tags:\n  home: {} # inventory-script: ignore lint/unused-tag -- no more\n  # inventory-script: ignore lint/unused-tag\n',
    'tags:\n  home: {}\n',
  ],
  [
    'removes a single code from a comment',
    'tags:\n  home: {}\n  # inventory-script: ignore lint/unused-tag, lint/unused-service -- why\n  net: {}\n',
    'tags:\n  home: {}\n  # inventory-script: ignore lint/unused-tag -- why\n  net: {}\n',
  ],
  [
    'keeps the order of keys that plays may loop over',
    'tags:\n  home: {order: 1, vars: {m: {b: 3, a: 4}}}\nvars:\n  m: {a: 1, b: 2}\n',
    'tags:\n  home: {order: 1, vars: {m: {b: 3, a: 4}}}\nvars:\n  m: {a: 1, b: 2}\n',
  ],
];

describe('lint --fix, preserving the layout,', () => {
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

function listOf({ resolved }: Resolution, fixedResolution: Resolution): string {
  const only = <T>(
    definitions: ReadonlyMap<string, T>,
    remaining: ReadonlyMap<string, unknown>,
  ): ReadonlyMap<string, T> => new Map([...definitions].filter(([name]) => remaining.has(name)));
  const { inventory } = resolved;
  const { tags, services } = fixedResolution.resolved.inventory;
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

/** Formats an inventory with one variable per line, and with comments that must be preserved. */
function inLines(sample: Draft): string {
  const lines = ['# head', '', 'vars:', ...pairsOf(sample.vars, 2), '', '# the tags', '', 'tags:'];
  for (const [position, tag] of sample.tags.entries()) {
    lines.push(
      `  ${tag.name}: # tag`,
      `    order: ${tag.order}`,
      `    includes: [${tag.includes.map((include) => sample.tags[include]?.name ?? '').join(', ')}]`,
      '    vars:',
      ...pairsOf(tag.vars, 6),
    );
    const services = sample.services.flatMap((service, index) =>
      service.tag === position
        ? [`      s${index}: ${service.isAbsent ? '{state: absent}' : '{}'}`]
        : [],
    );
    if (services.length > 0) lines.push('    services:', ...services);
  }
  lines.push(
    'services:',
    ...sample.services.map(
      (_, index) =>
        `  s${index}: {order: ${index}, binaries: {tool: {type: deb, package: p${index}}}}`,
    ),
    '# the hosts',
    'hosts:',
  );
  for (const host of sample.hosts) {
    lines.push(
      `  - name: ${host.name} # host`,
      `    tags: [${host.tags.map((tag) => sample.tags[tag]?.name ?? '').join(', ')}]`,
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
      let [fixed, valid] = [0, 0];
      fc.assert(
        fc.property(draft, (sample) => {
          const text = textOf(sample);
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
    let removedCount = 0;
    fc.assert(
      fc.property(draft, (sample) => {
        const system = memorySystem({ [path]: inLines(sample) });
        const before = validatePath(system, path);
        if (!before.valid) return;
        const idle = lint(before, lintOptionsFor(system, before, [])).filter(
          ({ diagnostic: { code } }) =>
            code === 'lint/overridden-value' || code === 'lint/redundant-value',
        );
        removedCount += idle.length;
        for (const subset of [...idle.map((each) => [each]), idle]) {
          const edits = editsFor(
            subset.flatMap(({ fix }) => fix?.removals ?? []),
            before.loaded.workspace.documents,
          );
          const after = validatePath(
            memorySystem({ [path]: edited(inLines(sample), edits ?? []) }),
            path,
          );
          expect(edits).to.not.equal(undefined);
          expect(dataOf(after)).to.deep.equal(dataOf(before));
        }
      }),
      { numRuns: 150 },
    );
    expect(removedCount).to.be.greaterThan(0);
  });
});
