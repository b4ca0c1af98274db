/**
 * The reasons that the comparison gives for its doubts, failures and warnings, as data. A reason names files, keys
 * and variables, but never a value. `publish/word-reasons.ts` and `publish/word-edits.ts` have their sentences.
 */
import type { NeededSetting } from '../../analysis/playbooks/model.js';
import type { Fault } from '../../analysis/catalog/faults/model.js';
import type { UnseenSetter } from '../../analysis/names/unseen-setters.js';
import type { Code } from '../../base/diagnostics/codes.js';

export type Reason = FileReason | FailureReason | Loss | NameReason | SourceReason;

/** A reason of one kind. Fields such as `at` and `tasks` hold places, as in `site.yml:3`. */
type Of<Kind extends string, Fields = unknown> = Readonly<{ kind: Kind } & Fields>;

/** A message that the loader or the analysis has worded. */
type Message = Of<'message', { message: string }>;

/** The setting with which Ansible would find a role, such as an entry of `roles_path`. */
export type Needs = Omit<NeededSetting, 'folder'>;

/** Why a changed file is not compared, or may change a host although nothing is known to use it. */
export type FileReason =
  | UnfoundRole
  | Of<'unnamed-role', { roles: readonly string[]; needs: Needs }>
  | Of<'created-host', { owner: string }>
  | Of<'open-name', { variable: string; at: string }>
  | Of<'retagged', { tasks: readonly string[] }>
  | Of<'unread-project', { folder: string }>
  | Of<'unreadable', { side: 'old' | 'new'; detail: string }>
  | Of<'new-mode', { isExecutable: boolean }>
  | Of<'named-by-settings'>
  | Of<'left-git'>;

/** With `isNeighbour`, the file belongs to a role beside the one that is not found. */
export type UnfoundRole = Of<'unfound-role', { role: string; needs: Needs; isNeighbour?: true }>;

/** Why a call fails, or why Ansible can no longer load something. */
export type FailureReason =
  | Message
  | Of<'fault', { fault: Fault }>
  | Of<'lost-name', { name: string }>
  | Of<'lost-role', { role: string }>
  | Of<'error-in-file', { file: string; line: number; code: Code }>;

/** Why the definition of a name no longer counts, although it still exists. */
export type Loss =
  | Of<'dropped-role', { role: string }>
  | Of<'dropped-file'>
  | Of<'moved-playbook', { varsFolder: string }>
  | Of<'left-groups', { groups: readonly string[] }>;

/** What may still set a name that has no visible definition. `isOfSomeHosts` is true if other hosts keep one. */
export type NameReason = Of<
  'unset-name',
  { setters: readonly UnseenSetter['kind'][]; isOfSomeHosts: boolean }
>;

/** Why a source of the inventory is left out. */
export type SourceReason = Message | Of<'absent-source'>;

/** Why an edit shows up nowhere in the review: either it reaches no host, or its effect was not found. */
export type EditReason =
  | 'outside-folders'
  | 'unnamed-template'
  | 'no-host-gets'
  | 'no-play-uses'
  | 'no-play-used'
  | 'no-play-runs'
  | 'no-play-ran'
  | 'no-named-playbook'
  | 'open-roles'
  | 'no-known-task'
  | 'no-task-uses'
  | 'no-task-used'
  | 'no-task-reads'
  | 'nothing-names'
  | 'skipped'
  | 'skipped-readers'
  | 'unreached-readers'
  | 'unrendered-lines'
  | 'kept-value'
  | 'overridden'
  | 'hangs-on-undefined'
  | 'other-choice'
  | 'unknown-effect'
  | 'untaken-branch'
  | 'moved-variable'
  | 'moved-task'
  | 'equal-calls'
  | 'only-added'
  | 'only-removed'
  | 'only-value'
  | 'only-order'
  | 'only-content'
  | 'only-text';
