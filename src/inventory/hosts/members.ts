/** The types for choosing the hosts of a tag, which both its `hosts` and its `match` use. */
import type { HostSources } from '../model/host-source.js';
import type { Host, Tag, TagPattern } from '../model/inventory.js';

export interface ListOptions {
  /** False if a missing file or an unread source may have more hosts. Unknown names are then not reported. */
  readonly hasAllHosts: boolean;
  readonly hasSources: boolean;
  readonly renames?: HostSources['renames'] | undefined;
}

/** A tag that chooses a host. `pattern` is the `match` that does so, and is absent if the tag lists the host. */
export interface Choice {
  readonly tag: Tag;
  readonly pattern?: TagPattern;
}

/** A host with the tags that choose it, each once. */
export interface Member {
  readonly host: Host;
  readonly choices: Choice[];
}
