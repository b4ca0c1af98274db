/** The `group_vars` and `host_vars` files that Ansible adds to a host. `ansible/layers/` puts them in order. */
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { MapNode } from '../../formats/yaml/node.js';
import type { VarsKind, Layer } from './layer.js';

export interface VarsFile {
  readonly kind: VarsKind;
  /** The group or host that the file is for. */
  readonly owner: string;
  /** Empty if the file cannot be read. Every value of an encrypted file is sensitive. */
  readonly vars: MapNode;
  readonly isEncrypted: boolean;
  /** The warning for a file that cannot be read, and may therefore set any variable. */
  readonly unread: Diagnostic | undefined;
}

export type FileLayer = VarsFile & Layer;

/**
 * Where the inventory's own values for a host stand: `unset` below everything, `groups` for those
 * in carrier groups, `host`, and `last` for values of Ansible's whose origin is not known.
 */
export type HostStage = 'unset' | 'groups' | 'host' | 'last';

/** The inventory's layers for each stage in `HostFiles.sources`, lowest first. */
export type HostStages = Readonly<Partial<Record<HostStage, readonly Layer[]>>>;

export type ValueSource = Layer | HostStage;

export interface HostFiles {
  /** Lowest precedence first. */
  readonly sources: readonly ValueSource[];
  /** True with `hash_behaviour = merge`. Otherwise each source replaces whole variables. */
  readonly mergesMaps: boolean;
  /** The variables that the files set, spelled as in the inventory, each with its name in Ansible. */
  readonly names: ReadonlyMap<string, string>;
  /** The names in Ansible of the variables that reach the host through a carrier group. */
  readonly carried: ReadonlySet<string>;
}

export function listFiles(files: Pick<HostFiles, 'sources'> | undefined): FileLayer[] {
  return (
    files?.sources.filter(
      (source): source is FileLayer => typeof source !== 'string' && 'owner' in source,
    ) ?? []
  );
}

/** Whether a file sets, or may set, the variable. Without a name, any variable counts. */
export function maySet(files: HostFiles | undefined, variable: string | undefined): boolean {
  if (files === undefined) return false;
  return (
    variable === undefined ||
    files.names.has(variable) ||
    files.sources.some((source) => typeof source !== 'string' && source.isUnread)
  );
}

/** The files of all hosts, each once. */
export function listAllFiles(
  hosts: readonly { readonly files?: Pick<HostFiles, 'sources'> }[],
): VarsFile[] {
  const lists = new Set(hosts.map(({ files }) => files?.sources ?? noSources));
  return [...new Set([...lists].flatMap((sources) => listFiles({ sources })))];
}

const noSources: readonly ValueSource[] = [];
