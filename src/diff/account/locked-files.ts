/** Turns the warnings on encrypted files without a password into doubts, so that a review names these files once. */
import { lacksPassword } from '../../analysis/answer-model/missing-values.js';
import { listEncryptedOf } from '../../analysis/playbooks/gap-messages.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { gitCryptHeader, isGitCrypt } from '../../base/source/git-crypt.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Both } from '../model/both.js';
import type { Doubt } from '../model/comparison.js';
import type { PlaySide } from '../plays/play-side.js';
import { movePath } from '../sides/move-path.js';

/** Empty for any other warning, also for a password that does not fit. */
export function listLockedFiles(
  system: System,
  warning: Diagnostic,
  sides: Both<PlaySide> | undefined,
): readonly Doubt[] {
  const places = lacksPassword(warning) ? [warning] : listEncryptedOf(warning);
  return places.map(({ span }) => doubtVault(system, toNewSide(span.source.path, sides)));
}

/** Of two copies of a project, the newer one gives the name. */
function toNewSide(path: string, sides: Both<PlaySide> | undefined): string {
  return !sides || isWithin(sides.new.root, path)
    ? path
    : movePath(path, sides.old.root, sides.new.root);
}

/** A file has one name, however many links lead to it. */
export function doubtVault(system: System, path: string): Doubt {
  const read = system.readFile(path, gitCryptHeader.length);
  const name = displayName(system, system.realPath(path));
  return { kind: 'unread-vault', name, isGitCrypt: 'bytes' in read && isGitCrypt(read.bytes) };
}
