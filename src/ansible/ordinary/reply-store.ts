/** Carries the place where Ansible's replies outlive a command, from the command line to where Ansible is asked. */
import { overlay, type System } from '../../base/platform/system.js';

/** Never throws: what cannot be read is missing, and what cannot be written is lost. */
export interface ReplyStore {
  /** This machine, without the files that an analysis remembers. */
  readonly system: System;
  read(key: string): string | undefined;
  /** Whether a reply may be written: `mayStoreUnasked`, which explains the fields. */
  accepts(provenance: {
    readonly files: readonly string[];
    readonly hasSecrets: boolean;
    readonly isVolatile: boolean;
  }): boolean;
  write(key: string, text: string): void;
}

/** The sources that Ansible is asked about, and the files whose content can reach its reply. */
export interface ReplyScope {
  readonly sources: readonly string[];
  readonly files: readonly string[];
}

type Opener = (scope: ReplyScope) => Promise<ReplyStore | undefined>;

const opener = Symbol('reply store');

type Storing = System & { readonly [opener]?: Opener };

/** `open` is called only if Ansible would have to be started. */
export function withReplyStore(system: System, open: Opener): System {
  const changes: Partial<Storing> = { [opener]: open };
  return overlay(system, changes);
}

/** Undefined if the cache is off, as it is for the library and the editor. */
export async function openReplyStore(
  system: Storing,
  scope: ReplyScope,
): Promise<ReplyStore | undefined> {
  return await system[opener]?.(scope);
}
