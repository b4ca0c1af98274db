/**
 * The differences between two inventories as plain data: the two inputs (`Side`), and one `Change` for each
 * difference, which lists all hosts that share it. A changed variable also lists the values that change with it
 * because their templates read it (`DerivedValue`). Values still hold secrets, which `publish/` hides.
 */
import type { FileUse } from '../../analysis/file-users/file-users.js';
import type { Controller } from '../../analysis/templates/controller.js';
import type { Layer } from '../../ansible/layers/host-layers.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { Document, Node, MapNode } from '../../formats/yaml/node.js';
import type { Source, Span } from '../../base/source/source.js';
import type { ExportOrigin } from '../../inventory/upstream/export-origins.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { ReferenceUse } from '../../inventory/upstream/upstreams.js';
import type { ResultNote } from '../../analysis/templates/notes.js';
import type { Path } from '../../analysis/templates/convert-value.js';
import type { Evaluator } from '../../analysis/templates/evaluator.js';
import type { TemplateScope } from '../../analysis/templates/scopes.js';
import type { Obstacle } from '../../analysis/templates/template-inventory.js';
import type { Data } from '../../inventory/model/component-data.js';
import type { FileReason } from './reasons.js';

/** One of the two inventories. */
export interface Side {
  readonly resolved: ResolvedInventory;
  /** Its files, the entry file first; empty if there is no inventory on this side. */
  readonly documents: readonly Document[];
  /** The values that it offers to other inventories, including those that only its stored state contains. */
  readonly exports: readonly OwnExport[];
  /** Every reference to an *upstream*, another inventory whose exports it reads, with the result. */
  readonly uses: readonly ReferenceUse[];
  /** The variables of plays and of other files that are compared too. */
  readonly otherVars?: readonly MapNode[];
  /** What the ordinary sources set inline on `all` and on these groups, lowest first. */
  readonly listInlineLayers?: (groups: readonly string[]) => readonly Layer[];
  /** The folder of the entry file. Paths are compared relative to it. */
  readonly folder: string;
  /** The folder that has the `group_vars` of the first source. A source that is a folder has them inside. */
  readonly varsParent?: string | undefined;
  /** The Ansible that would evaluate its templates. */
  readonly controller?: Controller;
  /** The template files of its services that can be read, by absolute path. */
  readonly templates?: ReadonlyMap<string, TemplateFile>;
  readonly serviceTasks?: ReadonlyMap<string, ServiceTasks>;
}

export interface ServiceTasks {
  /** The files of each role, by their paths within it. */
  readonly roles: ReadonlyMap<string, ServiceTasks['files']>;
  /** The other files, by their paths from the inventory's folder; undefined for one that is missing. */
  readonly files: ReadonlyMap<string, TemplateFile | undefined>;
}

export interface TemplateFile {
  readonly source: Source;
  readonly bytes: Uint8Array;
  /** The templates that it includes at any depth, by name; undefined for one that is missing. */
  readonly included?: ReadonlyMap<string, TemplateFile | undefined>;
}

export type SideKey = 'old' | 'new';

export type Subject =
  | 'host'
  | 'tag'
  | 'group'
  | 'service'
  | 'secret_source'
  | 'option'
  | 'export'
  | 'upstream'
  | 'file'
  | 'play'
  | 'variable';

/**
 * `joined` and `left`: hosts gained or lost the tag, group, service or play. `moved`: the position of hosts in the
 * inventory or in a group, or of keys in a map, changed.
 */
export type Action = 'added' | 'removed' | 'changed' | 'renamed' | 'joined' | 'left' | 'moved';

/** A value on one side of a change. */
export type ComparedValue =
  /**
   * The value of a variable or export at the path `keys`. What is a secret in `counterpart`, the value of the other
   * side, is hidden here too.
   */
  | {
      readonly kind: 'node';
      readonly node: Node;
      readonly counterpart: Node | undefined;
      readonly keys: readonly string[];
    }
  /** The text of a file. */
  | { readonly kind: 'text'; readonly text: string }
  /** The part of a service at `keys`. For the path of each inline template, `sensitiveByPath` says whether a side marks it. */
  | {
      readonly kind: 'part';
      readonly data: Data;
      readonly keys: readonly string[];
      readonly sensitiveByPath: ReadonlyMap<string, boolean>;
    }
  /** An export that its upstream has yet to apply. */
  | {
      readonly kind: 'unapplied';
      readonly ref: string;
      readonly type: string;
      readonly reason: string;
    }
  /** Names, a type or a number, as JSON and as words. */
  | {
      readonly kind: 'label';
      readonly json: string;
      readonly words: string;
      readonly holdsPlainText: boolean;
    }
  | { readonly kind: 'secret' };

/** One side of a change. */
export interface Aspect<Value = ComparedValue> {
  /** The name on this side, if it differs from that on the other side. */
  readonly name?: string | undefined;
  /** For an export that was added or removed. */
  readonly type?: Value | undefined;
  readonly value?: Value | undefined;
  readonly span?: Span | undefined;
}

