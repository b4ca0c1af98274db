/**
 * Turns the maps and files that plays name into layers for the fold. A question about some variables
 * parses only the files that have their names. Equal sources give the same layer.
 */
import { itemAt } from '../../base/data/arrays.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { startOf, type Source } from '../../base/source/source.js';
import { findEntry, type MapNode } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { itemsOf, mapsOf } from '../playbooks/fields.js';
import { noteWrongKind, type Gap, type ProjectFiles } from '../playbooks/project-files.js';
import type { VarsSource, Versions } from '../playbooks/role-order.js';
import { mapAt } from '../playbooks/nodes.js';
import { unknownValue } from '../playbooks/value.js';
import { mentions, wordSearcher } from '../playbooks/word-search.js';

/** A layer with a `condition` only may apply. One with a `gap` has no variables, and may set any. */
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

/** Gives the layers that set one of the variables or cannot be read, lowest first. */
export interface Stack {
  (names: Names): readonly PlayLayer[];
  /** Set for the candidates of a name. It gives a layer without a value if parsing those with the variable takes too long. */
  readonly giveUp?: (name: string) => PlayLayer | undefined;
  /** Set with `giveUp`: the candidates. */
  readonly paths?: readonly string[];
}

export interface WrittenLayers {
  readonly combines: NonNullable<Layer['combines']>;
  readonly load: (sources: readonly VarsSource[], names: Names) => readonly PlayLayer[];
  /** For sources that are asked about many variables. */
  readonly stack: (sources: readonly VarsSource[]) => Stack;
  /** For files of which a host gets at most one. */
  readonly stackCandidates: (kind: VarsSource['kind'], paths: readonly string[]) => Stack;
}

/** With `installed`, a source that depends on the version of Ansible either applies or does not. */
export function openWrittenLayers(
  files: ProjectFiles,
  combines: WrittenLayers['combines'],
  installed?: Versions,
): WrittenLayers {
  const loaded = new Map<unknown, Map<string, readonly PlayLayer[]>>();
  const toLayers = (source: VarsSource): readonly PlayLayer[] => {
    const { kind, role: name, condition, result } = source;
    const { maps, gap } = readMaps(files, source);
    const layer = { kind, name, order: undefined, combines, condition, gap, result };
    return maps.map((vars) => ({ ...layer, vars, isUnread: gap !== undefined }));
  };
  const loadOne = (given: VarsSource, names: Names): readonly PlayLayer[] => {
    if (installed && given.neverIn === installed) return [];
    const source =
      installed && given.onlyIn === installed ? { ...given, condition: undefined } : given;
    if (!mayHave(files, source, names)) return [];
    const { kind, role = '', condition = '\n', from, gap } = source;
    const byKey = memo(loaded, gap ?? from, () => new Map<string, readonly PlayLayer[]>());
    const layers = memo(byKey, `${kind} ${role} ${condition}`, () => toLayers(source));
    return layers.filter(({ vars, isUnread }) => isUnread === true || setsAny(vars, names));
  };
  const load: WrittenLayers['load'] = (sources, names) =>
    sources.length === 0 ? [] : sources.flatMap((source) => loadOne(source, names));
  const stack: WrittenLayers['stack'] = (sources) => openStack(files, sources, load);
  const stackCandidates: WrittenLayers['stackCandidates'] = (kind, paths) => {
    const whole = stack(paths.map((from) => ({ kind, from })));
    const texts = paths.flatMap((path) => files.readIf(path, () => true) ?? []);
    if (!isCostly(texts)) return whole;
    const span = startOf({ ...itemAt(texts, 0), text: '' });
    const [vars, result] = [mapAt(span, []), unknownValue('limit', span)];
    const layer = { kind, name: undefined, order: undefined, vars, result, condition: '' };
    const answers = new Map<string, PlayLayer | undefined>();
    const giveUp = (name: string): PlayLayer | undefined =>
      isCostly(texts.filter((one) => listTopKeys(one)?.has(name) ?? one.text.includes(name)))
        ? layer
        : undefined;
    return Object.assign((names: Names) => whole(names), {
      paths,
      giveUp: (name: string) => memo(answers, name, giveUp),
    });
  };
  return { combines, load, stack, stackCandidates };
}

