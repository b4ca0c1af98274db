/** Invalid UTF-8: the first invalid byte and its location. */
import { expect } from 'chai';
import fc from 'fast-check';
import { validatePath } from '../../src/pipeline.js';
import { positionAt } from '../../src/source/position.js';
import { decodeUtf8, describeByte } from '../../src/source/utf8.js';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem, type MemoryEntry } from '../support/memory-system.js';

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

describe('bytes that are not UTF-8', () => {
  for (const [name, input, byte, offset] of wrong)
    it(`are located: ${name}`, () => {
      expect(decodeUtf8(input)).to.deep.include({ byte, offset });
    });

  it('are found exactly where the decoder refuses them', () => {
    fc.assert(
      fc.property(
        fc.string({ unit: 'grapheme' }).filter((text) => !text.startsWith('\ufeff')),
        fc.uint8Array(),
        (before, after) => {
          const input = bytes(before, ...after);
          const read = decodeUtf8(input, true);
          if (typeof read === 'string') expect(Buffer.from(read).equals(input)).to.equal(true);
          else {
            const right = Buffer.from(read.text.slice(0, read.offset));
            expect(right.equals(input.subarray(0, right.length))).to.equal(true);
            expect(input[right.length]).to.equal(read.byte);
            expect(() => new TextDecoder('utf-8', { fatal: true }).decode(input)).to.throw();
            expect(read.text.charAt(read.offset)).to.equal('\ufffd');
          }
        },
      ),
    );
  });

  it('are described with their meaning in Latin-1', () => {
    expect(describeByte(0xe9)).to.deep.equal({ name: '0xE9', latin1: 'é' });
    expect(describeByte(0x80)).to.deep.equal({ name: '0x80' });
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