/** The reason why a value changed for some hosts. */
export interface Cause {
  /** The kind of layer that sets the value. For `upstream`, `name` lists the changed references. */
  readonly kind: Exclude<Layer['kind'], 'tool'> | 'upstream';
  readonly name: string | undefined;
  readonly order: number | undefined;
  /**
   * `edited`: the value itself was changed. `joined`, `left`: hosts gained or lost the tag.
   * `silent`: the layer no longer sets the value. `wins`: the layer now takes precedence over the
   * previous winner (`over`).
   */
  readonly reason: 'edited' | 'joined' | 'left' | 'silent' | 'wins';
  readonly over?: string | undefined;

  /** The plays and roles that see the change, if the inventory alone does not show it. */
  readonly plays?: readonly string[];
}

/** A reference to an export. */
export interface ConsumerReference {
  /** The reference, e.g. `network.vpc_id`. */
  readonly reference: string;
  readonly span: Span;
}

/** Classifies a change by the sides on which its subject exists. */
export function actionOf(old: unknown, current: unknown): 'added' | 'removed' | 'changed' {
  if (old === undefined) return 'added';
  return current === undefined ? 'removed' : 'changed';
}

export interface Change<Value = ComparedValue> {
  readonly subject: Subject;
  readonly action: Action;
  /** Set for a host that both sides have, but that only one of them gives to Ansible. */
  readonly switched?:
    | { readonly to: 'enabled' | 'disabled'; readonly reason?: string | undefined }
    | undefined;
  /**
   * The name of the host, tag, group, service, export …, or the path of a variable. The newer name if it was renamed.
   */
  readonly name: string;
  /**
   * The part that changed: keys within a service, an export's `type`, or a variable's full path.
   */
  readonly keys: readonly string[];
  readonly old: Aspect<Value> | undefined;
  readonly new: Aspect<Value> | undefined;
  /** The affected hosts, in the order of the newer side; undefined if the change does not affect hosts directly. */
  readonly hosts?: readonly string[] | undefined;
  readonly cause?: Cause | undefined;
  /** Set if the keys of a map have `moved`: of the one at the path, or of one inside it. The values are lists of keys. */
  readonly reorders?: 'keys' | 'inside' | undefined;
  /** For a variable: whether the same layer sets it on both sides. */
  readonly isSameLayer?: boolean;
  /**
   * For an added or removed host, its tags. For a tag that hosts get indirectly, the tags that
   * include it.
   */
  readonly tags?: readonly string[] | undefined;
  /** For a template: the units that restart or reload when its file is rewritten. */
  readonly effects?: Readonly<Record<'restarts' | 'reloads', readonly string[]>> | undefined;
  /** For a value that is read from another inventory, an *upstream*: where the newer value comes from. */
  readonly origins?: readonly ExportOrigin[] | undefined;
  /** For a play: true if only a run decides it. */
  readonly isUncertain?: boolean | undefined;
  /** For an export that existed before: the references to it, if they were looked up.  */
  readonly consumers?: readonly ConsumerReference[] | undefined;
  /** The values that it changes through templates, those of connection variables first. */
  readonly derived?: readonly DerivedValue[] | undefined;
}

/** The hosts that any of the changes affects. */
export function collectHosts(changes: readonly Change[]): ReadonlySet<string> {
  return new Set(changes.flatMap(({ hosts }) => hosts ?? []));
}

/** A value whose template reads a change. */
export interface DerivedValue {
  /** The path of the value. */
  readonly name: string;
  readonly keys: readonly string[];
  readonly isConnection: boolean;
  /** Several results may be equal, apart from their hosts. `joinResults` merges those. */
  readonly results: readonly DerivedResult[];
  /** Sentences about what could make a play see other results. */
  readonly notes: readonly Note[];
  /** True if it was evaluated for plays, but without their own variables. */
  readonly lacksPlayVariables?: boolean;
}

export type Note = ResultNote & {
  /** A name in its text that was computed from a value, and so may be a secret. */
  readonly computedName?: string | undefined;
};

/** The hosts on which a template has the same old and new result. */
export interface DerivedResult {
  readonly hosts: readonly string[];
  readonly old: TemplateResult;
  readonly new: TemplateResult;
}

/**
 * What a template gives on one side. A `node` holds no encrypted secret, but it and the `reason` may quote any other
 * variable. Before people see them, `publish/` evaluates the `origin` again to find out whether it reads a hidden
 * value.
 */
export type TemplateResult =
  | { readonly kind: 'value'; readonly node: Node; readonly origin: ResultOrigin }
  | {
      readonly kind: 'unknown';
      readonly reason: string;
      readonly obstacle: Obstacle;
      readonly origin: ResultOrigin;
    }
  | { readonly kind: 'too-large' }
  | { readonly kind: 'omit' }
  | { readonly kind: 'secret' };

