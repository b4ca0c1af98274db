/** The groups and hosts that plays rely on by name: in their patterns, in `groups[…]` and with `in group_names`. */
import { pushAll } from '../../base/data/arrays.js';
import type { Source, Span, Spanned } from '../../base/source/source.js';
import { wordSpan } from '../../base/source/word-span.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { scanJinja, type JinjaToken } from '../../formats/jinja/scan-jinja.js';
import { splitPattern } from '../../inventory/hosts/patterns/split-pattern.js';
import { itemsOf } from './fields.js';
import { visitCodeOfFile } from './file-reads.js';
import type { Play, Project } from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { listFilesOfPlays } from './reads.js';
import { isTemplateFile } from '../../ansible/files/path-kind.js';

export interface NamedTarget {
  readonly name: string;
  /** Only a pattern can also name a host. */
  readonly how: 'pattern' | 'groups' | 'group_names';
  readonly span: Span;
  /** Set for a pattern. */
  readonly play?: Play;
  /** The other names in the same pattern or expression. */
  readonly isBeside: (name: string) => boolean;
}

/** Also searches `others`, such as the files of an inventory. Only files with a wanted name are parsed. */
export function listNamedTargets(
  project: Project,
  others: readonly Source[],
  isWanted: (name: string) => boolean,
): readonly NamedTarget[] {
  const { files } = project;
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

const namesGroup =
  /\bgroups(?:\.get\(|\[)[\s"'\\]*([\p{L}\w.-]+)|\bgroups\.(\w+)|["']([\p{L}\w.-]+)["'\\]+\s+(?:not\s+)?in\s+group_names/gu;

/** The parts of a play's `hosts`, without their signs `!` and `&`. Templates are omitted. */
export function listPatternParts(play: Play): readonly Spanned<string>[] {
  return itemsOf(play.service ? undefined : nodeAt(play.node, 'hosts')).flatMap((node) => {
    if (node.kind !== 'string' || isTemplated(node.value)) return [];
    const text = { value: node.value, span: node };
    return splitPattern(text).map(({ value, span }) => {
      const signLength = Number(value.startsWith('!') || value.startsWith('&'));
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
      return name === undefined
        ? []
        : { name, span: wordSpan(part, { start: 0, end: name.length }) };
    });
    return withNeighbours(parts.map((part) => ({ ...part, how: 'pattern', play })));
  });
}

function withNeighbours(all: readonly Omit<NamedTarget, 'isBeside'>[]): readonly NamedTarget[] {
  const names = new Set(all.map(({ name }) => name));
  return all.map((target) => ({ ...target, isBeside: (name) => names.has(name) }));
}

function listInCode({ files, root: folder }: Project, source: Source): readonly NamedTarget[] {
  const targets: NamedTarget[] = [];
  const root = isTemplateFile({ files, root: folder }, source.path)
    ? undefined
    : files.parseIf(source.path).root;
  visitCodeOfFile(source, root, (code, form) => {
    const all = scanJinja(code.value, form).flatMap((token, index, tokens) => {
      const how = findHow(token, index, tokens);
      const quote = Number(token.kind === 'string');
      const range = { start: token.start + quote, end: token.end - quote };
      const name = code.value.slice(range.start, range.end);
      return how && /^[\p{L}\w.-]+$/u.test(name) ? { name, how, span: wordSpan(code, range) } : [];
    });
    pushAll(targets, withNeighbours(all));
  });
  return targets;
}

function findHow(
  { kind, text }: JinjaToken,
  index: number,
  tokens: readonly JinjaToken[],
): NamedTarget['how'] | undefined {
  const between = (start: number, end: number): string =>
    tokens
      .slice(Math.max(0, index + start), index + end)
      .map((token) => token.text)
      .join(' ');
  const isGroups = (offset: number): boolean =>
    tokens[index + offset]?.kind === 'variable' && tokens[index + offset]?.text === 'groups';
  if (kind === 'property')
    return isGroups(-2) && !/^(?:get|keys|items|values)$/.test(text) ? 'groups' : undefined;
  if (kind !== 'string' || !/^[^~+%]?$|^\w/.test(between(-1, 0))) return undefined;
  if (isGroups(-2) && between(-1, 0) + between(1, 2) === '[]') return 'groups';
  if (isGroups(-4) && between(-3, 0) === '. get (' && /^[,)]$/.test(between(1, 2))) return 'groups';
  return /^(?:not )?in group_names\b/.test(between(1, 4)) ? 'group_names' : undefined;
}
