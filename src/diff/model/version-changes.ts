/**
 * A role or collection whose required version changes in `requirements.yml`. A version may be a piece of a URL,
 * which `publish/` hides.
 */
import type { Both } from './both.js';

export interface VersionChange {
  readonly type: 'role' | 'collection';
  readonly name: string;
  /** The display name of the file of requirements. */
  readonly file: string;
  /** Undefined on a side that accepts any version. */
  readonly versions: Both<string | undefined>;
  /** True if it comes from another URL or server. */
  readonly hasOtherSource: boolean;
  /** The hosts of the plays that use it. */
  readonly hosts: readonly string[];
  /** True if other hosts may use it too, as through the short name of a module. */
  readonly mayHaveMoreHosts: boolean;
  readonly copy: CopyStatus;
  /** True if the comparison has seen both versions, because the change edits a copy in the project. */
  readonly isCompared: boolean;
}

/** The copy of a role or collection that the comparison has read. */
export type CopyStatus =
  /** Both sides have read the same one, from outside Git. `fits` names the sides that ask for its version. */
  | {
      readonly kind: 'installed';
      readonly version: string | undefined;
      readonly fits: 'old' | 'new' | 'both' | 'neither' | 'unknown';
    }
  /** It is part of the project, so each side has read its own. */
  | { readonly kind: 'tracked' }
  | { readonly kind: 'missing' }
  /** The entry names a repository, and it is not known which collection that holds. */
  | { readonly kind: 'unknown' };
