/** Tracks the secrets in the files and states of upstreams. */
import type { FileDefinitions } from '../model/inventory.js';
import { withDeclaredSecrets } from '../state/protection.js';
import { pushAll } from '../../base/data/arrays.js';
import type { Peer, PeerReader } from './graph.js';
import type { Consumer, UpstreamStates } from './resolve-reference.js';

/** A reader that adds every file to `files`, including those of upstreams that turn out to be broken. */
export function recording(reader: PeerReader, files: FileDefinitions[]): PeerReader {
  return {
    ...reader,
    read(path) {
      const outcome = reader.read(path);
      pushAll(files, outcome.value);
      return outcome;
    },
  };
}

/** Marks secrets in the states, for exports that became sensitive after they were applied. */
export function markedStates(
  peer: Peer,
  exportsOf: Consumer['exportsOf'],
  states: UpstreamStates = new Map(),
): UpstreamStates {
  const marked = new Map(states);
  for (const [name, read] of states) {
    const upstream = peer.upstreams.get(name);
    if (upstream === undefined || read.kind !== 'present') continue;
    marked.set(name, {
      ...read,
      state: withDeclaredSecrets(read.state, exportsOf(upstream).values()),
    });
  }
  return marked;
}
