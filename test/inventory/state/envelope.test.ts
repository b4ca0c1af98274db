/**
 * Properties of the state document: it survives a round trip, and applying twice changes nothing.
 */
import fc from 'fast-check';
import { expect } from 'chai';
import { secretRanges } from '../../../src/base/diagnostics/redact.js';
import { nodeToJson } from '../../../src/inventory/model/json.js';
import { changesBetween } from '../../../src/inventory/state/changes.js';
import {
  envelopeText,
  readEnvelope,
  type ExportContent,
  type StateContent,
} from '../../../src/inventory/state/envelope.js';
import { parseSetFile } from '../../../src/inventory/state/supplied-values.js';
import { isKnown } from '../../../src/inventory/state/nodes.js';
import { commandFor } from '../../../src/base/text/own-command.js';
import { publish, type PublishableExport } from '../../../src/inventory/state/publish.js';
import type { State } from '../../../src/inventory/state/state.js';
import { readTerraformState } from '../../../src/inventory/state/terraform.js';
import { readJson } from '../../../src/formats/yaml/read/json.js';
import type { Node } from '../../../src/formats/yaml/node.js';
import type { Source } from '../../../src/base/source/source.js';
import { typeKey } from '../../../src/inventory/types/data.js';
import { builtIn, typeText, unionOf, type Type } from '../../../src/inventory/types/type.js';
import { plainNode, textOf } from '../../support/inventory/arbitrary-nodes.js';
import { sourceOf, read } from '../../support/inventory/json-nodes.js';

const baseType: fc.Arbitrary<Type> = fc.constantFrom<Type>(
  builtIn('string'),
  builtIn('integer'),
  builtIn('ip'),
  builtIn('any'),
  {
    kind: 'enum',
    values: [
      { kind: 'int', value: 2n ** 70n },
      { kind: 'string', value: 'a "b"' },
    ],
  },
);

const anyType: fc.Arbitrary<Type> = fc.letrec<{ type: Type }>((tie) => ({
  type: fc.oneof(
    { depthSize: 'small' },
    baseType,
    tie('type').map((item): Type => ({ kind: 'list', item })),
    tie('type').map((value): Type => ({ kind: 'map', value })),
    fc.tuple(tie('type'), tie('type')).map(([left, right]) => unionOf([left, right])),
    fc
      .uniqueArray(fc.constantFrom('host', '__proto__', 'constructor', 'größe'), { maxLength: 3 })
      .chain((names) =>
        fc
          .tuple(
            ...names.map((name) =>
              fc
                .tuple(tie('type'), fc.boolean())
                .map(([type, required]) => ({ name, required, type })),
            ),
          )
          .map((fields): Type => ({ kind: 'object', fields })),
      ),
    tie('type').map((type): Type => ({
      kind: 'named',
      name: 'VpcId',
      shown: 'network.VpcId',
      type,
    })),
    fc.constant<Type>({
      kind: 'refined',
      base: builtIn('string'),
      constraints: { pattern: '^vpc-[0-9a-f]+$', minLength: 3 },
    }),
  ),
})).type;

const concreteNode = plainNode.filter(isKnown);

const content: fc.Arbitrary<ExportContent> = fc.record({
  value: concreteNode,
  type: anyType,
  sensitive: fc.boolean(),
  origin: fc.constantFrom('declared', 'given'),
});

const names = fc.constantFrom('a', 'B', 'vpc_id', '1x', 'constructor', 'x-y');

const state: fc.Arbitrary<StateContent> = fc.record({
  lineage: fc.string({ unit: 'grapheme' }),
  serial: fc.nat(2 ** 40),
  time: fc.constant('2026-08-01T12:00:00Z'),
  user: fc.constantFrom('anna@build1', undefined),
  tool: fc.string({ unit: 'grapheme' }),
  sourceDigest: fc.constant('sha256:0'),
  exports: fc.dictionary(names, content).map((entries) => new Map(Object.entries(entries))),
});

/** Serializes a state for comparison. */
function serialize({ lineage, serial, time, tool, sourceDigest, exports }: StateContent): string {
  const exportLines = [...exports].map(([name, { value, type, sensitive, origin }]) =>
    [name, textOf(value, true), typeKey(type), typeText(type), sensitive, origin].join(' '),
  );
  return [lineage, serial, time, tool, sourceDigest, ...exportLines.sort()].join('\n');
}

function reread(text: string): State {
  const result = readEnvelope(sourceOf(text));
  if (!result.ok) throw new Error(result.error.message);
  return result.value;
}

