/** Access to the page's data by name instead of index. Expensive results are computed on demand. */
import type { LayerKind, PageData, PageSetting, PageUnreadFile } from './shape.js';

/** The contribution of a layer to a value. */
export interface Part {
  readonly kind: LayerKind;
  readonly name: string | undefined;
  readonly order: number | undefined;
  readonly amendsTag?: true;
  readonly location: string;
  readonly text: string;
  /** Descriptions of the upstream exports that the value comes from. */
  readonly origins: readonly string[];
}

export type Reason = 'replaced' | 'identical' | 'unset' | 'conflict';

export interface Leaf {
  readonly number: number;
  readonly path: string;
  readonly outcome: 'nothing' | 'value' | 'map';
  readonly isSecret: boolean;
  readonly isUnknown: boolean;
  readonly isConflict: boolean;
  /** True if `value` is the result of the templates that the winners have. */
  readonly isEvaluated: boolean;
  /** True if `value` has templates whose result is not known. */
  readonly isUnevaluated: boolean;
  /** JSON, or a description if the value is not known. */
  readonly value: string | undefined;
  readonly winners: readonly Part[];
  readonly remover: Part | undefined;
  readonly losers: readonly (Part & { readonly reason: Reason })[];
}

const outcomes = ['nothing', 'value', 'map'] as const;
/** Layers whose leaves are group memberships. */
const groupLayers: ReadonlySet<string | undefined> = new Set(['groups', 'keyed_groups']);

/** Extracts the group name from a path such as `group_names.web`. */
export function groupAt(path: string): string {
  return path.replace(/^group_names\.?/, '');
}

/**
 * Whether the leaf represents membership in a group created by an expression. Such leaves are shown
 * separately from the variables.
 */
export function isGroup({ winners }: Leaf): boolean {
  return groupLayers.has(winners[0]?.kind);
}

const reasons = ['replaced', 'identical', 'unset', 'conflict'] as const;

export type Model = ReturnType<typeof openModel>;

export function openModel(data: PageData) {
  const lookups = createLookups(data);
  const { text, leaf, location } = lookups;
  const hostNumbers = once(() => new Map(data.hosts.map(([name], index) => [name, index])));
  const tagNumbers = new Map(data.tags.map(({ name }, index) => [name, index]));
  const tagsByWord = new Map(data.tags.map(({ name }, index) => [name.toLowerCase(), index]));
  const serviceNumbers = new Map(data.services.map(({ name }, index) => [name, index]));
  const hostsOfKind = once(() =>
    groupBy(data.hosts.length, data.kinds.length, (host) => [data.hosts[host]?.[1] ?? 0]),
  );
  const variablesOf = variableReader(data, text);
  const outcomesAt = outcomeReader(data, lookups, variablesOf);
  const hostsOfKinds = (predicate: (kind: PageData['kinds'][number]) => boolean): number[] =>
    data.kinds
      .flatMap((kind, index) => (predicate(kind) ? (hostsOfKind()[index] ?? []) : []))
      .sort((a, b) => a - b);
  return {
    data,
    say: (words: string): string => adaptWords(data, words),
    text,
    location,
    leaf,
    variablesOf,
    ...outcomesAt,
    hostsOfKind,
    leavesOf: (host: number): readonly Leaf[] =>
      variablesOf(host).flatMap((variable) => (data.variables[variable] ?? []).slice(1).map(leaf)),
    /** Returns the carrier group from which a host gets the value at `path`, if there is one. */
    carrierOf: (host: number, path: string): string | undefined =>
      data.carriers.find(
        ([, variables, hosts]) =>
          variables.some((variable) => isWithin(path, variable)) && hosts.includes(host),
      )?.[0],
    unreadFilesOf: (host: number): readonly PageUnreadFile[] => listUnreadFiles(data, host),
    hostName: (index: number): string => data.hosts[index]?.[0] ?? '',
    hostNumber: (name: string): number | undefined => hostNumbers().get(name),
    tagNumber: (name: string): number | undefined => tagNumbers.get(name),
    serviceNumber: (name: string): number | undefined => serviceNumbers.get(name),
    kindOf: (host: number): PageData['kinds'][number] | undefined =>
      data.kinds[data.hosts[host]?.[1] ?? -1],
    /** The tag that a word of a filter names. */
    findTag: (word: string): number | undefined => tagsByWord.get(word),
    hasTag: (host: number, tag: number): boolean =>
      data.kinds[data.hosts[host]?.[1] ?? -1]?.tags.includes(tag) === true,
    hostsOfTag: (tag: number): number[] => hostsOfKinds(({ tags }) => tags.includes(tag)),
    /** Returns the hosts on which a service is present (0) or absent (1). */
    hostsOfService: (service: number, state: 0 | 1): number[] =>
      hostsOfKinds(({ services }) =>
        services.some(
          ([candidate, candidateState]) => candidate === service && candidateState === state,
        ),
      ),
    settings: (settings: readonly PageSetting[]): readonly Setting[] =>
      settings.map(([path, locationIndex, value]) => ({
        path: text(path),
        location: location(locationIndex),
        text: text(value),
      })),
  };
}

