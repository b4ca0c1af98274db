/**
 * Lets a review name each encrypted file once for which no password was given. The analysis warns of such files in
 * several ways. This file turns those warnings into *doubts*, the entries of a review for what could not be checked.
 */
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

/**
 * A doubt for each encrypted file that the warning asks a password for. Empty for any other warning, and for a password
 * that does not fit.
 */
export function listLockedFiles(
  system: System,
  warning: Diagnostic,
  sides: Both<PlaySide> | undefined,
): readonly Doubt[] {
  // A warning is either about one file of variables, or about several files that the plays could not read.
  const places = lacksPassword(warning) ? [warning] : listEncryptedOf(warning);
  return places.map(({ span }) => doubtVault(system, toNewSide(span.source.path, sides)));
}

/** If the sides are two copies of a project, turns a path in the old copy into the same path in the new one. */
function toNewSide(path: string, sides: Both<PlaySide> | undefined): string {
  return !sides || isWithin(sides.new.root, path)
    ? path
    : movePath(path, sides.old.root, sides.new.root);
}

/** The doubt for one encrypted file. It has the real path, so that several links to the file give one name. */
export function doubtVault(system: System, path: string): Doubt {
  const read = system.readFile(path, gitCryptHeader.length);
  const name = displayName(system, system.realPath(path));
  return { kind: 'unread-vault', name, isGitCrypt: 'bytes' in read && isGitCrypt(read.bytes) };
}
