/**
 * Durations are parsed like Go's `time.ParseDuration`: Go's own test table, and the 64-bit limits.
 */
import { expect } from 'chai';
import { nanosecondsOf } from '../../../src/base/text/duration.js';

const microsecond = 1_000n;
const millisecond = 1_000_000n;
const second = 1_000_000_000n;
const minute = 60n * second;
const hour = 60n * minute;

const right: readonly (readonly [string, bigint])[] = [
  ['0', 0n],
  ['+0', 0n],
  ['-0', 0n],
  ['5s', 5n * second],
  ['+5s', 5n * second],
  ['-5s', -5n * second],
  ['1478s', 1478n * second],
  ['5.0s', 5n * second],
  ['5.6s', 5n * second + 600n * millisecond],
  ['5.s', 5n * second],
  ['.5s', 500n * millisecond],
  ['1.004s', second + 4n * millisecond],
  ['1.0040s', second + 4n * millisecond],
  ['100.00100s', 100n * second + millisecond],
  ['10ns', 10n],
  ['11us', 11n * microsecond],
  ['12µs', 12n * microsecond],
  ['12μs', 12n * microsecond],
  ['13ms', 13n * millisecond],
  ['14s', 14n * second],
  ['15m', 15n * minute],
  ['16h', 16n * hour],
  ['3h30m', 3n * hour + 30n * minute],
  ['10.5s4m', 4n * minute + 10n * second + 500n * millisecond],
  ['-2m3.4s', -(2n * minute + 3n * second + 400n * millisecond)],
  ['1h2m3s4ms5us6ns', hour + 2n * minute + 3n * second + 4n * millisecond + 5n * microsecond + 6n],
  ['39h9m14.425s', 39n * hour + 9n * minute + 14n * second + 425n * millisecond],
  ['52763797000ns', 52_763_797_000n],
  ['0.3333333333333333333h', 20n * minute],
  ['9007199254740993ns', (1n << 53n) + 1n],
  ['9223372036854775807ns', (1n << 63n) - 1n],
  ['9223372036854775.807us', (1n << 63n) - 1n],
  ['9223372036s854ms775us807ns', (1n << 63n) - 1n],
  ['-9223372036854775808ns', -(1n << 63n)],
  ['0.100000000000000000000h', 6n * minute],
  ['0.830103483285477580700h', 49n * minute + 48n * second + 372_539_827n],
  ['0.5ns', 0n],
  ['2562047h', 2_562_047n * hour],
  ['2562047h47m16.854775807s', (1n << 63n) - 1n],
  ['0000000000000000000000000000005s', 5n * second],
];

const wrong: readonly string[] = [
  ...['', '3', '-', 's', '.', '-.', '.s', '+.s', '1d', '1ss', '5 s', ' 5s', '5s ', '5S', '1e3s'],
  ...['1h+5m', '1h-5m', '++5s', '1h 30m', '٥s', '5\u00a0s', 'forever', '5s\n'],
  ...['9223372036854775810ns', '9223372036854775808ns', '-9223372036854775809ns'],
  ...['9223372036854776us', '3000000h', '2562048h', '9999999h', '2562047h47m16.854775808s'],
  ...['9223372036854775.808us', `${'9'.repeat(1000)}s`],
];

describe('the duration', () => {
  for (const [text, nanoseconds] of right)
    it(`${text} is ${nanoseconds} ns`, () => {
      expect(nanosecondsOf(text)).to.equal(nanoseconds);
    });
  for (const text of wrong)
    it(`${JSON.stringify(text).slice(0, 40)} is invalid`, () => {
      expect(nanosecondsOf(text)).to.equal(undefined);
    });
});
