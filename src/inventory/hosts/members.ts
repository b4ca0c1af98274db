/** What the lists and the patterns of tags share while they choose their hosts. */
import type { Host, Tag, TagPattern } from '../model/inventory.js';

export interface ListOptions {
  /** False if a missing file or an unread source may have more hosts. Unknown names are then not reported. */
  readonly hasAllHosts: boolean;
  readonly hasSources: boolean;
}

/** A tag that chooses a host: with this pattern, or otherwise in its list. */
export interface Choice {
  readonly tag: Tag;
  readonly pattern?: TagPattern;
}

/** A host with the tags that choose it, each once. */
export interface Member {
  readonly host: Host;
  readonly choices: Choice[];
}