describe('a state document', () => {
  it('is read back unchanged, and written again with the same bytes', () => {
    fc.assert(
      fc.property(state, (original) => {
        const text = envelopeText(original);
        const back = reread(text);
        expect(serialize(back)).to.equal(serialize(original));
        expect(envelopeText(back)).to.equal(text);
        expect(changesBetween(original.exports, back.exports)).to.deep.equal([]);
      }),
    );
  });

  it('is ordinary JSON', () => {
    fc.assert(
      fc.property(state, (original) => {
        expect(JSON.parse(envelopeText(original))).to.have.property('format', 2);
      }),
    );
  });

  it('is invalid if it is truncated anywhere, and never loses values silently', () => {
    fc.assert(
      fc.property(state, fc.nat(), (original, seed) => {
        const text = envelopeText(original).trimEnd();
        expect(readEnvelope(sourceOf(text.slice(0, seed % text.length)))).to.have.property(
          'ok',
          false,
        );
      }),
    );
  });

  it('that is foreign or damaged gives an error with a position, never an exception', () => {
    const damaged = fc
      .tuple(state, fc.nat(), fc.constantFrom('', '"', '{', ']', '5', 'null', '\\u0000'))
      .map(([original, offset, by]) => {
        const text = envelopeText(original);
        return text.slice(0, offset % text.length) + by + text.slice((offset % text.length) + 1);
      });
    fc.assert(
      fc.property(fc.oneof(fc.json(), damaged, fc.string()), (text) => {
        for (const result of [readEnvelope(sourceOf(text)), readTerraformState(sourceOf(text))]) {
          if (!result.ok) expect(result.error.span.start).to.be.within(0, text.length);
          else expect(result.value.serial).to.be.at.least(0);
        }
      }),
    );
  });

  it('does not change if the same values are set twice', () => {
    fc.assert(
      fc.property(fc.array(fc.tuple(names, concreteNode, fc.boolean())), state, (rows, before) => {
        const span = { source: sourceOf(''), start: 0, end: 0 };
        const declared = [
          ...new Map(
            rows.map(([name, value, isOwn]) => [
              name,
              {
                name,
                type: builtIn('any'),
                typeSpan: undefined,
                value: isOwn ? value : undefined,
                waits: undefined,
                sensitive: false,
                ...span,
              },
            ]),
          ).values(),
        ] satisfies PublishableExport[];
        const assignments = rows
          .filter(
            ([name], index) =>
              rows.findIndex(([otherName]) => otherName === name) === index &&
              declared.some((each) => each.name === name && each.value === undefined),
          )
          .map(([name, node]) => ({
            name,
            value: { node },
            sensitive: false,
            optional: false,
            ...span,
          }));
        const apply = (previous: State, values: typeof assignments): State => {
          const { value, diagnostics } = publish({
            declared,
            suppliedValues: values,
            withdrawn: [],
            previous,
            command: commandFor(undefined),
          });
          expect(diagnostics).to.deep.equal([]);
          return reread(envelopeText({ ...previous, exports: value.exports }));
        };
        const once = apply(reread(envelopeText({ ...before, exports: new Map() })), assignments);
        expect(changesBetween(once.exports, apply(once, assignments).exports)).to.deep.equal([]);
        expect(changesBetween(once.exports, apply(once, []).exports)).to.deep.equal([]);
      }),
    );
  });

  it('shows exactly the exports that changed, by name', () => {
    fc.assert(
      fc.property(state, state, (left, right) => {
        const changes = changesBetween(left.exports, right.exports);
        const after = new Map(left.exports);
        for (const change of changes) {
          if (change.after === undefined) after.delete(change.name);
          else after.set(change.name, change.after);
        }
        expect(changesBetween(after, right.exports)).to.deep.equal([]);
        expect(changes.map((change) => change.name)).to.deep.equal(
          changes.map((change) => change.name).sort(),
        );
      }),
    );
  });
});

