/** A value that is encrypted on one side of a diff is redacted on both. */
import { expect } from 'chai';
import { publishDiff } from '../../../src/diff/publish/publish.js';
import { diffOf, linesOf, someSide } from '../../support/diff/diff-sides.js';

const vault = '!vault "6162"';
const withVariable = (value: string): string => `hosts: [{name: a}]\nvars: {db: ${value}}\n`;
const withExport = (value: string): string => `hosts: []\nexports: {db: {value: ${value}}}\n`;

function expectRedacted(plain: string, encrypted: string): void {
  for (const diff of [diffOf(plain, encrypted), diffOf(encrypted, plain)]) {
    const values = publishDiff(diff, { old: someSide, new: someSide }, 'programs');
    expect(JSON.stringify([linesOf(diff), values]))
      .to.include('<redacted>')
      .and.not.include('hunter');
  }
}

describe('diff of a value that is encrypted or decrypted', () => {
  const rows = [
    ['hunter2', vault],
    ['{password: hunter2}', `{password: ${vault}}`],
    ['{password: hunter2}', vault],
    ['hunter2', `{password: ${vault}}`],
    ['[a, hunter2]', `[${vault}, a]`],
    ['[!vault "63", hunter2]', `[!vault "63", ${vault}]`],
    ['[{name: a, password: hunter2}]', `[{name: b}, {name: a, password: ${vault}}]`],
  ] as const;
  for (const [plain, encrypted] of rows)
    for (const [subject, inventory] of [
      ['variable', withVariable],
      ['export', withExport],
    ] as const)
      it(`redacts the ${subject} ${plain} next to ${encrypted}`, () => {
        expectRedacted(inventory(plain), inventory(encrypted));
      });

  it('shows the other items next to a secret that both sides have', () => {
    const diff = diffOf(withVariable(`[${vault}, anna]`), withVariable(`[${vault}, bob]`));
    expect(linesOf(diff).join()).to.match(/anna.*bob/);
  });

  it('shows the other values on the side that has the secret', () => {
    const diff = diffOf(
      withVariable('[{name: anna, password: x}]'),
      withVariable(`[{name: bob, password: ${vault}}]`),
    );
    expect(linesOf(diff).join()).to.include('bob');
  });
});
