/** Reads the states of upstreams from the configured sources. */
import { locationOfState, type StateDeclaration } from '../state/declaration.js';
import { interpret, readState } from '../state/read-state.js';
import type { StateRead } from '../state/state.js';
import type { System } from '../../base/platform/system.js';
import type { UpstreamStates } from './resolve-reference.js';

/** Overrides for where states are read from. */
export interface StateSources {
  /** A file system to use instead of the inventory's. */
  readonly files?: System | undefined;
  /** Planned states by location. They are read as if they had already been written. */
  readonly drafts?: ReadonlyMap<string, string> | undefined;
}

type ReadSource = (declaration: StateDeclaration) => StateRead | Promise<StateRead>;

/**
 * Reads state files through `local` (unless `files` overrides it), and S3 states through `remote`.
 */
export function stateSource(
  local: System,
  remote: System,
  { files = local, drafts }: StateSources = {},
): ReadSource {
  return (declaration) => {
    const draft = drafts?.get(locationOfState(declaration));
    return draft === undefined
      ? readState(declaration.type === 's3' ? remote : files, declaration)
      : interpret(files, declaration, { kind: 'present', text: draft, version: '' });
  };
}

/** Reads the state of each upstream. A state that several of them share is read once. */
export async function readStates(
  waiting: ReadonlyMap<string, StateDeclaration>,
  read: ReadSource,
): Promise<UpstreamStates> {
  const statesByLocation = new Map<string, StateRead>();
  const states = new Map<string, StateRead>();
  for (const [name, declaration] of waiting) {
    const location = locationOfState(declaration);
    const state = statesByLocation.get(location) ?? (await read(declaration));
    statesByLocation.set(location, state);
    states.set(name, state);
  }
  return states;
}
