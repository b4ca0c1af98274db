/** Bytes become the text that the user saved, or a failure that names the encoding. */
import { expect } from 'chai';
import fc from 'fast-check';
import { validatePath } from '../../../src/inventory/pipeline.js';
import type { Machine } from '../../../src/base/platform/machine.js';
import { overlay } from '../../../src/base/platform/system.js';
import { positionAt } from '../../../src/base/source/position.js';
import {
  decodeLeniently,
  decodeText,
  decodeVariable,
  type InvalidByte,
} from '../../../src/base/source/decode.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemoryEntry } from '../../support/memory-system.js';

const bytes = (...parts: readonly (string | number)[]): Uint8Array =>
  Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from([part]))),
  );

const wrong: readonly (readonly [string, Uint8Array, byte: number, offset: number])[] = [
  ['a byte of Latin-1', bytes('é🙂 a: ', 0xe9, ' b'), 0xe9, 7],
  ['a stray continuation byte', bytes('a', 0x80), 0x80, 1],
  ['half a character at the end', bytes('a', 0xc3), 0xc3, 1],
  ['half a character before another', bytes('a', 0xe2, 0x82, 'b'), 0xe2, 1],
  ['an overlong form', bytes(0xc0, 0xaf), 0xc0, 0],
  ['a longer overlong form', bytes('é', 0xe0, 0x80, 0xaf), 0xe0, 1],
  ['half of a surrogate pair', bytes('x', 0xed, 0xa0, 0x80), 0xed, 1],
  ['beyond Unicode', bytes('x', 0xf4, 0x90, 0x80, 0x80), 0xf4, 1],
  ['a byte that is never used', bytes('x', 0xff), 0xff, 1],
  ['after a byte-order mark', bytes('\ufeffa', 0xe9), 0xe9, 1],
];

function findInvalid(input: Uint8Array): InvalidByte | undefined {
  const decoded = decodeText(input);
  return decoded.ok ? undefined : decoded.error.invalid;
}

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

describe('the decoder', () => {
  const all = { utf16: true, windows1252: true };
  const cases = [
    ['UTF-8 with a mark', bytes('\ufeffZürich'), {}, 'Zürich'],
    ['UTF-16LE', utf16('\ufeffZürich🙂'), all, 'Zürich🙂'],
    ['UTF-16BE', utf16('\ufeffZürich').swap16(), all, 'Zürich'],
    ['Windows-1252', bytes('Z', 0xfc, 0x80, 0x96, 0x9f), all, 'Zü€–Ÿ'],
    ['UTF-16 that is not accepted', utf16('\ufeffa'), {}, 'UTF-16, not UTF-8 text'],
    ['unmarked UTF-16', utf16('hosts'), all, 'UTF-16 without a byte-order mark, not UTF-8 text'],
    ['UTF-32', bytes(0xff, 0xfe, 0, 0, 'a', 0, 0, 0), all, 'UTF-32, not UTF-8 text'],
    ['binary data', bytes('PK', 3, 4, 0, 0), all, 'binary data, not UTF-8 text'],
    ['mixed encodings', bytes('ü', 0xfc), all, 'not valid UTF-8 text'],
    ['Latin-1 after a mark', bytes('\ufeffa', 0xfc), all, 'not valid UTF-8 text'],
    ['a byte that Windows-1252 lacks', bytes('a', 0x81), all, 'not valid UTF-8 text'],
    [
      'truncated UTF-16',
      bytes(0xff, 0xfe, 'a'),
      all,
      'not valid UTF-16 text, although it starts with its byte-order mark',
    ],
  ] as const;
  for (const [name, input, encodings, expected] of cases)
    it(`reads or names ${name}`, () => {
      const decoded = decodeText(input, encodings);
      expect(decoded.ok ? decoded.value.text : decoded.error.reason).to.equal(expected);
    });

  it('refuses a variable whose bytes were lost', () => {
    const results = ['Z\ufffdrich', 'Z\udcfcrich', '\ufeffZürich🙂'].map(decodeVariable);
    expect(results.map((result) => result.ok && result.value)).to.deep.equal([
      false,
      false,
      'Zürich🙂',
    ]);
  });
});

describe('values for apply', () => {
  async function apply(args: readonly string[], input: Uint8Array): Promise<string> {
    const memory = memorySystem(
      { '/net/inventory.yaml': 'exports: {a: {type: string}}\nhosts: []\n', '/net/v.json': input },
      { cwd: '/net', env: { A: Buffer.from(input).toString() } },
    );
    const readInput = (() => input) as unknown as Machine['readInput'];
    const system = overlay(memory, { machine: () => ({ ...memory.machine(), readInput }) });
    const { exitCode, stderr } = await runCommandLine(system, ['apply', ...args]);
    return exitCode === 0
      ? (await runCommandLine(system, ['exports', 'a', '--json'])).stdout
      : stderr;
  }

  const json = '{"a": "Zürich"}\r\n';
  const forms = [
    [['--set-file', '-'], json],
    [['--set-file', 'v.json'], json],
    [['--set', 'a=-'], 'Zürich\r\n'],
  ] as const;
  for (const [args, text] of forms)
    it(`are read in UTF-16 and with a mark, and refused in Latin-1: ${args.join(' ')}`, async () => {
      expect(await apply(args, utf16(`\ufeff${text}`))).to.equal('"Zürich"\n');
      expect(await apply(args, bytes(`\ufeff${text}`))).to.equal('"Zürich"\n');
      expect(await apply(args, Buffer.from(text, 'latin1'))).to.include('not valid UTF-8');
    });

  it('are refused in a Latin-1 variable', async () => {
    expect(await apply(['--set-env', 'a=A'], bytes('Z', 0xfc))).to.include('not valid UTF-8');
  });
});

