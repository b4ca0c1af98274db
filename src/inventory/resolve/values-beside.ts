/** What resolution may ask about `defaults`, and about the `group_vars` and `host_vars` beside the inventory. `inventory/vars-files/` answers. */
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Source } from '../../base/source/source.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import type { VarsFile } from './host-files.js';
import type { DescribeHosts } from './host-list.js';
import type { ResolvedHost, ResolvedInventory } from './resolved-host.js';

/** A value in a variables file or in `defaults`. */
export interface ValueBeside {
  readonly entry: Entry;
  /** The value of `entry`. With `hash_behaviour = merge`, a map includes the lower ones. */
  readonly value: Node;
  /** Undefined for `defaults`. */
  readonly file: VarsFile | undefined;
  /** A file of a higher rank that cannot be read. */
  readonly unread: VarsFile | undefined;
}

/** Variables have the names that Ansible receives. A file is read when the first question needs it. */
export interface HostBeside {
  /** Undefined if the inventory's own value wins, or if there is none at all. */
  findWinner(name: string): ValueBeside | undefined;
  /** The same, but with `variables: groups` also a value in `group_vars` that wins if hosts share the inventory's. */
  findPossibleWinner(name: string): ValueBeside | undefined;
  /** One of the host's files that cannot be read. */
  findUnread(): VarsFile | undefined;
}

/** The few files whose text names ssh arguments or the path of a socket. No other file is parsed for them. */
export interface SshFiles extends Pick<ValuesBeside, 'view'> {
  /** Whether the text of any file has a jump, which a template in the arguments may read. */
  readonly mentionsRoute: boolean;
  /** Undefined for any other file. */
  kindOf(source: Source): VarsFile['kind'] | undefined;
}

export interface ValuesBeside {
  /** Undefined if no file names ssh arguments or a jump. */
  findSshFiles(): SshFiles | undefined;
  /** Whether the file at this path was read only for `findSshFiles`, and has nothing of interest. */
  isOnlySearched(path: string): boolean;
  /** The hosts are in the groups that `resolved` has so far. */
  view(resolved: ResolvedInventory): (host: ResolvedHost) => HostBeside;
  /** Reports the likely mistakes between the inventory and these values. Returns the markers that concern such a value. */
  check(resolved: ResolvedInventory, describeHosts: DescribeHosts): Outcome<ReadonlySet<Node>>;
  /** The first host that gets, or may get, a value which the inventory's `vars` do not show. */
  findHostWithMore(resolved: ResolvedInventory): ResolvedHost | undefined;
  /** The files of all groups and hosts. */
  listFiles(): readonly VarsFile[];
  /** Whether any file sets the variable, for whatever host. */
  isInAnyFile(name: string): boolean;
  isVarsFile(source: Source): boolean;
}
