/**
 * The data of the HTML report as plain JSON. `src/query/report/page-data.ts` creates it, and the browser code in
 * `packages/report-page` reads it, so this module only contains types. Numbers are indexes into the table of the same name.
 * Data that hosts share is stored once: strings, locations, layers, explained leaves, variables, and the kinds of hosts.
 * Vault values, sensitive values and recognised unencrypted secrets have already been replaced by `<redacted>`.
 */

/**
 * The data of the index page. It embeds the data of every report, because a local page cannot load
 * other files.
 */
export interface IndexData {
  readonly tool: string;
  readonly reports: readonly IndexedReport[];
}

export interface IndexedReport {
  /** The URL of its page, relative to the index. */
  readonly link: string;
  readonly data: PageData;
}

export interface PageData {
  /** The relative URL of the index, if the report is part of one. */
  readonly indexLink?: string;
  /** True for an ordinary inventory: tags stand for groups, and orders for depths. */
  readonly isOrdinary?: boolean;
  /** The program and its version. */
  readonly tool: string;
  /** The placeholder that replaces secrets. */
  readonly redacted: string;
  /** The name of the inventory in messages. */
  readonly name: string;
  readonly texts: readonly string[];
  /** Three numbers per location: file (a string), line, column. */
  readonly locations: readonly number[];
  readonly layers: readonly PageLayer[];
  /** Three numbers for each contribution of a layer to a value: layer, location, source text (a string). */
  readonly parts: readonly number[];
  /**
   * Pairs that link a value to an upstream export: the value's location, and a description of the
   * export (a string).
   */
  readonly origins: readonly number[];
  readonly leaves: readonly PageLeaf[];
  /** For each top-level variable: its name (a string), followed by its leaves. */
  readonly variables: readonly (readonly number[])[];
  /** For each set of tags: the variables that it provides, sorted by name. */
  readonly tables: readonly (readonly number[])[];
  readonly kinds: readonly PageKind[];
  readonly hosts: readonly PageHost[];
  /** The selected hosts that are disabled, and so are not among `hosts`. Absent if there are none. */
  readonly disabled?: readonly PageDisabledHost[];
  /** The variables files that were not read. Absent if there are none. */
  readonly unread?: {
    readonly files: readonly PageUnreadFile[];
    /** Hosts that load the same ones of these files. */
    readonly sets: readonly {
      readonly files: readonly number[];
      readonly hosts: readonly number[];
    }[];
  };
  /** Groups that carry variables on behalf of their hosts; empty with `variables: hosts`. */
  readonly carriers: readonly PageCarrier[];
  /** Sorted by order, then by name. */
  readonly tags: readonly PageTag[];
  /** Sorted by order, then by name. */
  readonly services: readonly PageService[];
  /** The `vars` of the inventory itself. */
  readonly everywhere: readonly PageSetting[];
  /** The `defaults` of the inventory itself. Absent if it has none. */
  readonly defaults?: readonly PageSetting[];
  readonly secretSources: readonly { readonly name: string; readonly location: number }[];
  readonly upstreams: readonly PageUpstream[];
  readonly exports: readonly PageExport[];
  /** The state of the inventory itself; null if it exports nothing. */
  readonly state: PageState | null;
  readonly errors: number;
  readonly warnings: number;
  /** Present only if the diagnostics are the findings of `lint`, whose errors leave the inventory valid. */
  readonly hints?: number;
  /** The first diagnostics, the most severe first. */
  readonly diagnostics: readonly PageDiagnostic[];
}

/** A layer that sets values: its kind, and the name and order of a tag. */
export type PageLayer = readonly [
  kind: LayerKind,
  name: string | null,
  order: number | null,
  amendsTag?: true,
];
export type LayerKind =
  | 'inventory'
  | 'tag'
  | 'host'
  | 'host_defaults'
  | 'tag_transport'
  | 'transport'
  | 'compose'
  | 'groups'
  | 'keyed_groups'
  | 'group_vars'
  | 'host_vars'
  | 'group'
  | 'unattributed'
  | 'tool';

/**
 * One leaf of a host's variables: path (a string), flags, value (a string, or -1), the number of contributing parts, these
 * parts, the part that removed it (or -1), then the reason and the part of each overridden value.
 */
export type PageLeaf = readonly number[];

/** The flags of a leaf: two bits for the outcome, and one bit for each property. */
export type LeafFlag =
  | 'nothing'
  | 'value'
  | 'map'
  | 'secret'
  | 'unknown'
  | 'conflict'
  | 'evaluated'
  | 'unevaluated';