describe('bytes that are not UTF-8', () => {
  for (const [name, input, byte, offset] of wrong)
    it(`are located: ${name}`, () => {
      expect(findInvalid(input)).to.deep.include({
        name: `0x${byte.toString(16).toUpperCase()}`,
        offset,
      });
    });

  it('are found exactly where the decoder refuses them', () => {
    fc.assert(
      fc.property(
        fc.string({ unit: 'grapheme' }).map((text) => `a${text.replaceAll('\0', '')}`),
        fc.uint8Array({ min: 1 }),
        (before, after) => {
          const input = bytes(before, ...after);
          const read = findInvalid(input);
          if (read === undefined)
            expect(Buffer.from(decodeLeniently(input)).equals(input)).to.equal(true);
          else {
            const right = Buffer.from(read.text.slice(0, read.offset));
            expect(right.equals(input.subarray(0, right.length))).to.equal(true);
            expect(input[right.length]).to.equal(Number(read.name));
            expect(() => new TextDecoder('utf-8', { fatal: true }).decode(input)).to.throw();
            expect(read.text.charAt(read.offset)).to.equal('\ufffd');
          }
        },
      ),
    );
  });

  it('are described with their meaning in Latin-1', () => {
    expect(findInvalid(bytes(0xe9))).to.deep.include({ name: '0xE9', latin1: 'é' });
    expect(findInvalid(bytes(0x80))).to.deep.include({ name: '0x80', latin1: undefined });
  });

  const lines = Array.from({ length: 3000 }, (_, index) => `  v${index}: größe`).join('\n');
  const deep = bytes(`hosts: []\nvars:\n${lines}\n  last: caf`, 0xe9, ' x\n');
  const files: readonly (readonly [string, Readonly<Record<string, MemoryEntry>>, string])[] = [
    ['the inventory', { '/n/inventory.yaml': deep }, '/n/inventory.yaml'],
    [
      'an included file',
      { '/n/inventory.yaml': 'include: [more.yaml]\nhosts: []\n', '/n/more.yaml': deep },
      '/n/more.yaml',
    ],
    [
      'a service file',
      {
        '/n/inventory.yaml': 'services: {app: {order: 1, file: app.yaml}}\nhosts: []\n',
        '/n/app.yaml': deep,
      },
      '/n/app.yaml',
    ],
  ];
  for (const [name, entries, path] of files)
    it(`are reported at their location in ${name}`, () => {
      const { diagnostics } = validatePath(memorySystem(entries), '/n/inventory.yaml');
      const [fault, ...otherFaults] = diagnostics.filter(
        (diagnostic) => diagnostic.code === 'load/not-text',
      );
      expect(otherFaults).to.deep.equal([]);
      expect(fault?.span.source.path).to.equal(path);
      expect(fault && positionAt(fault.span.source, fault.span.start)).to.deep.include({
        line: 3003,
        column: 12,
      });
      expect(fault?.message).to.include('0xE9');
      expect(fault?.help).to.include('`é`');
    });

  it('are reported at their location in an upstream', () => {
    const system = memorySystem({
      '/net/inventory.yaml': deep,
      '/web/inventory.yaml': 'upstreams: {net: {source: ../net}}\nhosts: []\n',
    });
    const { diagnostics } = validatePath(system, '/web/inventory.yaml');
    const [location] = diagnostics[0]?.related ?? [];
    expect(location?.message).to.include('0xE9');
    expect(location && positionAt(location.span.source, location.span.start).line).to.equal(3003);
  });

  it('are reported at their location in a state or a values file, without showing its content', async () => {
    const network = 'exports: {a: {type: string}}\nhosts: []\n';
    const state = memorySystem(
      {
        '/net/inventory.yaml': network,
        '/net/.inventory.state.json': bytes('{\n "x": "', 0xe9, '"}'),
      },
      { cwd: '/net' },
    );
    expect((await runCommandLine(state, ['apply'])).stderr).to.include('byte 0xE9 at 2:8');
    const values = memorySystem(
      { '/net/inventory.yaml': network, '/net/v.json': bytes('{"a":\n "hunter2', 0xe9, '"}') },
      { cwd: '/net' },
    );
    const { stderr } = await runCommandLine(values, ['apply', '--set-file', 'v.json']);
    expect(stderr).to.include('v.json:2:10: error:').and.include('byte 0xE9');
    expect(stderr).to.not.include('hunter2');
  });
});