/**
 * The plain text that a reference to a secret replaces, or is replaced by. From `pin 1234` to `pin {{ vault_pin }}`,
 * that is `1234`. A review hides each copy of this text, and shows the rest of the edit.
 */
export interface ReplacedText {
  /** It must not be printed. */
  readonly text: string;
  /** The side on which it stood in place of the secret. */
  readonly side: SideKey;
  /** True if it is only hidden on that side, because it is no more than suspected. */
  readonly isSuspected?: true;
}

/** A value of a host as it is written. */
export interface WrittenValue {
  /** The host on the old and on the new side. */
  readonly pair: Readonly<Record<SideKey, ResolvedHost>>;
  readonly node: Node;
  readonly path: Path;
}

/** All that is needed to evaluate a template again. */
export interface ResultOrigin extends WrittenValue {
  readonly side: SideKey;
  /** True if the result has read a recognised secret on either side. */
  readonly readsHidden: boolean;
  readonly evaluated: EvaluatedSides;
}

/** What the templates of both sides were evaluated with. */
export type EvaluatedSides = Readonly<Record<SideKey, EvaluatedSide>>;

export interface EvaluatedSide {
  readonly evaluator: Evaluator;
  readonly openScope: (host: ResolvedHost) => TemplateScope;
}

/** The changes of a diff, by the variable and the host that they concern. */
export interface ChangeIndex {
  /** By the name of the variable in Ansible, then by host. */
  readonly variables: ReadonlyMap<string, ReadonlyMap<string, readonly Change[]>>;
  /** The changes of hosts, tags, groups and services. */
  readonly structure: readonly Change[];
  /** The changes in `structure` that concern each host. */
  readonly memberships: ReadonlyMap<string, readonly Change[]>;
}

/** A changed file that a play or the inventory reaches, and whose effect is not known. */
export interface UncomparedFile<Why = FileReason> {
  /** The display name. */
  readonly file: string;
  readonly action: 'added' | 'removed' | 'changed';
  readonly kind: FileUse['kind'] | 'source';
  /** The display name of the folder of its role. */
  readonly role?: string | undefined;
  /** The display name of a file in use whose names may lead to it. */
  readonly namedIn?: string | undefined;
  readonly hosts: readonly string[];
  /** True for a file of requirements in which versions change, and other things too. */
  readonly hasOtherEdits?: boolean;
  /** For a file of requirements: the names of the roles and collections that only one side asks for. */
  readonly loneRequirements?: Readonly<Record<SideKey, readonly string[]>>;
  /**
   * True for a file of requirements in which only versions change. The review then lists the versions, and not the
   * file.
   */
  readonly hasOnlyBumps?: boolean;
  /** True for a removed variables file that a play still names, without an alternative. */
  readonly isStillNamed?: boolean;

  /** True if no play is known to load it. Its hosts are then all that it may reach. */
  readonly isUncertain?: boolean;
  readonly reason?: Why | undefined;
}

/** A changed file that is neither compared, nor likely to matter to Ansible. */
export interface OtherFile extends Pick<UncomparedFile, 'file' | 'action'> {
  /** Set for a file in `group_vars` or `host_vars` whose name no group or host has. */
  readonly ownerless?:
    | { readonly owner: 'group' | 'host'; readonly similar: string | undefined }
    | undefined;
}

/** The differences between two inventories, and between the variables of their plays. */
export interface Diff {
  readonly sides: Readonly<Record<SideKey, Side>>;
  /** In the order in which they are displayed. */
  readonly changes: readonly Change[];
  /** The maps whose keys have moved, without an effect on a template in a variable. */
  readonly reordered: readonly Change[];
  /** True for an inventory in one of Ansible's own formats. It has groups where a typed inventory has tags. */
  readonly isOrdinary: boolean;
  /**
   * The sides that lack encrypted text which the other side has, and so may have that secret as plain text anywhere.
   */
  readonly exposedSides: readonly SideKey[];
  /** What a reference to a secret replaces, or is replaced by. */
  readonly replacedTexts: readonly ReplacedText[];
  /** The number of affected hosts on the newer side, and the number of hosts on each side. */
  readonly hosts: { readonly touched: number; readonly old: number; readonly new: number };
}

/** The name of a side. */
export interface SideName {
  readonly kind: 'revision' | 'working tree' | 'path';
  /** The revision as the user wrote it, or the path. */
  readonly name: string;
  readonly commit: string | undefined;
  /** The path of the inventory in messages. */
  readonly path: string;
  /** How many other sources are merged with it. */
  readonly otherSources?: number;
  /** False if there is no inventory on this side; everything is then reported as added or removed. */
  readonly exists: boolean;
  /** True if `path` is only the folder in which no inventory was found. */
  readonly isSearchedFolder?: boolean;
}
