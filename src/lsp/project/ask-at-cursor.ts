/** Puts the editor's questions to the analysis. The server has no password, so nothing is decrypted. */
import { type Subject, askInFile } from '../../analysis/answers/ask-variable.js';
import type { FilePosition } from '../../analysis/answers/in-file.js';
import type { Keys } from '../../analysis/answers/origins.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import { noKeyring } from './no-keyring.js';
import type { OpenEnvironment } from './open-environment.js';
import type { VariableAt } from './variable-at.js';

export function subjectOf({ inventory, resolved, playbookDir }: OpenEnvironment): Subject {
  return {
    inventory,
    shown: resolved,
    play: { playbooks: [], playbookDir, openKeyring: () => noKeyring },
  };
}

/** `keys` start with the name of the variable in Ansible. */
export function askAt(
  opened: OpenEnvironment,
  [name, ...below]: Keys,
  position: FilePosition,
): ReturnType<typeof askInFile> {
  const key = findSpellings(opened.resolved.inventory).nameInInventory(name);
  return askInFile(subjectOf(opened), [key, ...below], position);
}

/** At the steps that read a variable at its place; for a definition, at all that read it. */
export function askAtVariable(
  opened: OpenEnvironment,
  variable: VariableAt,
): ReturnType<typeof askInFile> {
  return askAt(opened, variable.keys, { source: variable.span.source, variable });
}
