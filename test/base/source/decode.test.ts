/** Bytes become the text that the user saved, or a failure that names the encoding. */
import { expect } from 'chai';
import { validatePath } from '../../../src/inventory/pipeline.js';
import type { Machine } from '../../../src/base/platform/machine.js';
import { overlay } from '../../../src/base/platform/system.js';
import { positionAt } from '../../../src/base/source/position.js';
import { decodeData, decodeText, decodeVariable } from '../../../src/base/source/decode.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemoryEntry } from '../../support/memory-system.js';

const bytes = (...parts: readonly (string | number)[]): Uint8Array =>
  Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : Buffer.from([part]))),
  );

const utf16 = (text: string): Buffer => Buffer.from(text, 'utf16le');

describe('the decoder', () => {
  const cases = [
    ['UTF-8 with a mark', bytes('\ufeffZürich'), 'Zürich'],
    ['UTF-16LE', utf16('\ufeffZürich🙂'), 'Zürich🙂'],
    ['UTF-16BE', utf16('\ufeffZürich').swap16(), 'Zürich'],
    ['a code page', bytes('Z', 0xfc, 0x80), 'not valid UTF-8 text'],
    ['unmarked UTF-16', utf16('hosts'), 'binary data, not UTF-8 text'],
    ['UTF-32', bytes(0xff, 0xfe, 0, 0, 'a', 0, 0, 0), 'binary data, not UTF-16LE text'],
    ['binary data', bytes('PK', 3, 4, 0, 0), 'binary data, not UTF-8 text'],
    ['truncated UTF-16', bytes(0xff, 0xfe, 'a'), 'not valid UTF-16LE text'],
  ] as const;
  for (const [name, input, expected] of cases)
    it(`reads or names ${name}`, () => {
      const decoded = decodeData(input);
      expect(decoded.ok ? decoded.value.text : decoded.error.reason).to.equal(expected);
    });

  it('takes only UTF-8 for a file that Ansible reads', () => {
    expect(decodeText(utf16('\ufeffa'))).to.deep.equal({
      ok: false,
      error: { reason: 'UTF-16, not UTF-8 text' },
    });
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
    });

  it('are reported at their location in an upstream', () => {
    const system = memorySystem({
      '/net/inventory.yaml': deep,
      '/web/inventory.yaml': 'upstreams: {net: {source: ../net}}\nhosts: []\n',
    });
    const { diagnostics } = validatePath(system, '/web/inventory.yaml');
    const [location] = diagnostics[0]?.related ?? [];
    expect(location?.message).to.include('not valid UTF-8');
    expect(location && positionAt(location.span.source, location.span.start).line).to.equal(3003);
  });

  it('are reported in a state or a values file, without showing its content', async () => {
    const network = 'exports: {a: {type: string}}\nhosts: []\n';
    const state = memorySystem(
      {
        '/net/inventory.yaml': network,
        '/net/.inventory.state.json': bytes('{\n "x": "', 0xe9, '"}'),
      },
      { cwd: '/net' },
    );
    expect((await runCommandLine(state, ['apply'])).stderr).to.include('not valid UTF-8');
    const values = memorySystem(
      { '/net/inventory.yaml': network, '/net/v.json': bytes('{"a":\n "hunter2', 0xe9, '"}') },
      { cwd: '/net' },
    );
    const { stderr } = await runCommandLine(values, ['apply', '--set-file', 'v.json']);
    expect(stderr).to.include('`v.json` is not valid UTF-8');
    expect(stderr).to.not.include('hunter2');
  });
});