function listUnreadFiles({ unread }: PageData, host: number): readonly PageUnreadFile[] {
  const set = unread?.sets.find(({ hosts }) => hosts.includes(host));
  return set?.files.flatMap((file) => unread?.files[file] ?? []) ?? [];
}

/** Puts the page's own words about tags into Ansible's terms, for an ordinary inventory. */
function adaptWords({ isOrdinary }: PageData, words: string): string {
  const terms = { tag: 'group', Tag: 'Group', order: 'depth', Order: 'Depth' };
  return isOrdinary
    ? words.replace(/\b(?:[Tt]ag|[Oo]rder)/g, (word) => terms[word as keyof typeof terms])
    : words;
}

/** Returns functions that look up strings, locations and leaves by index. */
function createLookups(data: PageData) {
  const text = (index: number): string => data.texts[index] ?? '';
  const locationOf = (index: number): string =>
    `${text(data.locations[index * 3] ?? -1)}:${data.locations[index * 3 + 1] ?? 0}:${data.locations[index * 3 + 2] ?? 0}`;
  const origins = new Map<number, string[]>();
  for (let index = 0; index < data.origins.length; index += 2) {
    const [from = -1, description = -1] = data.origins.slice(index, index + 2);
    origins.set(from, [...(origins.get(from) ?? []), text(description)]);
  }
  const part = (index: number): Part => {
    const [kind, name, order, amendsTag] = data.layers[data.parts[index * 3] ?? -1] ?? [
      'tool',
      null,
      null,
    ];
    return {
      kind,
      name: name ?? undefined,
      order: order ?? undefined,
      ...(amendsTag && { amendsTag }),
      location: locationOf(data.parts[index * 3 + 1] ?? -1),
      text: text(data.parts[index * 3 + 2] ?? -1),
      origins: origins.get(data.parts[index * 3 + 1] ?? -1) ?? [],
    };
  };
  const leaf = (number: number): Leaf => {
    const [path = -1, flags = 0, value = -1, count = 0, ...rest] = data.leaves[number] ?? [];
    const after = rest.slice(count + 1);
    const remover = rest[count] ?? -1;
    return {
      number,
      path: text(path),
      outcome: outcomes[flags & 3] ?? 'nothing',
      isSecret: (flags & 4) !== 0,
      isUnknown: (flags & 8) !== 0,
      isConflict: (flags & 16) !== 0,
      isEvaluated: (flags & 32) !== 0,
      isUnevaluated: (flags & 64) !== 0,
      value: value < 0 ? undefined : text(value),
      winners: rest.slice(0, count).map(part),
      remover: remover < 0 ? undefined : part(remover),
      losers: Array.from({ length: after.length / 2 }, (_, index) => ({
        ...part(after[index * 2 + 1] ?? -1),
        reason: reasons[after[index * 2] ?? 0] ?? 'replaced',
      })),
    };
  };
  return { text, location: locationOf, leaf };
}

