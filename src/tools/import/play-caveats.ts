/** Warns about what an imported inventory cannot keep for plays, and what no comparison would show. */
import { dirname, resolve } from 'node:path';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { ownersOf, variablesOf } from '../../ansible/ask/ansible-document.js';
import { mapLeaves } from '../../ansible/ask/leaves.js';
import type { Owner } from '../../ansible/ask/outline/outline.js';
import type { Sources } from './read-sources.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { spanIn } from './source-spans.js';

/** The built-in variables whose values change. `output` is the path of the new inventory, if it is known. */
export function listMovedBuiltIns(
  system: System,
  sources: Sources,
  output: string | undefined,
): readonly string[] {
  const folder = output && system.realPath(dirname(resolve(system.cwd, output)));
  const stays =
    sources.files.length > 0 &&
    sources.files.every((path) => system.realPath(dirname(path)) === folder);
  return stays ? ['inventory_file'] : ['inventory_dir', 'inventory_file'];
}

export function describeMove(builtIn: string): { readonly text: string; readonly help: string } {
  const text = `\`${builtIn}\`, which will name the new inventory`;
  return builtIn === 'inventory_dir'
    ? {
        text: `${text}'s folder`,
        help: 'write the inventory into the folder of the sources with `-o`, or move the files that these values refer to',
      }
    : { text, help: 'check that these values still fit' };
}

interface ValueReader {
  readonly owner: Owner;
  readonly name: string;
  /** Its templates, joined. */
  readonly text: string;
}

/** The variables of the inventory whose templates have this word. */
export function listValueReaders({ inventory }: Sources, word: string): readonly ValueReader[] {
  return indexReaders(inventory).get(word) ?? [];
}

const indexReaders = oncePerObject((inventory: Sources['inventory']) => {
  const readers = new Map<string, ValueReader[]>();
  for (const owner of ownersOf(inventory))
    for (const [name, value] of variablesOf(inventory, owner)) {
      const texts: string[] = [];
      mapLeaves(value, name, (leaf) => {
        if (leaf.kind === 'string' && holdsTemplate(leaf.value)) texts.push(leaf.value);
        return leaf;
      });
      const text = texts.join(' ');
      for (const word of new Set(text.match(/\w+/g)))
        memo(readers, word, () => []).push({ owner, name, text });
    }
  return readers;
});

/** Finds the values of the inventory itself that use such a variable. */
export function findMovedPaths(
  system: System,
  sources: Sources,
  output: string | undefined,
): Diagnostic[] {
  return listMovedBuiltIns(system, sources, output).flatMap((builtIn) => {
    const readers = listValueReaders(sources, builtIn);
    const [first] = readers;
    if (first === undefined) return [];
    const names = readers.map(({ name }) => name);
    const { text, help } = describeMove(builtIn);
    return diagnostic(
      'import/play-differs',
      spanIn(sources, first.owner, first.name),
      `${someNames(names)} ${agreeing(names, 'uses', 'use')} ${text}`,
      { help },
    );
  });
}

/** Inline vault text is decrypted where it is used as a string, but not where a value is written as YAML. */
export function findEncryptedAgain({ encrypted }: Sources): Diagnostic[] {
  return encrypted.map(({ span, owner }) =>
    diagnostic(
      'import/play-differs',
      span,
      `the strings of \`${span.source.name}\` become inline vault text, which \`to_yaml\` and \`to_nice_yaml\` may write encrypted`,
      {
        help: `in such templates, apply \`| string\` to each secret, or keep these values in the encrypted file${owner ? ' with `--keep-encrypted`' : ''}`,
      },
    ),
  );
}
