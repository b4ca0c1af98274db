/** Completion and descriptions of YAML tags, such as `!append`. */
import { isAny, plainType } from '../../inventory/types/type.js';
import { candidate, type Candidate, type CompletionContext } from './candidate.js';
import { takesCode } from '../language/embedded-code.js';
import { expectedTypeAt } from '../language/expected-type.js';
import type { CompletionTarget } from './completion-target.js';

export const yamlTags: ReadonlyMap<string, string> = new Map([
  ['!append', 'Adds these items to the list from lower layers instead of replacing it.'],
  ['!replace', 'Replaces the map from lower layers instead of merging with it.'],
  ['!unset', 'Removes the value set by lower layers.'],
  ['!vault', 'Text from `ansible-vault encrypt_string`, which Ansible decrypts in the play.'],
  ['!unsafe', 'Literal text: templates and references in it are not evaluated.'],
]);

/** Suggests the allowed tags if the value starts with `!`. Otherwise returns undefined. */
export function completeYamlTag(
  { located }: CompletionContext,
  target: CompletionTarget,
): readonly Candidate[] | undefined {
  const { path, slot, before, word, quote, start } = target;
  if (slot !== 'value' || quote !== undefined || !/^!\w*$/.test(before)) return undefined;
  if (!takesCode(located.draft.kind, path)) return [];
  const expected = expectedTypeAt(located, path);
  const type = expected && plainType(expected);
  const kind = type === undefined || isAny(type) ? 'union' : type.kind;
  const isMerged =
    ['hosts', 'tags'].includes(String(path[0])) && path[2] === 'vars' && !path.includes(0, 3);
  const allowed: Readonly<Record<string, boolean>> = {
    '!append': isMerged && ['list', 'union'].includes(kind),
    '!replace': isMerged && ['map', 'object', 'union'].includes(kind),
    '!unset': isMerged,
  };
  const end = start + (/^!\w*/.exec(word)?.[0].length ?? 0);
  return [...yamlTags]
    .filter(([tag]) => allowed[tag] ?? true)
    .map(([tag, documentation]) => {
      // Without a space, a bracket or comma would become part of the tag.
      const needsSpace = end === target.end && (tag !== '!unset' || target.isFlow);
      return {
        ...candidate(target, 'keyword', tag, {
          documentation,
          insert: needsSpace ? `${tag} ` : tag,
        }),
        end,
      };
    });
}
