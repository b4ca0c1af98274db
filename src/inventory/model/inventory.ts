/**
 * The definitions of an inventory and the files that it includes, with the span of every name.
 * `build.ts` creates them without validation: a field of the wrong type is absent, since `inventory/schema/`
 * has reported it. Nothing here is resolved per host.
 */
import type { UsedSocketFolder } from '../../formats/ansible-config/ssh-settings.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import type { Span, Spanned } from '../../base/source/source.js';
import type { HostRecord, SourceEntry } from './host-source.js';
import type { Transport, TransportLayer } from './transport.js';

/** A name with the span of its definition or reference. */
export interface Name extends Span {
  readonly name: string;
}

/** A list of names whose spans are computed on demand. */
export interface NameList {
  readonly names: readonly string[];
  /** Returns `names` with their spans, in the same order. */
  withSpans(): readonly Name[];
}

/** One entry of `hosts`. It defines several hosts if its name contains a range. */
export interface HostDefinition {
  /** Empty if it is missing, which `inventory/schema/` has reported. */
  readonly name: Name;
  /** For a tag that the host has through that tag's `hosts`, the span is the item of that list. */
  readonly tags: NameList;
  readonly transport: Transport | undefined;
  readonly vars: MapNode | undefined;
  /** The parts of `host_defaults` that it disables; undefined if it accepts all of them. */
  readonly optOut: OptOut | undefined;
  /** The value of `disabled`: true, false or the reason. */
  readonly disabled?: Spanned<boolean | string> | undefined;
  /** The definition as it is written; undefined if defaults, and the lists and transports of tags, changed nothing. */
  readonly written: HostDefinition | undefined;
  /** The transports of `host_defaults` and of its tags, lowest first. They are part of `transport`. */
  readonly inherited?: readonly TransportLayer[] | undefined;
  /** Set for an entry with `each` or `amends`, and for what is made from it. With `each`, the entry itself has no name. */
  readonly entry?: SourceEntry | undefined;
  /** The record that it was made from. */
  readonly record?: HostRecord | undefined;
  /** Set if amendments were merged into it: the definition before, and the amendments. */
  readonly amended?:
    | { readonly original: HostDefinition; readonly by: readonly HostDefinition[] }
    | undefined;
}

/** The defaults that a host disables. */
export interface OptOut {
  /** `default_tags: false`. */
  readonly tags: boolean;
  /** The span of the `transport` key, if its value is null. */
  readonly transport: Span | undefined;
}

/** `host_defaults`: default settings for the hosts of a file and of the files that it includes. */
export interface HostDefaults extends Span {
  readonly tags: NameList;
  readonly transport: Transport | undefined;
}

/** A single host, after ranges have been expanded. */
export interface Host {
  readonly name: string;
  readonly definition: HostDefinition;
  /** This host's `ansible_host`, if the definition's address is a range. */
  readonly address: string | undefined;
  /** The ssh arguments for `proxy_jump: {host: NAME}`, set during resolution. `withoutKeys` lacks the paths of key files, which differ between clones. */
  readonly jump?: (Node & { readonly withoutKeys?: string | undefined }) | undefined;
  /** Further variables that the transport needs, such as aliases; set during resolution. */
  readonly implied?: readonly { readonly name: string; readonly value: Node }[] | undefined;
}

