/** Warns about what an imported inventory cannot keep for plays, and what no comparison would show. */
import { dirname, resolve } from 'node:path';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { identical } from '../../inventory/resolve/unify.js';
import { ownersOf, variablesOf } from '../../ansible/ask/ansible-document.js';
import type { GroupValue } from './contests.js';
import type { ImportedGroup } from './group-tree.js';
import { mapLeaves } from './leaves.js';
import type { Plan } from './plan.js';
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

/** Finds the values of the inventory itself that use such a variable. */
export function findMovedPaths(
  system: System,
  sources: Sources,
  output: string | undefined,
): Diagnostic[] {
  return listMovedBuiltIns(system, sources, output).flatMap((builtIn) => {
    const pattern = new RegExp(`\\b${builtIn}\\b`);
    const readers = ownersOf(sources.inventory).flatMap((owner) =>
      [...variablesOf(sources.inventory, owner)].flatMap(([name, value]) => {
        const texts: string[] = [];
        mapLeaves(value, name, (leaf) => {
          if (leaf.kind === 'string' && holdsTemplate(leaf.value)) texts.push(leaf.value);
          return leaf;
        });
        return texts.some((text) => pattern.test(text)) ? [{ owner, name }] : [];
      }),
    );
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
  return encrypted.map(({ span }) =>
    diagnostic(
      'import/play-differs',
      span,
      `the strings of \`${span.source.name}\` become inline vault text, which \`to_yaml\` and \`to_nice_yaml\` may write encrypted`,
      {
        help: 'in such templates, apply `| string` to each secret, or keep these values in the encrypted file',
      },
    ),
  );
}

/**
 * Finds the values of groups without hosts that used to override another group's value once
 * `group_by` had added a listed host. Now the host has that other value itself, and keeps it.
 * Returns a warning for each such group.
 */
export function findLostOverrides(
  { tree, contests }: Plan,
  sources: Sources,
): ReadonlyMap<string, Diagnostic> {
  const inhabited = new Set(tree.memberships.flatMap(({ groups }) => groups));
  const winners = new Map<string, Set<ImportedGroup>>();
  for (const { variable, outcomes } of contests)
    for (const { group } of outcomes.flatMap((outcome) => outcome.winners))
      winners.set(variable, (winners.get(variable) ?? new Set<ImportedGroup>()).add(group));
  const locate = ({ name }: ImportedGroup, variable: string) =>
    spanIn(sources, { kind: 'group', name }, variable);
  const overrides = (
    variable: string,
    { group, value }: GroupValue,
    rival: ImportedGroup,
  ): boolean => {
    const [isInFile, isRivalInFile] = [group, rival].map((owner) =>
      /[\\/]group_vars[\\/]/.test(locate(owner, variable).source.path),
    );
    const wins = isInFile === isRivalInFile ? group.rank > rival.rank : isInFile === true;
    return wins && !identical(value, rival.vars.get(variable) ?? value);
  };
  const warnings = tree.groups
    .filter((group) => !inhabited.has(group))
    .flatMap((group) => {
      const names = [...group.vars]
        .filter(([name, value]) =>
          [...(winners.get(name) ?? [])].some((rival) => overrides(name, { group, value }, rival)),
        )
        .map(([name]) => name);
      const [first] = names;
      if (first === undefined) return [];
      const warning = diagnostic(
        'import/play-differs',
        locate(group, first),
        `a listed host that \`group_by\` puts into \`${group.name}\` no longer gets its ${agreeing(names, 'value', 'values')} of ${someNames(names)}, but keeps its own`,
        { help: 'if a play does that, give the tag to these hosts, or use `set_fact`' },
      );
      return [[group.name, warning] as const];
    });
  return new Map(warnings);
}
