/** An environment: a list of inventory sources that Ansible would merge, such as those of staging. */
import { isAbsolute } from 'node:path';
import { displayName, type Viewpoint } from '../../base/source/display-name.js';

export interface Environment {
  /** Absolute paths of files and folders, or lists of hosts, in Ansible's order. They need not exist. */
  readonly sources: readonly string[];
  /** The typed inventories among the sources, or in their folders. */
  readonly typed: readonly string[];
  /** `named`: on the command line. `configured`: by Ansible's settings. `found`: by a search. */
  readonly origin: 'named' | 'configured' | 'found';
  /** The `ansible.cfg` that names it, or else the nearest one above it. Undefined for the settings in use. */
  readonly config: string | undefined;
  /** True if a search has found it, and it has only scripts and files of plugins. */
  readonly isOnlyDynamic?: boolean;
  /** Set for a nested project that borrows these sources: its folder. Only the playbooks in there count. */
  readonly borrower?: string | undefined;
}

/** Such as `inventories/staging/hosts`, or `hosts.ini, cloud.yml`. */
export function describeEnvironment(
  from: Viewpoint,
  { sources }: Pick<Environment, 'sources'>,
): string {
  return sources.map((source) => describeSource(from, source)).join(', ');
}

/** A source as a user would type it after `-i`. */
export function describeSource(from: Viewpoint, source: string): string {
  return isAbsolute(source) ? displayName(from, source) : source;
}

/** Whether it has a source that is not one of its typed inventories. */
export function isMixed({ sources, typed }: Environment): boolean {
  return sources.some((source) => !typed.includes(source));
}
