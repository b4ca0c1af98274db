/**
 * Reads the applied values of an inventory from its state. Reading takes no lock, since a state is always replaced as a
 * whole. A state that cannot be read is `broken`, never `absent`. The network client is loaded only for states that
 * need it.
 * Loads late: only inventories with upstreams read states.
 */
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import type { Source } from '../../base/source/source.js';
import { locationOfState, type StateDeclaration, type TerraformState } from './declaration.js';
import { readEnvelope } from './envelope.js';
import { readStateFile } from './file-state.js';
import { s3Backend } from './s3/s3.js';
import { reportFault, type SlotRead } from './slot.js';
import type { StateRead } from './state.js';
import { readTerraformState } from './terraform.js';

const writingMilliseconds = 100;

/** Reads the state of `declaration`. */
export async function readState(system: System, declaration: StateDeclaration): Promise<StateRead> {
  switch (declaration.type) {
    case 'file':
      return interpret(system, declaration, readStateFile(system, declaration.path));
    case 'terraform': {
      const first = readTerraform(system, declaration);
      // Terraform writes its state in place, so an incomplete file is read again.
      if (first.kind !== 'broken') return first;
      await system.machine().sleep(writingMilliseconds);
      return readTerraform(system, declaration);
    }
    case 's3': {
      const current = await s3Backend(system, declaration).state(false).read();
      return { ...interpret(system, declaration, current), remote: declaration };
    }
  }
}

/** Reads a state on this machine synchronously; undefined for a remote state. */
export function readLocalState(
  system: System,
  declaration: StateDeclaration,
): StateRead | undefined {
  switch (declaration.type) {
    case 'file':
      return interpret(system, declaration, readStateFile(system, declaration.path));
    case 'terraform':
      return readTerraform(system, declaration);
    case 's3':
      return undefined;
  }
}

function readTerraform(system: System, declaration: TerraformState): StateRead {
  const current = readStateFile(system, declaration.path);
  return interpret(
    system,
    declaration,
    current.kind === 'present' && current.text.trim() === '' ? { kind: 'absent' } : current,
  );
}

/** Parses the result of a backend read into a state, or converts its failure to a diagnostic. */
export function interpret(
  system: System,
  declaration: StateDeclaration,
  current: SlotRead,
): StateRead {
  const location = locationOfState(declaration);
  switch (current.kind) {
    case 'absent':
      return { kind: 'absent', location };
    case 'failed':
      return { kind: 'broken', location, diagnostic: reportFault(declaration, current.fault) };
    case 'present': {
      const source: Source = {
        path: location,
        name: declaration.type === 's3' ? location : displayName(system, location),
        text: current.text,
      };
      const read =
        declaration.type === 'terraform'
          ? readTerraformState(source, declaration.source.name)
          : readEnvelope(source);
      return read.ok
        ? { kind: 'present', location, state: read.value }
        : { kind: 'broken', location, diagnostic: read.error };
    }
  }
}