/** So much text is parsed to find the options of one variable. */
const maxParsed = 1_000_000;

function isCostly(sources: readonly Source[]): boolean {
  return sources.length > 1 && sources.reduce((sum, { text }) => sum + text.length, 0) > maxParsed;
}

export function setsAny(vars: MapNode, names: Names): boolean {
  return names?.some((name) => findEntry(vars, name)) ?? vars.entries.length > 0;
}

function mayHave(files: ProjectFiles, { from, gap }: VarsSource, names: Names): boolean {
  if (gap !== undefined) return true;
  if (typeof from !== 'string') return setsAny(from, names);
  const source = files.readIf(from, (text) => text.length > minOutlined);
  const keys = source && names && listTopKeys(source);
  if (keys !== undefined && !names?.some((name) => keys.has(name))) return false;
  const parsed = files.parseIf(from, mentions(names));
  return (parsed.root ?? parsed.gap) !== undefined;
}

/** A larger file is not parsed for a word that is only deep inside it. */
const minOutlined = 10_000;

/** Undefined unless each line that is not indented is a comment, an item or a plain key, and the first is a key. */
const listTopKeys = oncePerObject(({ text }: Source): ReadonlySet<string> | undefined => {
  const isPlain =
    /^\w/.test(/^(?!---)[^\S\n]*[^\s#]/m.exec(text)?.[0] ?? '') &&
    !/^(?![\s#-]|\w+ *:|$)/m.test(text);
  return isPlain ? new Set(text.match(/^\w+/gm)) : undefined;
});

function readMaps(
  files: ProjectFiles,
  { from, gap: given }: VarsSource,
): { readonly maps: readonly MapNode[]; readonly gap?: Gap | undefined } {
  const parsed = typeof from === 'string' && given === undefined ? files.parseIf(from) : undefined;
  const root = typeof from === 'string' ? parsed?.root : from;
  const isOther = root !== undefined && itemsOf(root).some(({ kind }) => kind !== 'map');
  const gap =
    given ??
    parsed?.gap ??
    (isOther ? noteWrongKind(files, root, 'a map of variables') : undefined);
  if (gap === undefined) return { maps: mapsOf(root) };
  const source = { path: gap.span.source.path, name: gap.name, text: '' };
  return { maps: [{ kind: 'map', entries: [], ...startOf(source) }], gap };
}

function openStack(
  files: ProjectFiles,
  sources: readonly VarsSource[],
  load: WrittenLayers['load'],
): Stack {
  if (sources.length === 0) return () => [];
  const index = once(() => {
    const texts = sources.map((source) => findSearchedText(files, source));
    const { search } = wordSearcher(texts.map((text) => text ?? ''));
    return { search, others: texts.flatMap((text, at) => (text === undefined ? at : [])) };
  });
  const find = (names: Names): readonly PlayLayer[] => {
    if (names === undefined) return load(sources, names);
    const { search, others } = index();
    const places = [...new Set([...names.flatMap(search), ...others])].sort((a, b) => a - b);
    return load(
      places.flatMap((at) => sources[at] ?? []),
      names,
    );
  };
  const answers = new Map<Names | string, readonly PlayLayer[]>();
  return (names) => memo(answers, keyOfNames(names), () => find(names));
}

/** A list of several names is compared by identity. */
export function keyOfNames(names: Names): Names | string {
  return names?.length === 1 ? names[0] : names;
}

/** Undefined if the source may set a variable without having its name. */
function findSearchedText(files: ProjectFiles, { from, gap }: VarsSource): string | undefined {
  if (gap !== undefined) return undefined;
  if (typeof from !== 'string') return from.entries.map(({ key }) => key).join(' ');
  return files.readIf(from, (text) => !isVaultText(text) && mentions([])?.(text) !== true)?.text;
}
