import type { Both } from '../both.js';
import type { WritePair } from '../files/pair-files.js';
import type { GateWarning } from '../gate-warning.js';
import type { PlaySide } from '../plays/play-side.js';
import type { ShowPath } from '../publish/rendered-secrets.js';

export function listUnparsableFiles(
  _sides: Both<PlaySide>,
  _pairs: readonly WritePair[],
  _showPath: ShowPath,
): readonly GateWarning[] {
  return [];
}