/** Hosts that list the same tags. */
export interface PageKind {
  /** All tags, by order. */
  readonly tags: readonly number[];
  /** The tags that the hosts list themselves. */
  readonly listed: readonly number[];
  /** Service, 0 for present or 1 for absent, the tag that assigns it, and the location. */
  readonly services: readonly (readonly [
    service: number,
    state: 0 | 1,
    tag: number,
    location: number,
  ])[];
  /** The variables that its tags set, as an index into `tables`. */
  readonly table: number;
}

/** Name, kind, location, and the host's own variables, which replace or extend those of its kind. */
export type PageHost = readonly [
  name: string,
  kind: number,
  location: number,
  variables?: readonly number[],
];

export type PageDisabledHost = readonly [name: string, reason: string | null, location: number];

export interface PageUnreadFile {
  readonly name: string;
  readonly isEncrypted: boolean;
  /** The group that the file is for. Absent for the file of a host. */
  readonly group?: string;
}

/** A group that carries variables: its name, their paths, and its hosts. */
export type PageCarrier = readonly [
  name: string,
  variables: readonly string[],
  hosts: readonly number[],
];

/**
 * A value that a layer sets: path (a string), location, and the value with its marker (a string).
 */
export type PageSetting = readonly [path: number, location: number, value: number];

export interface PageTag {
  readonly name: string;
  readonly order: number;
  /** Ranks the `group_vars` of its group. Absent if the tag does not set it. */
  readonly priority?: number;
  readonly location: number;
  readonly description?: string;
  /** The names of the included tags. */
  readonly includes: readonly string[];
  /** The patterns that choose its hosts. Absent if it has no `match`. */
  readonly patterns?: readonly string[];
  readonly services: readonly (readonly [name: string, state: 'present' | 'absent'])[];
  readonly vars: readonly PageSetting[];
  /** Absent if it has no `defaults`. */
  readonly defaults?: readonly PageSetting[];
  /** The fields of its transport. Empty for `transport: null`, and absent if it has none. */
  readonly transport?: readonly PageSetting[];
}

/** A field of a component. Its value is a string or a list of nested fields. */
export type PageField = readonly [name: string, value: string | readonly PageField[]];

export interface PageComponent {
  readonly kind: 'binary' | 'config' | 'process' | 'role' | 'tasks';
  readonly name: string;
  readonly location: number;
  readonly fields: readonly PageField[];
}

/** A resource that a component owns on its hosts. */
export type PageClaim = readonly [
  kind: 'package' | 'path' | 'unit',
  resource: string,
  component: string,
  location: number,
];

export interface PageService {
  readonly name: string;
  readonly order: number | null;
  readonly location: number;
  readonly description?: string;
  /** The file that declares the components, if it is a separate one. */
  readonly file?: string;
  readonly components: readonly PageComponent[];
  readonly claims: readonly PageClaim[];
}

/** The result of reading an inventory's state. */
export type PageState =
  | { readonly kind: 'unneeded' }
  | { readonly kind: 'absent'; readonly location: string }
  | { readonly kind: 'broken'; readonly location: string; readonly message: string }
  | {
      readonly kind: 'present';
      readonly location: string;
      readonly serial: number;
      readonly time: string | null;
      readonly tool: string;
      readonly isOutdated?: boolean;
    };

export interface PageUpstream {
  readonly name: string;
  /** The directory, exactly as the inventory spells it. */
  readonly source: string;
  readonly location: number;
  readonly state: PageState;
  /** The contents of its state. */
  readonly exports: readonly PageValue[];
  /** The references whose values are unknown until the upstream is applied. */
  readonly waits: readonly string[];
}

/** An exported value, applied or not. */
export interface PageValue {
  readonly name: string;
  readonly type: string;
  readonly sensitive: boolean;
  /** Null if it is not known. */
  readonly value: string | null;
}

export interface PageExport extends PageValue {
  readonly location: number;
  /** The value in the state, if it differs; null if the state has none. */
  readonly applied?: string | null;
}

export interface PageDiagnostic {
  readonly severity: 'error' | 'warning' | 'hint';
  readonly code: string;
  readonly message: string;
  readonly help?: string;
  readonly location: number;
  /** The source lines: line number, text, and the start column and width of the highlight. */
  readonly excerpt: readonly (readonly [
    line: number,
    text: string,
    start: number,
    width: number,
  ])[];
  readonly related: readonly (readonly [message: string, location: number])[];
}