describe('JSON with positions', () => {
  it('is parsed like any JSON', () => {
    fc.assert(
      fc.property(fc.json(), fc.constantFrom('', ' ', '\n\t'), (text, blank) => {
        const spaced = `${blank}${text}${blank}`;
        expect(
          JSON.parse(
            nodeToJson(read(spaced), { unit: '', redact: false, markTemplates: false }, ''),
          ),
        ).to.deep.equal(JSON.parse(text));
      }),
    );
  });

  it('has the position of every value', () => {
    fc.assert(
      fc.property(fc.json(), (text) => {
        const visit = (node: Node): void => {
          expect(textOf(read(text.slice(node.start, node.end)), true)).to.equal(textOf(node, true));
          if (node.kind === 'list') node.items.forEach(visit);
          if (node.kind === 'map')
            node.entries.forEach((entry) => {
              visit(entry.value);
            });
        };
        visit(read(text));
      }),
    );
  });

  const numbers: readonly [string, string][] = [
    ['0', 'int 0'],
    ['-0', 'int 0'],
    ['-0.0', 'float -0'],
    ['1.0', 'float 1'],
    ['1e2', 'float 100'],
    ['12345678901234567890', 'int 12345678901234567890'],
    ['9007199254740993', 'int 9007199254740993'],
    ['0.1', 'float 0.1'],
  ];
  for (const [text, expected] of numbers)
    it(`reads ${text} as ${expected}`, () => {
      expect(textOf(read(text), true)).to.equal(expected);
    });

  const faults: readonly [string, string, number][] = [
    ['', 'unexpected end of file', 0],
    ['[1, 2', 'unexpected end of file', 5],
    ['[1,]', 'expected a value after `,`', 3],
    ['{"a": 1,}', 'expected a value after `,`', 8],
    ['{a: 1}', 'expected a key in double quotes', 1],
    ['{"a" 1}', 'expected `:`', 5],
    ['{"a": 1 "b": 2}', 'expected `,` or `}`', 8],
    ['{"a": 1, "a": 2}', 'the key `a` is set twice in one map', 9],
    ['01', 'unexpected text after the value', 1],
    ['[1 /* c */]', 'expected `,` or `]`', 3],
    ['// c\n1', 'expected a value', 0],
    ['-Infinity', 'expected a value', 0],
    ['1.', 'expected a value', 0],
    ['+1', 'expected a value', 0],
    ['NaN', 'expected a value', 0],
    ['1e999', 'the number is too large', 0],
    ['"a\nb"', 'the string is not closed, or contains a character that JSON does not allow', 0],
    ['"\\x"', 'the string is not closed, or contains a character that JSON does not allow', 0],
    ['"\\ud800"', 'the string contains half of a surrogate pair', 0],
    ['1 2', 'unexpected text after the value', 2],
    ['nulls', 'expected a value', 0],
    ['['.repeat(200), 'values are nested more than 100 levels deep', 101],
  ];
  for (const [text, message, offset] of faults) {
    it(`rejects ${JSON.stringify(text.slice(0, 20))}: ${message}`, () => {
      const result = readJson(sourceOf(text));
      if (result.ok) throw new Error('it was read');
      expect([result.error.message, result.error.span.start]).to.deep.equal([message, offset]);
    });
  }
});

describe('excerpts of files with secret values', () => {
  const sourceIn = (result: ReturnType<typeof readEnvelope | typeof parseSetFile>): Source => {
    if ('ok' in result) return result.ok ? result.value.source : result.error.span.source;
    return (result.value[0] ?? result.diagnostics[0]?.span ?? expect.fail('nothing read')).source;
  };
  /** Returns the text that remains visible in an excerpt of each line. */
  const visibleText = (text: string, read: typeof readEnvelope | typeof parseSetFile): string => {
    const source = sourceIn(read(sourceOf(text)));
    let start = 0;
    return text
      .split('\n')
      .map((line) => {
        const from = start;
        start += line.length + 1;
        return secretRanges(source, from, from + line.length).reduceRight(
          (left, range) => `${left.slice(0, range.start - from)}█${left.slice(range.end - from)}`,
          line,
        );
      })
      .join('\n');
  };
  const state =
    '{"format": 1, "lineage": "l", "serial": 1, "time": "t", "tool": "x", "source": "s",\n"exports": {"k": {"type": "string", "value": "hunter2", "origin": "given"}}}';
  const terraform =
    '{"version": 4, "serial": 1, "lineage": "l", "outputs": {"k": {"value": "hunter2",\n"type": "string"}}}';
  it('show no values', () => {
    expect(visibleText(state, readEnvelope)).to.equal(state.replace('"hunter2"', '█'));
    expect(visibleText(terraform, readTerraformState)).to.equal(
      terraform.replace('"hunter2"', '█'),
    );
    expect(visibleText('{"k": "hunter2",\n"l": [1]}', parseSetFile)).to.equal('{"k": █,\n"l": █}');
    expect(
      visibleText('{"k": {"sensitive": true, "type": "string", "value": "hunter2"}}', parseSetFile),
    ).to.equal('{"k": {"sensitive": true, "type": "string", "value": █}}');
  });
  it('show nothing of invalid files', () => {
    for (const read of [readEnvelope, readTerraformState, parseSetFile]) {
      expect(visibleText('{"version": 1, "k":\n"hunter2" x}', read)).to.equal('█\n█');
    }
    expect(visibleText(state.replace('"serial": 1', '"serial": -1'), readEnvelope)).to.equal(
      '█\n█',
    );
    expect(visibleText(state.replace('"format": 1', '"format": 3'), readEnvelope)).to.equal('█\n█');
    expect(
      visibleText(terraform.replace('"version": 4', '"version": 3'), readTerraformState),
    ).to.equal('█\n█');
  });
});
