/** Checks lists of tags: each tag must be defined, and listed only once. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { describeHost } from '../model/host-owner.js';
import type {
  HostDefaults,
  HostDefinition,
  Inventory,
  Name,
  NameList,
} from '../model/inventory.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import { unknownNameHelp } from '../../formats/yaml/advice.js';
import { pushAll } from '../../base/data/arrays.js';

/** Checks the tags that hosts list themselves. */
export function checkHostTags(
  definitions: readonly HostDefinition[],
  tags: Inventory['tags'],
  complete: boolean,
): Diagnostic[] {
  const diagnostics: Diagnostic[] = [];
  for (const definition of definitions) {
    const { tags: listed } = definition.written ?? definition;
    if (!isSound(listed, tags, complete))
      pushAll(diagnostics, faultsOf(describeHost(definition), listed, tags, complete));
  }
  return diagnostics;
}

/** Checks the tags of `host_defaults`. */
export function checkDefaultTags(
  defaults: readonly HostDefaults[],
  tags: Inventory['tags'],
  complete: boolean,
): Diagnostic[] {
  return defaults.flatMap(({ tags: listed }) =>
    faultsOf('`host_defaults`', listed, tags, complete),
  );
}

function isSound({ names }: NameList, tags: Inventory['tags'], complete: boolean): boolean {
  return (!complete || areKnown(names, tags)) && !hasRepetition(names);
}

function faultsOf(
  owner: string,
  hostTags: NameList,
  tags: Inventory['tags'],
  complete: boolean,
): Diagnostic[] {
  const listed = hostTags.withSpans();
  return [
    ...(complete ? unknownTags(`\`tags\` of ${owner}`, listed, tags) : []),
    ...repeated('check/repeated-tag', listed, (tag) => `${owner} lists the tag \`${tag}\` twice`),
  ];
}

function areKnown(names: readonly string[], tags: Inventory['tags']): boolean {
  for (const name of names) if (!tags.has(name)) return false;
  return true;
}

/** Reports references to undefined tags, once per name. */
export function unknownTags(
  owner: string,
  names: readonly Name[],
  tags: Inventory['tags'],
): Diagnostic[] {
  const unknown = new Map<string, Name>();
  for (const reference of names)
    if (!tags.has(reference.name) && !unknown.has(reference.name))
      unknown.set(reference.name, reference);
  return [...unknown.values()].map((tag) =>
    diagnostic('check/unknown-tag', tag, `unknown tag \`${tag.name}\` in ${owner}`, {
      help: unknownTagHelp(tag.name, tags),
    }),
  );
}

function unknownTagHelp(name: string, tags: Inventory['tags']): Help | undefined {
  return name === 'all' || name === 'ungrouped'
    ? 'remove it: Ansible fills this group itself'
    : unknownNameHelp(name, tags);
}

/** Reports every repetition of a name in `names`. */
export function repeated(
  code: 'check/repeated-tag' | 'check/repeated-reference',
  names: readonly Name[],
  message: (name: string) => string,
): Diagnostic[] {
  if (!hasRepetition(names.map((name) => name.name))) return [];
  const first = new Map<string, Name>();
  const diagnostics: Diagnostic[] = [];
  for (const reference of names) {
    const before = first.get(reference.name);
    if (before === undefined) first.set(reference.name, reference);
    else
      diagnostics.push(
        diagnostic(code, reference, message(reference.name), {
          related: [{ span: before, message: 'first listed here' }],
        }),
      );
  }
  return diagnostics;
}

/** Lists are short and rarely repeat a name: comparing is cheaper than an index. */
function hasRepetition(names: readonly string[]): boolean {
  if (names.length > 32) return new Set(names).size < names.length;
  for (let index = 1; index < names.length; index++)
    if (names.lastIndexOf(names[index] ?? '', index - 1) >= 0) return true;
  return false;
}
