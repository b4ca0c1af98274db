/**
 * The differences between two inventories as plain data: the inputs (`Side`), and one `Change` for
 * each difference, which lists all hosts that share it. Values are already formatted for display
 * and contain no secrets.
 */
import type { FileUse } from '../../ansible/analysis/file-users.js';
import type { Controller } from '../../ansible/templates/controller.js';
import type { Layer } from '../../ansible/layers/host-layers.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { Document, Node, MapNode } from '../../formats/yaml/node.js';
import type { Source, Span } from '../../base/source/source.js';
import type { ExportOrigin } from '../../inventory/upstream/export-origins.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import type { ReferenceUse } from '../../inventory/upstream/upstreams.js';
import type { FileChanges } from './file-changes.js';
import type { ResultNote } from '../../ansible/templates/notes.js';
import type { SecretPath, SecretTest } from './secret-paths.js';
import type { TaskChanges } from './task-changes.js';

/** One of the two inventories. */
export interface Side {
  readonly resolved: ResolvedInventory;
  /** Its files, the entry file first; empty if there is no inventory on this side. */
  readonly documents: readonly Document[];
  /** Its exports, including values that only its state contains. */
  readonly exports: readonly OwnExport[];
  /** Every reference to an upstream, with its result. */
  readonly uses: readonly ReferenceUse[];
  /** The variables of plays and of other files that are compared too. */
  readonly otherVars?: readonly MapNode[];
  /** What the ordinary sources set inline on `all` and on these groups, lowest first. */
  readonly listInlineLayers?: (groups: readonly string[]) => readonly Layer[];
  /** The folder of the entry file. Paths are compared relative to it. */
  readonly folder: string;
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
  | 'definition'
  | 'variable';

/**
 * `joined` and `left`: hosts gained or lost the tag, group, service or play. `moved`: the position of hosts in the
 * inventory or in a group, or of keys in a map, changed.
 */
export type Action = 'added' | 'removed' | 'changed' | 'renamed' | 'joined' | 'left' | 'moved';

/** A value formatted for display. */
export interface DisplayValue {
  /** JSON on one line; secrets are `"<redacted>"`. */
  readonly json: string;
  /** The value as text for people. */
  readonly words: string;
  /** True if a part is redacted, in which case different values may look the same. */
  readonly isSecret: boolean;
  /** True if it shows a string or number that could be the plain text of a secret. */
  readonly holdsPlainText?: boolean;
  /** The items of a list or the lines of a string, unless it holds an encrypted or sensitive value. */
  readonly parts?: Parts | undefined;
  /** The items of a list, unless it is redacted as a whole. */
  readonly listItems?: () => ListItems;
  /** The value and its path, so that more of it can be hidden later. It is never printed. */
  readonly origin?: (() => { readonly node: Node; readonly keys: readonly string[] }) | undefined;
}

export interface ListItems {
  /** These may hold secrets, and are never printed. */
  readonly compared: readonly Node[];
  readonly shown: readonly Node[];
}

/** The parts of a value in order, computed on demand. */
export interface Parts {
  readonly unit: 'items' | 'lines';
  readonly texts: () => readonly string[];
}

/** One side of a change. */
export interface Aspect {
  /** The name on this side, if it differs from that on the other side. */
  readonly name?: string | undefined;
  /** For an export that was added or removed. */
  readonly type?: DisplayValue | undefined;
  readonly value?: DisplayValue | undefined;
  readonly span: Span | undefined;
}

/** The reason why a value changed for some hosts. */
export interface Cause {
  /** The kind of layer that sets the value. For `upstream`, `name` lists the changed references. */
  readonly kind: Exclude<Layer['kind'], 'tool'> | 'upstream' | 'include_vars' | 'lookup';
  readonly name: string | undefined;
  readonly order: number | undefined;
  /**
   * `edited`: the value itself was changed. `joined`, `left`: hosts gained or lost the tag.
   * `silent`: the layer no longer sets the value. `wins`: the layer now takes precedence over the
   * previous winner (`over`).
   */
  readonly reason: 'edited' | 'joined' | 'left' | 'silent' | 'wins';
  readonly over: string | undefined;
  /** How a file reaches a play, if the hosts do not simply have it: "for an added host". */
  readonly where?: string;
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

export interface Change {
  readonly subject: Subject;
  readonly action: Action;
  /**
   * The name of the host, tag, group, service, export …, or the path of a variable. The newer name if it was renamed.
   */
  readonly name: string;
  /**
   * The part that changed: keys within a service, an export's `type`, or a variable's full path.
   */
  readonly keys: readonly string[];
  readonly old: Aspect | undefined;
  readonly new: Aspect | undefined;
  /** The affected hosts, in the order of the newer side; undefined if the change does not affect hosts directly. */
  readonly hosts: readonly string[] | undefined;
  /** Those that only may run a task which sees the change. It can have more than `hosts`. */
  readonly possibleHosts?: readonly string[];
  readonly cause: Cause | undefined;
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
  /** For a value of an upstream: where the newer value comes from. */
  readonly origins?: readonly ExportOrigin[] | undefined;
  /** For a play or a definition: true if only a run decides it, or a file that cannot be read. */
  readonly isUncertain?: boolean;
  /** For an export that existed before: the references to it, if they were looked up. For a definition: its reads. */
  readonly consumers?: readonly ConsumerReference[] | undefined;
  /** The values that it changes through templates, those of connection variables first. */
  readonly derived?: readonly DerivedValue[] | undefined;
}

/** A value whose template reads a change. */
export interface DerivedValue {
  /** The path of the value. */
  readonly name: string;
  readonly keys: readonly string[];
  readonly isConnection: boolean;
  /** Several of them may be equal: `joinResults` joins those. */
  readonly results: readonly DerivedResult[];
  /** Sentences about what could make a play see other results. */
  readonly notes: readonly Note[];
}

export type Note = ResultNote & {
  /** For text and Markdown: without a name that was computed from a value. */
  readonly published: string;
};

/** The hosts on which a template has the same old and new result. */
export interface DerivedResult {
  readonly hosts: readonly string[];
  readonly old: TemplateResult;
  readonly new: TemplateResult;
}

/**
 * A `node` holds no encrypted secret. Only JSON shows it and the `reason`, because they may quote
 * any variable. Text and Markdown show what `publish` returns.
 */
export type TemplateResult =
  | {
      readonly kind: 'value';
      readonly node: Node;
      readonly publish: (isSecret?: SecretTest) => Node;
    }
  | {
      readonly kind: 'unknown';
      readonly reason: string;
      readonly publish: (isSecret?: SecretTest) => string;
    }
  | { readonly kind: 'too-large' }
  | { readonly kind: 'omit' }
  | { readonly kind: 'secret' };

/** Creates the change for a definition that exists on one side only. */
export function addedOrRemoved(
  subject: Change['subject'],
  name: string,
  oldSpan: Span | undefined,
  newSpan: Span | undefined,
): Change {
  return {
    subject,
    action: actionOf(oldSpan, newSpan),
    name,
    keys: [],
    old: oldSpan && { span: oldSpan },
    new: newSpan && { span: newSpan },
    hosts: undefined,
    cause: undefined,
  };
}

/** A changed file that a play or the inventory reaches, and whose effect is not known. */
export interface UncomparedFile {
  /** The display name. */
  readonly file: string;
  readonly action: 'added' | 'removed' | 'changed';
  readonly kind: FileUse['kind'] | 'source';
  /** The display name of the folder of its role. */
  readonly role: string | undefined;
  readonly hosts: readonly string[];
  /** True if it was compared for some of the plays or tasks that use it. */
  readonly isPartlyCompared?: boolean;
  /** True for a removed variables file that a play still names, without an alternative. */
  readonly isStillNamed?: boolean;
  /** Set if all that is not compared is the order of the keys in these values. */
  readonly reordered?: readonly string[];
  /** True if no play is known to load it. Its hosts are then all that it may reach. */
  readonly isUncertain?: boolean;
  /** Why it cannot be read on a side. */
  readonly reason?: string;
}

/** A changed file that is neither compared, nor likely to matter to Ansible. */
export type OtherFile = Pick<UncomparedFile, 'file' | 'action'>;

/** All changes, in the order in which they are displayed. */
export interface Diff extends FileChanges, TaskChanges {
  readonly changes: readonly Change[];
  /** What a reviewer should know too, but does not count as a difference. */
  readonly notices?: readonly Change[];
  /** The maps whose keys have moved, without an effect on a template in a variable. */
  readonly reordered?: readonly Change[];
  readonly notCompared?: readonly UncomparedFile[];
  readonly otherFiles?: readonly OtherFile[];
  /** The project's own lookup plugins, which may read what changed. */
  readonly ownLookups?: readonly string[];
  /** The variables that templates use as secrets. Only text and Markdown have them, and pass them to `hideVariables`. */
  readonly secrets?: readonly SecretPath[] | undefined;
  /** True if something could not be read that a change may reach, such as a role or an encrypted file. */
  readonly hasUnread?: boolean;
  /** True if the variables of plays and roles were compared. */
  readonly comparesPlays?: boolean;
  /** True for an ordinary inventory, which has groups in place of tags. */
  readonly isUnconverted?: boolean;
  /** The sides on which values are hidden because the other side has a secret of its own. */
  readonly hiddenSides: readonly SideKey[];
  /** The number of affected hosts on the newer side, and the number of hosts on each side. */
  readonly hosts: { readonly touched: number; readonly old: number; readonly new: number };
}

/** The hosts of a change that only may get it. */
export function listPossibleHosts({ hosts = [], possibleHosts }: Change): readonly string[] {
  const possible = new Set(possibleHosts);
  return possible.size === 0 ? [] : hosts.filter((host) => possible.has(host));
}

/** Whether the command exits with 1. */
export function hasDifferences({
  changes,
  hostFiles = [],
  tasks,
  notCompared = [],
}: Diff): boolean {
  return changes.length + hostFiles.length + (tasks ? tasks.length + notCompared.length : 0) > 0;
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
}
