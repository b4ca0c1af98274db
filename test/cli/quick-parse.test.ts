/** The quick parser of command lines may give up, but never disagrees with yargs. */
import { expect } from 'chai';
import fc from 'fast-check';
import { flagsOf } from '../../src/cli/arguments/known-flags.js';
import { quickParse } from '../../src/cli/arguments/quick-parse.js';
import type { ParsedArguments } from '../../src/cli/arguments/read-options.js';
import { yargsParse } from '../../src/cli/arguments/yargs-parse.js';
import { commands } from '../../src/cli/commands.js';

const texts = [
  'a',
  'a,b',
  'a.b',
  'a b',
  'a=b',
  '007',
  '1e3',
  '-1',
  'true',
  'help',
  'json',
  '"a"',
  "'a'",
  'a\nb',
  '',
];

describe('the quick parser of command lines', () => {
  for (const command of commands.filter(({ name }) => name !== ''))
    it(`agrees with yargs on ${command.name}`, async () => {
      const flags = [...flagsOf(command)];
      const names = [...flags.map(([name]) => name), ...Object.keys(command.operands)];
      const text = fc.constantFrom(
        ...texts,
        ...Object.values(command.operands).flatMap(({ values = {} }) => Object.keys(values)),
      );
      const flag = fc.constantFrom(
        ...flags.flatMap(([name, { short }]) => [`--${name}`, `-${short ?? 'x'}`]),
      );
      const word = fc.oneof(
        text,
        text,
        flag,
        flag,
        fc.tuple(flag, text).map((pair) => pair.join('=')),
      );
      const accepted = fc
        .sample(fc.array(word, { maxLength: 5 }), { numRuns: 1000 })
        .map((args) => [command.name, ...args])
        .filter((words) => quickParse(command, words) !== undefined)
        .sort((a, b) => b.length - a.length);
      const valuesOf = (parsed: ParsedArguments | undefined): unknown[] =>
        names.map((name) => parsed?.[name] ?? []);
      expect(accepted).to.not.be.empty;
      for (const words of accepted.slice(0, 12))
        expect(valuesOf(quickParse(command, words)), JSON.stringify(words)).to.deep.equal(
          valuesOf(await yargsParse([command], words)),
        );
    });
});
