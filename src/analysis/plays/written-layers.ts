/**
 * Loads the variables that are written in plays and roles, and parses only the files that a question needs:
 *
 *     vars: {port: 80}
 *     vars_files: [db.yml, web.yml]    # a question about `db_user` parses only the files that have this word
 *
 * Each such map or file is a *source*. Loading it gives a *layer*: its map of variables with a kind, such as
 * `vars_files`, that decides its precedence. Equal sources give the same layer.
 */
import { itemAt } from '../../base/data/arrays.js';
import { memo, once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { startOf, type Source } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { itemsOf, mapsOf } from '../playbooks/fields.js';
import { noteWrongKind, type Gap, type ProjectFiles } from '../playbooks/project-files.js';
import type { VarsSource, Versions } from '../playbooks/role-order.js';
import { filterEntries, mapAt } from '../playbooks/nodes.js';
import { unknownValue } from '../playbooks/value.js';
import { mentions } from '../playbooks/word-search.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

/**
 * A layer with a `condition` only may apply. A layer with a `gap` stands for a file that could not be read: it has no
 * variables, and may set any. `result` is set if its values are not known.
 */
export interface PlayLayer extends Layer, Pick<VarsSource, 'condition' | 'gap' | 'result'> {
  /** True if it certainly replaces lower values, although its `result` is not known. */
  readonly hidesLower?: boolean;
  /** What is written, if `vars` has the results of its templates. */
  readonly written?: MapNode;
  /** The files that its one variable may hold, for `include_vars` with a `name`. */
  readonly holds?: readonly string[];
  /** True if the variable holds exactly one of these files, and only a run knows which. */
  readonly holdsOneFile?: boolean;
}

/** The variables that a question is about; undefined for all. */
export type Names = readonly string[] | undefined;

export const allNames = undefined;

/** The `condition` of a layer that only may apply, if there are no words for when it does. */
export const mayApply = '';

/**
 * A list of sources that can be asked about variables. It gives the layers that set one of them or cannot be read,
 * lowest first.
 */
export interface Stack {
  (names: Names): readonly PlayLayer[];
  /**
   * Set if a run chooses one of many large files. If the files that have the variable are too large to parse, it gives
   * a layer with an unknown value, which the caller takes in place of asking the stack.
   */
  readonly giveUp?: (name: string) => PlayLayer | undefined;
  /** Set with `giveUp`: these files. */
  readonly paths?: readonly string[];
}

export interface WrittenLayers {
  /** Ansible's `hash_behaviour`. */
  readonly combines: NonNullable<Layer['combines']>;
  readonly load: (sources: readonly VarsSource[], names: Names) => readonly PlayLayer[];
  /** Like `load`, with an index and a cache, for sources that are asked about many variables. */
  readonly stack: (sources: readonly VarsSource[]) => Stack;
  /** For files of which a host gets at most one. */
  readonly stackCandidates: (kind: VarsSource['kind'], paths: readonly string[]) => Stack;
}

/**
 * `installed` is the range of versions that the installed Ansible is in. A source that is `neverIn` that range is
 * dropped, and one that is `onlyIn` it loses its condition.
 */
export function openWrittenLayers(
  files: ProjectFiles,
  combines: WrittenLayers['combines'],
  installed?: Versions,
): WrittenLayers {
  // The layers by the file or map of their source, and then by its kind, role and condition.
  const loaded = new Map<unknown, Map<string, readonly PlayLayer[]>>();
  const loadOne = (given: VarsSource, names: Names): readonly PlayLayer[] => {
    if (installed && given.neverIn === installed) return [];
    const source =
      installed && given.onlyIn === installed ? { ...given, condition: undefined } : given;
    if (!mayHave(files, source, names)) return [];
    // In the key, a line break stands for no condition, since an empty text is a condition too.
    const { kind, role = '', condition = '\n', from, gap } = source;
    const byKey = memo(loaded, gap ?? from, () => new Map<string, readonly PlayLayer[]>());
    const layers = memo(byKey, `${kind} ${role} ${condition}`, () =>
      toLayers(files, source, combines),
    );
    return layers.filter(({ vars, isUnread }) => isUnread === true || setsAny(vars, names));
  };
  const load: WrittenLayers['load'] = (sources, names) =>
    sources.flatMap((source) => loadOne(source, names));
  const stack: WrittenLayers['stack'] = (sources) => openStack(files, sources, load);
  return {
    combines,
    load,
    stack,
    stackCandidates: (kind, paths) =>
      withGiveUp(stack(paths.map((from) => ({ kind, from }))), files, kind, paths),
  };
}

/** Parses a source, and gives one layer for each of its maps. */
function toLayers(
  files: ProjectFiles,
  source: VarsSource,
  combines: WrittenLayers['combines'],
): readonly PlayLayer[] {
  const { kind, role: name, condition, result } = source;
  const { maps, gap } = readMaps(files, source);
  return maps.map((vars) => ({
    kind,
    name,
    order: undefined,
    combines,
    condition,
    gap,
    result,
    vars,
    isUnread: gap !== undefined,
  }));
}

/**
 * Adds `giveUp` to the stack of the files at `paths`, if they are too large to parse them all. A variable that only a
 * few of the files have can still be looked up, while one that they all have gets an unknown value.
 */
function withGiveUp(
  stack: Stack,
  files: ProjectFiles,
  kind: VarsSource['kind'],
  paths: readonly string[],
): Stack {
  const candidates = paths.flatMap((path) => files.readIf(path) ?? []);
  if (!isCostly(candidates)) return stack;
  const span = startOf({ ...itemAt(candidates, 0), text: '' });
  const unknownLayer = {
    ...plainLayer(kind, mapAt(span, [])),
    result: unknownValue('limit', span),
    condition: mayApply,
  };
  const giveUp = oncePerKey((name) => {
    const filesWithName = candidates.filter(
      (source) => listTopKeys(source)?.has(name) ?? source.text.includes(name),
    );
    return isCostly(filesWithName) ? unknownLayer : undefined;
  });
  return Object.assign(stack, { paths, giveUp });
}

/** A layer that belongs to no role, group or tag. */
export function plainLayer(kind: Layer['kind'], vars: MapNode): Layer {
  return { kind, name: undefined, order: undefined, vars };
}

/** The `vars` of a play, task or `apply`. */
export function listVarsOf(
  owner: Node | undefined,
  kind: VarsSource['kind'],
  role?: string,
): readonly VarsSource[] {
  return mapsOf(nodeAt(owner, 'vars')).map((from) => ({ kind, role, from }));
}

export function listNamesIn(layers: readonly Layer[]): readonly string[] {
  return layers.flatMap(({ vars }) => vars.entries.map(({ key }) => key));
}

/** A copy of a layer with only some of its variables. */
export function filterLayer<T extends Layer>(layer: T, keeps: (name: string) => boolean): T {
  return {
    ...layer,
    vars: filterEntries(layer.vars, ({ key }) => keeps(key)),
  };
}

/** The most characters that are parsed to find the possible values of one variable. */
const maxParsed = 1_000_000;

function isCostly(sources: readonly Source[]): boolean {
  return sources.length > 1 && sources.reduce((sum, { text }) => sum + text.length, 0) > maxParsed;
}

export function setsAny(vars: MapNode, names: Names): boolean {
  return names?.some((name) => findEntry(vars, name)) ?? vars.entries.length > 0;
}

/** False if a source certainly sets none of the variables. A file is parsed only if its text has one of the names. */
function mayHave(files: ProjectFiles, { from, gap }: VarsSource, names: Names): boolean {
  if (gap !== undefined) return true;
  if (typeof from !== 'string') return setsAny(from, names);
  // `from` is a path. A long file is ruled out by its top-level keys, if these can be read from its text.
  const longFile = files.readIf(from, (text) => text.length > minLengthForKeyScan);
  const keys = longFile && names && listTopKeys(longFile);
  if (keys !== undefined && !names?.some((name) => keys.has(name))) return false;
  // The result has neither a `root` nor a `gap` if the text mentions none of the names.
  const parsed = files.parseIf(from, mentions(names));
  return (parsed.root ?? parsed.gap) !== undefined;
}

/**
 * From this length on, the top-level keys of a file are read from its text, so that a word deep inside causes no parse.
 */
const minLengthForKeyScan = 10_000;

/**
 * The top-level keys of a file, without parsing it. Undefined unless it is a map in block style whose keys are plain
 * words.
 */
const listTopKeys = oncePerObject(({ text }: Source): ReadonlySet<string> | undefined => {
  // The first character that is no comment and no `---`, with its indentation.
  const startOfContent = /^(?!---)[^\S\n]*[^\s#]/m.exec(text)?.[0] ?? '';
  // A line that is neither indented, a comment, an item, a plain key nor empty.
  const hasOtherLine = /^(?![\s#-]|\w+ *:|$)/m.test(text);
  return /^\w/.test(startOfContent) && !hasOtherLine ? new Set(text.match(/^\w+/gm)) : undefined;
});

/** The maps of a source. If it cannot be read or holds something else, the result is one empty map with a `gap`. */
function readMaps(
  files: ProjectFiles,
  { from, gap: knownGap }: VarsSource,
): { readonly maps: readonly MapNode[]; readonly gap?: Gap | undefined } {
  const parsed =
    typeof from === 'string' && knownGap === undefined ? files.parseIf(from) : undefined;
  const root = typeof from === 'string' ? parsed?.root : from;
  // A list of maps is fine too. `itemsOf` takes any other value as a list of one.
  const isNoMap = root !== undefined && itemsOf(root).some(({ kind }) => kind !== 'map');
  const gap =
    knownGap ??
    parsed?.gap ??
    (isNoMap ? noteWrongKind(files, root, 'a map of variables') : undefined);
  if (gap === undefined) return { maps: mapsOf(root) };
  const source = { path: gap.span.source.path, name: gap.name, text: '' };
  return { maps: [mapAt(startOf(source), [])], gap };
}

/** A stack that knows the words in its files, so that a question loads only those that have one of its names. */
function openStack(
  files: ProjectFiles,
  sources: readonly VarsSource[],
  load: WrittenLayers['load'],
): Stack {
  if (sources.length === 0) return () => [];
  const listWordsOfSources = once(() =>
    sources.map(({ from, gap }) => {
      const source = typeof from === 'string' && !gap ? files.readIf(from) : undefined;
      return source && listWords(source);
    }),
  );
  const find = (names: Names): readonly PlayLayer[] => {
    // The index has only plain words, so it cannot answer for other names, nor for all variables.
    if (names?.every((name) => /^\w+$/.test(name)) !== true) return load(sources, names);
    const words = listWordsOfSources();
    const mayHaveName = (index: number): boolean =>
      names.some((name) => words[index]?.has(name) ?? true);
    return load(
      sources.filter((_source, index) => mayHaveName(index)),
      names,
    );
  };
  const answers = new Map<Names | string, readonly PlayLayer[]>();
  return (names) => memo(answers, keyOfNames(names), () => find(names));
}

/** The key of a question in a cache. A single name is compared by its text, and a list of several by identity. */
export function keyOfNames(names: Names): Names | string {
  return names?.length === 1 ? names[0] : names;
}

/**
 * A set of words that includes the names of all variables of a file. Undefined if the text may not spell the names out,
 * as in an encrypted file.
 */
const listWords = oncePerObject((source: Source): ReadonlySet<string> | undefined => {
  const { text } = source;
  // `mentions([])` is true for a text with escapes in a key, which may spell any name.
  if (isVaultText(text) || mentions([])?.(text) === true) return undefined;
  const keys = text.length > minLengthForKeyScan ? listTopKeys(source) : undefined;
  return keys ?? new Set(text.match(/\w+/g));
});
