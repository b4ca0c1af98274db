/** The man page and the reference describe a flag once, and still lead from each command to the description of each of its flags. */
import { readFileSync } from 'node:fs';
import { expect } from 'chai';
import { flagEntry } from '../../src/cli/arguments/help.js';
import { flagsOf, ownFlags } from '../../src/cli/arguments/known-flags.js';
import { commands } from '../../src/cli/commands.js';

/** A part of a page: the description of each flag by its name, and the shared flags that are only named. */
interface Section {
  readonly descriptions: ReadonlyMap<string, string>;
  readonly sharedNames: readonly string[];
}

/** Sections by the name of their command. `shared` and `all` hold the shared flags and the common ones. */
type Page = ReadonlyMap<string, Section>;

const read = (path: string): string =>
  readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');

function parseSection(text: string, row: RegExp, sharedList: RegExp): Section {
  const rows = Array.from(
    text.matchAll(row),
    ([, name = '', description = '']): [string, string] => [
      name,
      description.replaceAll('\n', ' ').replaceAll('\\&', ''),
    ],
  );
  return {
    descriptions: new Map(rows),
    sharedNames: sharedList.exec(text)?.[0].match(/(?<=--)[\w-]+/g) ?? [],
  };
}

function parseReference(): Page {
  const text = read('docs/commands.md').replaceAll('\\|', '|');
  const row = /^\| `(?:-\w, )?--([\w-]+)[^`]*` \| (.*) \|$/gm;
  return new Map(
    Array.from(
      text.matchAll(/<!-- usage: ?(\w*) -->([^]*?)<!-- end -->/g),
      ([, name = '', body = '']) => [name, parseSection(body, row, /^\[Shared flags\].*/m)],
    ),
  );
}

function parseManPage(): Page {
  const text = read('man/inventory-script.1')
    .replaceAll('\\-', '-')
    .replaceAll('\\(dq', '"')
    .replace('.SH SHARED FLAGS', '.SS inventory-script shared')
    .replace('.SH FLAGS OF EVERY COMMAND', '.SS inventory-script all');
  const row = /^\.B (?:-\w, )?--([\w-]+).*\n([^]*?)$(?=\n\.|\n(?![^]))/gm;
  return new Map(
    text
      .split('.SS inventory-script ')
      .slice(1)
      .map((body) => [
        /^[a-z]*/.exec(body)?.[0] ?? '',
        parseSection(body, row, /^Shared flags:[^.]*/m),
      ]),
  );
}

const referencePattern = /^as for `(\w+)`$/;

/** The description that a reader finds who starts at the section of a command. */
function lookUp(page: Page, commandName: string, flagName: string): string | undefined {
  const section = page.get(commandName);
  const description = section?.descriptions.get(flagName);
  if (description === undefined)
    return page
      .get(section?.sharedNames.includes(flagName) ? 'shared' : 'all')
      ?.descriptions.get(flagName);
  const [, otherCommand] = referencePattern.exec(description) ?? [];
  return otherCommand === undefined
    ? description
    : page.get(otherCommand)?.descriptions.get(flagName);
}

for (const [title, page] of [
  ['the reference', parseReference()],
  ['the man page', parseManPage()],
] as const)
  describe(`the flags in ${title}`, () => {
    it('are described only once', () => {
      const rows = [...page.values()]
        .flatMap(({ descriptions }) => [...descriptions])
        .filter(([, description]) => !referencePattern.test(description))
        .map(([name, description]) => `--${name}: ${description}`);
      expect(rows).to.include('--ask-vault-pass: ask for a vault password');
      expect(rows.filter((row, index) => rows.indexOf(row) !== index)).to.deep.equal([]);
    });

    for (const command of commands)
      it(`are those of ${command.name || 'the program'}, with the descriptions of its help`, () => {
        for (const [name, flag] of flagsOf(command))
          expect(lookUp(page, command.name, name), name).to.equal(
            flagEntry(name, flag, command).text,
          );
        const { descriptions = new Map<string, string>(), sharedNames = [] } =
          page.get(command.name) ?? {};
        const names = [...descriptions.keys(), ...sharedNames];
        expect(names).to.include.members(ownFlags(command).map(([name]) => name));
        expect([...flagsOf(command).keys()]).to.include.members(names);
      });
  });