export interface Tag extends Name {
  readonly order: number;
  /** False if `order` is invalid. Checks that depend on it are then skipped. */
  readonly orderKnown: boolean;
  /** True if `order` is written, and does not merely count as 0. */
  readonly hasOrder?: boolean;
  /** Ranks the `defaults` and `group_vars` of its group, and never its `vars`. Undefined if it is not written, which counts as 1. */
  readonly priority?: number | undefined;
  readonly prioritySpan?: Span | undefined;
  readonly includes: readonly Name[];
  readonly services: readonly TagService[];
  /** For an amended tag, the merged result. Its markers still act on lower layers. */
  readonly vars: MapNode | undefined;
  /** The inline variables of its group. For an amended tag, the merged result. */
  readonly defaults?: MapNode | undefined;
  /** For an amended tag, only the highest layer; `listTagTransports` gives all of them. */
  readonly transportLayer?: TransportLayer | undefined;
  /** The entry as it is written. */
  readonly fields?: MapNode | undefined;
  /** Set for an entry with `amends: true`, which defines no tag: its fields. */
  readonly amendment?: MapNode | undefined;
  /** Set if amendments were merged into it: the tag before, and the amendments. */
  readonly amended?: { readonly original: Tag; readonly by: readonly Tag[] } | undefined;
  /** The items of `hosts` as they are written, so with ranges. Undefined without that key. */
  readonly hosts?: NameList | undefined;
  /** True if `hosts` is its only key. Such an entry may repeat a tag of another file. */
  readonly hasOnlyHosts?: boolean | undefined;
  /** One pattern for each entry of the tag that has `match`. The hosts of all of them get the tag. */
  readonly patterns?: readonly TagPattern[] | undefined;
}

/** The value of a tag's `match`. */
export interface TagPattern extends Span {
  /** The string, or the strings of the list. Each may have several terms, as in `web:&eu`. */
  readonly texts: readonly Spanned<string>[];
}

type ServiceState = 'present' | 'absent';

/** A service that a tag gives to its hosts. */
export interface TagService extends Name {
  readonly state: ServiceState;
}

export interface Service extends Name {
  /** Undefined if it is missing or not an integer, which `inventory/schema/` has reported. */
  readonly order: number | undefined;
  readonly orderSpan: Span | undefined;
  /** The file that defines the components, if they are not inline. */
  readonly file: Spanned<string> | undefined;
  readonly components: Components;
}

/** The components of a service, in written order, and the file that declares them. */
export interface Components {
  /** The absolute path of the declaring file. Template paths are relative to it. */
  readonly path: string;
  readonly binaries: readonly Binary[];
  readonly configs: readonly Config[];
  readonly processes: readonly Process[];
  /** A task file, relative to the declaring file. */
  readonly preTasks?: Spanned<string> | undefined;
  readonly roles?: readonly RoleEntry[] | undefined;
  readonly postTasks?: Spanned<string> | undefined;
  /** False if some part could not be read (which was reported), so components may be missing. */
  readonly complete: boolean;
  /** The keys that are present, such as `binaries` or `roles`. */
  readonly kinds: readonly Name[];
}

/** An item of `roles`. Its span is that of the name. */
export interface RoleEntry extends Name {
  readonly vars?: MapNode | undefined;
}

/**
 * A component's fields whose values are not known yet, keyed by name. An inline template is named
 * `template.inline`. Such fields are absent from the component's other properties.
 */
export type SpecialFields = ReadonlyMap<string, Node>;

export interface Binary extends Name {
  readonly special: SpecialFields | undefined;
  readonly type: 'rpm' | 'deb' | undefined;
  readonly manager: 'dnf' | 'yum';
  readonly package: Spanned<string> | undefined;
  readonly version: Spanned<string> | undefined;
}

export interface Config extends Name {
  readonly special: SpecialFields | undefined;
  readonly path: Spanned<string> | undefined;
  readonly owner: Spanned<string> | undefined;
  readonly group: Spanned<string> | undefined;
  readonly mode: string | undefined;
  readonly selinux: string | undefined;
  readonly sensitive: boolean;
  readonly template: Template | undefined;
  /** The file to copy, relative to the declaring file. */
  readonly copy?: Spanned<string> | undefined;
  /** The span of `state`, if it is `absent`. */
  readonly absent?: Span | undefined;
  readonly validate?: Spanned<string> | undefined;
}

export interface Template extends Span {
  readonly file: Spanned<string> | undefined;
  readonly inline: Spanned<string> | undefined;
  /** Set if `inline` only looks like a template because of the text of an upstream. */
  readonly isLiteral?: true;
  /** The node of `inline`, if git-crypt protects its file. */
  readonly protectedText?: Node;
}

