/** Notes about secrets, which `apply` prints after the redacted list of changes. */
import { holdsRedacted, holdsUnencrypted } from '../../base/secrecy/secrecy.js';
import type { ExportChange } from '../../inventory/state/changes.js';
import { protectionOf } from '../../inventory/state/protection.js';
import type { CommandFor } from '../../base/text/own-command.js';
import type { OwnState } from './own-state.js';

/**
 * Returns one-line notes on the vault IDs of changed exports, on exports that `--rekey` cannot
 * change, and on secrets that remain in earlier versions.
 */
export function secretNotes(
  changes: readonly ExportChange[],
  { declared, declaration }: OwnState,
  { rekey, command }: { readonly rekey: boolean; readonly command: CommandFor },
): readonly string[] {
  const encrypted = changes.flatMap(({ name, before, after }) => {
    if (after === undefined) return [];
    const { vaultIds, isUnencrypted } = protectionOf(after.value);
    const note = `${name} is ${isUnencrypted ? 'partly ' : ''}encrypted with vault ID ${vaultIds.join(', ')}`;
    return vaultIds.length === 0 ? [] : [{ before, note }];
  });
  const notes = encrypted.map(({ note }) => note);
  const foreign = declared.filter(
    ({ value }) => rekey && value !== undefined && protectionOf(value).vaultIds.length > 0,
  );
  if (foreign.length > 0)
    notes.push(
      `not rekeyed, because the inventory or an upstream provides the vault text: ${foreign.map(({ name }) => name).join(', ')}`,
    );
  const replaced = encrypted.flatMap(({ before }) => before?.value ?? []);
  if (declaration.type === 'terraform' || declaration.history === 0) return notes;
  const purge = `remove them with \`${command('state purge')}\``;
  if (replaced.some((value) => holdsUnencrypted(value) || !holdsRedacted(value)))
    notes.push(`earlier versions may contain unencrypted secrets; ${purge}`);
  else if (rekey && replaced.length > 0)
    notes.push(`earlier versions keep the old password; ${purge}`);
  return notes;
}