/** Whether `path` refers to the variable or to a value nested in it. */
function isWithin(path: string, variable: string): boolean {
  return path.startsWith(variable) && /^(?:$|[.[])/.test(path.slice(variable.length));
}

/**
 * Returns a function that lists a host's variables, sorted by name. The host's own variables
 * replace or extend those of its kind.
 */
function variableReader(
  data: PageData,
  text: (index: number) => string,
): (host: number) => readonly number[] {
  const nameOf = (variable: number): string => text(data.variables[variable]?.[0] ?? -1);
  return (host) => {
    const [, kind = -1, , ownVariables] = data.hosts[host] ?? [];
    const shared = data.tables[data.kinds[kind]?.table ?? -1] ?? [];
    if (ownVariables === undefined) return shared;
    const names = new Set(ownVariables.map(nameOf));
    return [...shared.filter((variable) => !names.has(nameOf(variable))), ...ownVariables].sort(
      (a, b) => (nameOf(a) < nameOf(b) ? -1 : 1),
    );
  };
}

/** The values that hosts get at each path. */
function outcomeReader(
  data: PageData,
  { text, leaf }: Pick<ReturnType<typeof createLookups>, 'text' | 'leaf'>,
  variablesOf: (host: number) => readonly number[],
) {
  const hostsOfVariable = once(() =>
    groupBy(data.hosts.length, data.variables.length, variablesOf),
  );
  /** Path → the indexes of its leaves, sorted by path. */
  const leavesByPath = once(() => {
    const numbersByPath = new Map<string, number[]>();
    for (const [number, pageLeaf] of data.leaves.entries()) {
      const path = text(pageLeaf[0] ?? -1);
      const numbers = numbersByPath.get(path);
      if (numbers === undefined) numbersByPath.set(path, [number]);
      else numbers.push(number);
    }
    return new Map([...numbersByPath].sort(([a], [b]) => compareTexts(a, b)));
  });

  /** Leaf index → the variables that contain the leaf. */
  const variablesOfLeaf = once(() =>
    groupBy(data.variables.length, data.leaves.length, (variable) =>
      (data.variables[variable] ?? []).slice(1),
    ),
  );

  /** The values that hosts get at a path, each with its hosts, most common first. */
  const outcomesAt = (
    path: string,
  ): readonly { readonly leaf: Leaf; readonly hosts: readonly number[] }[] => {
    const outcomes = (leavesByPath().get(path) ?? []).map((number) => {
      const hosts = (variablesOfLeaf()[number] ?? []).flatMap(
        (variable) => hostsOfVariable()[variable] ?? [],
      );
      return { leaf: leaf(number), hosts: hosts.sort((a, b) => a - b) };
    });
    return outcomes
      .filter(({ hosts }) => hosts.length > 0)
      .sort((a, b) => b.hosts.length - a.hosts.length);
  };
  const paths = once(() => splitPaths(leavesByPath(), leaf));
  /** One of the hosts that get a leaf. */
  const hostOfLeaf = (number: number): number | undefined =>
    variablesOfLeaf()[number]?.flatMap((variable) => hostsOfVariable()[variable]?.[0] ?? [])[0];
  /** The number of hosts that have a map at a path. Most maps have no leaf themselves, only their keys do. */
  const countMapHosts = (path: string): number => {
    const variables = [...leavesByPath()]
      .filter(([leafPath]) => isWithin(leafPath, path))
      .flatMap(([, numbers]) => numbers.map(leaf))
      .filter((nested) =>
        nested.path === path ? nested.outcome === 'map' : nested.outcome !== 'nothing',
      )
      .flatMap(({ number }) => variablesOfLeaf()[number] ?? []);
    return [...new Set(variables)].flatMap((variable) => hostsOfVariable()[variable] ?? []).length;
  };
  return { paths, outcomesAt, hostOfLeaf, countMapHosts };
}

/** The paths of variables, and the paths that represent groups created by expressions. */
function splitPaths(
  leavesByPath: ReadonlyMap<string, readonly number[]>,
  leaf: (number: number) => Leaf,
): { readonly variables: readonly string[]; readonly groups: readonly string[] } {
  const isGroupPath = (path: string): boolean =>
    path.startsWith('group_names') &&
    (leavesByPath.get(path) ?? []).every((number) => isGroup(leaf(number)));
  const allPaths = [...leavesByPath.keys()];
  return {
    variables: allPaths.filter((path) => !isGroupPath(path)),
    groups: allPaths.filter(isGroupPath),
  };
}

/** A value that a layer sets, before merging. */
export interface Setting {
  readonly path: string;
  readonly location: string;
  readonly text: string;
}

/** Compares names, independently of the browser's language. */
export function compareTexts(a: string, b: string): number {
  if (a === b) return 0;
  return a < b ? -1 : 1;
}

function groupBy(
  count: number,
  groups: number,
  groupsOf: (item: number) => readonly number[],
): number[][] {
  const itemsByGroup = Array.from({ length: groups }, (): number[] => []);
  for (let item = 0; item < count; item++)
    for (const group of groupsOf(item)) itemsByGroup[group]?.push(item);
  return itemsByGroup;
}

function once<T>(make: () => T): () => T {
  let cached: { readonly value: T } | undefined;
  return () => (cached ??= { value: make() }).value;
}