export interface Process extends Name {
  readonly special: SpecialFields | undefined;
  readonly unit: Spanned<string> | undefined;
  /** The span of `shared`, if it is true. */
  readonly shared?: Span | undefined;
  readonly state: 'running' | 'stopped';
  readonly enabled: boolean | undefined;
  readonly timeout: Spanned<string> | undefined;
  readonly restartOn: readonly Name[];
  readonly reloadOn: readonly Name[];
  readonly after: readonly Name[];
  readonly unitFile: Config | undefined;
  readonly overrides: readonly Config[];
}

export interface SecretSource extends Name {
  readonly file: Spanned<string> | undefined;
}

/** Another inventory whose exports are used. */
export interface Upstream extends Name {
  /** The value of `source`: the upstream's directory, not yet resolved. */
  readonly directory: Spanned<string> | undefined;
}

/** A value that other inventories may use. */
export interface Export extends Name {
  /** The value of `type`; undefined if the type is inferred. */
  readonly type: Node | undefined;
  /** Undefined if the value is supplied when the inventory is applied. */
  readonly value: Node | undefined;
  readonly sensitive: boolean;
  /** True if git-crypt protects its written value, which makes it sensitive. */
  readonly isProtected?: boolean;
  /** False if there is an unknown field, which may be a misspelt `type` or `value`. */
  readonly complete: boolean;
  /** The values of `value` and of any unknown fields. */
  readonly possibleValues: readonly Node[];
}
/** The `state` section: where applied values are kept. */
export type StateDefinition = Span &
  (
    | {
        readonly type: 'file';
        readonly file: Spanned<string> | undefined;
        /** How many earlier versions are kept. */
        readonly history: number | undefined;
      }
    | {
        readonly type: 's3';
        readonly bucket: Spanned<string>;
        readonly key: Spanned<string>;
        readonly region: string | undefined;
        readonly endpoint: Spanned<string> | undefined;
        readonly pathStyle: boolean | undefined;
        readonly profile: string | undefined;
        readonly kmsKeyId?: string | undefined;
        readonly history: number | undefined;
      }
    | {
        readonly type: 'terraform';
        readonly file: Spanned<string>;
        readonly allowSensitive: boolean;
      }
  );

/** The `ansible` section. */
export interface AnsibleOptions {
  readonly serviceGroups: boolean;
  /** Undefined if the inventory does not say whether its output is cached. */
  readonly cache: CacheOptions | false | undefined;
  /**
   * True if an expression that fails on a host is an error; otherwise it is skipped for that host.
   */
  readonly strict: boolean;
  /** Variable → expression, in written order. */
  readonly compose: readonly NamedExpression[];
  /** Group → condition, in written order. */
  readonly groups: readonly NamedExpression[];
  readonly keyedGroups: readonly KeyedGroup[];
  readonly leadingSeparator: boolean;
  /** Whether tag groups get safe names, the names of their tags, or both. */
  readonly groupNames: 'both' | 'safe' | 'verbatim';
  /** Whether shared values are set on hosts or on groups. */
  readonly variables: 'hosts' | 'groups';
  /** The span of `group_variables`, if it is true: `all` and the groups of tags then carry variables too. */
  readonly groupVariables: Span | undefined;
  /** The order of the children of a group. */
  readonly childOrder: 'alphabetical' | 'written';
  /** Whether variable names that are invalid in Ansible are kept or converted to safe names. */
  readonly variableNames: 'safe' | 'verbatim';
  /** How a value that is not known yet is passed to Ansible. */
  readonly unknown: 'undef' | 'error';
}

/** The name of a variable or group, and the expression that defines it. */
export interface NamedExpression extends Name {
  readonly expression: Spanned<string>;
}

/** An item of `keyed_groups`, with the span of the whole item. */
export interface KeyedGroup extends Span {
  /** The expression that names the groups. */
  readonly key: Spanned<string>;
  readonly prefix: string;
  readonly separator: string;
  /** A template. */
  readonly parentGroup: Spanned<string> | undefined;
  readonly defaultValue: Spanned<string> | undefined;
  readonly trailingSeparator: boolean;
  /** The span of `trailing_separator`, if it is set. */
  readonly trailingSeparatorSpan: Span | undefined;
}

