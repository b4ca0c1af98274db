/**
 * Lists the groups and hosts that plays rely on by a fixed name, so that a name which the inventory lacks can be
 * noticed. Each of these names `web`:
 *
 *     hosts: web:!db
 *     "{{ groups['web'] }}"
 *     when: "'web' in group_names"
 */
import type { Source, Span, Spanned } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { splitPattern } from '../../inventory/patterns/split-pattern.js';
import { listReadsOfText } from '../jinja/read-text.js';
import { itemsOf } from './fields.js';
import { listCodesOfFile } from './jinja-codes.js';
import type { Play, Project } from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { listFilesOfPlays } from './reads.js';

export interface NamedTarget {
  readonly name: string;
  /** Where the name stands. Only in a pattern can it also be that of a host. */
  readonly how: 'pattern' | 'groups' | 'group_names';
  readonly span: Span;
  /** Set for a pattern. */
  readonly play?: Play;
  /** Whether the same pattern or expression also has this name. */
  readonly isBeside: (name: string) => boolean;
}

/**
 * Searches the plays, and also the files in `others`, such as those of an inventory. Only files with a wanted name are
 * parsed.
 */
export function listNamedTargets(
  project: Project,
  others: readonly Source[],
  isWanted: (name: string) => boolean,
): readonly NamedTarget[] {
  const { files } = project;
  // Only one alternative of `namesGroup` captures, so joining the captures gives the name.
  const mayName = (text: string): boolean =>
    text.includes('group') &&
    [...text.matchAll(namesGroup)].some((match) => isWanted(match.slice(1).join('')));
  const sources = new Set([
    ...listFilesOfPlays(project).flatMap((path) => files.readIf(path, mayName) ?? []),
    ...others.filter(({ text }) => mayName(text)),
  ]);
  return [
    ...listInPatterns(project),
    ...[...sources].flatMap((source) => listInCode(project, source)),
  ].filter(({ name }) => isWanted(name));
}

/** Captures `web` in `groups['web']`, `groups.get('web')`, `groups.web` and `'web' in group_names`. */
const namesGroup =
  /\bgroups(?:\.get\(|\[)[\s"'\\]*([\p{L}\w.-]+)|\bgroups\.(\w+)|["']([\p{L}\w.-]+)["'\\]+\s+(?:not\s+)?in\s+group_names/gu;

/** The parts of a play's `hosts`, without their signs `!` and `&`. Templates are omitted. */
export function listPatternParts(play: Play): readonly Spanned<string>[] {
  return itemsOf(play.service ? undefined : nodeAt(play.node, 'hosts')).flatMap((node) => {
    if (node.kind !== 'string' || isTemplated(node.value)) return [];
    const text = { value: node.value, span: node };
    return splitPattern(text).map(({ value, span }) => {
      const signLength = /^[!&]/.test(value) ? 1 : 0;
      // `splitPattern` adds the offsets within the value to `node.start`. `wordSpan` wants these offsets alone, and
      // finds the true place even if the value is in quotes.
      const range = { start: span.start - node.start + signLength, end: span.end - node.start };
      return { value: value.slice(signLength), span: wordSpan(text, range) };
    });
  });
}

/** A name with an optional subscript, such as `web` or `web[0:2]`. */
const namedPart = /^([\p{L}\w-][\p{L}\w.-]*)(?:\[[-\d:]+\])?$/u;

function listInPatterns({ plays }: Project): readonly NamedTarget[] {
  return plays.flatMap((play) => {
    const parts = listPatternParts(play).flatMap((part) => {
      const name = namedPart.exec(part.value)?.[1];
      return name ? { name, span: wordSpan(part, { start: 0, end: name.length }) } : [];
    });
    return withNeighbours(parts.map((part) => ({ ...part, how: 'pattern', play })));
  });
}

function withNeighbours(all: readonly Omit<NamedTarget, 'isBeside'>[]): readonly NamedTarget[] {
  const names = new Set(all.map(({ name }) => name));
  return all.map((target) => ({ ...target, isBeside: (name) => names.has(name) }));
}

/** A key that may name a group, unlike the index in `group_names[0]` or the method in `groups.keys()`. */
const groupName = /^(?!(?:\d+|keys|items|values)$)[\p{L}\w.-]+$/u;

function listInCode(project: Project, source: Source): readonly NamedTarget[] {
  return listCodesOfFile(project, source).flatMap((code) => {
    const reads = code.value.includes('group') ? listReadsOfText(code) : [];
    return withNeighbours(
      reads.flatMap(({ name: how, keys: [group] }) => {
        const readsGroups = how === 'groups' || how === 'group_names';
        return readsGroups && group && groupName.test(group.key)
          ? { name: group.key, how, span: group.span }
          : [];
      }),
    );
  });
}