/** `timeout` is in seconds. Without it, cached output is valid until a file changes. */
export interface CacheOptions {
  readonly timeout: number | undefined;
}

/** The definitions of one file. */
export interface FileDefinitions {
  /** True if git-crypt protects the file. Its values are then sensitive. */
  readonly isProtected?: boolean;
  readonly path: string;
  /** The span of the `hosts` key; undefined if the file has none. */
  readonly hostsKey: Span | undefined;
  readonly hosts: readonly HostDefinition[];
  /** The entries of `hosts` with `amends`, which define no host. */
  readonly amendments: readonly HostDefinition[];
  /** The unparsed entries of `host_sources`, which `inventory/host-sources/` reads. */
  readonly hostSources: readonly Entry[];
  readonly hostDefaults: HostDefaults | undefined;
  readonly includes: readonly Spanned<string>[];
  readonly vars: MapNode | undefined;
  readonly defaults: MapNode | undefined;
  /** All entries of `tags`, also those that only list hosts, or amend a tag. */
  readonly tags: readonly Tag[];
  readonly services: readonly Service[];
  readonly secretSources: readonly SecretSource[];
  /** The unparsed entries of `types` and `variables`, which `inventory/types/` reads. */
  readonly types: readonly Entry[];
  readonly variables: readonly Entry[];
  readonly upstreams: readonly Upstream[];
  readonly exports: readonly Export[];
  /**
   * The span of the key `state`. It is set even if the section is invalid and `state` is undefined.
   */
  readonly stateKey: Span | undefined;
  readonly state: StateDefinition | undefined;
  readonly ansible: AnsibleOptions;
}

/** The file `by` includes `file` at `span`. Both paths match `FileDefinitions.path`. */
export interface Inclusion {
  readonly by: string;
  readonly file: string;
  readonly span: Span;
}

/** An inventory combined with its included files. Keeps the first definition of each name. */
export interface Inventory {
  /** Absolute path of the entry file. */
  readonly path: string;
  /**
   * The `vars` of its files. They have equal precedence, and together form every host's lowest
   * layer.
   */
  readonly vars: readonly MapNode[];
  /** The `defaults` of its files. Together they are the inline variables of `all`. */
  readonly defaults: readonly MapNode[];
  /** The entry `ungrouped` of `tags`, which only holds `defaults`. No host can name it, so it is not among `tags`. */
  readonly ungrouped?: Tag | undefined;
  /** The hosts that Ansible gets, in file order. */
  readonly hosts: readonly Host[];
  /** Whether a file has an entry in `hosts` or in `host_sources`, even if that gives no host today. */
  readonly hasHostEntries?: boolean;
  /** Set if git-crypt protects one of its files, or one of an upstream. */
  readonly hasProtectedFiles?: true;
  /** Set if disabled hosts are left out of `hosts`: all hosts in file order, including those. */
  readonly allHosts?: readonly Host[] | undefined;
  /** What the sockets of its routes depend on; set during resolution. */
  readonly socketFolders?: readonly UsedSocketFolder[] | undefined;
  /** Set if the project has `hash_behaviour = merge`. That is only looked up with `group_variables` and a marker. */
  readonly mergesMaps?: true;
  /** The values that its jumps take from variables files; set during resolution. */
  readonly jumpValues?: ReadonlySet<Node> | undefined;
  readonly tags: ReadonlyMap<string, Tag>;
  /** Maps each tag with `hosts` to the hosts that it lists: in that order, each once, also disabled ones. */
  readonly listedHosts?: ReadonlyMap<string, readonly string[]> | undefined;
  readonly services: ReadonlyMap<string, Service>;
  readonly secretSources: ReadonlyMap<string, SecretSource>;
  readonly upstreams: readonly Upstream[];
  readonly exports: readonly Export[];
  readonly ansible: AnsibleOptions;
}
