/**
 * Decides whether a command on several inventories may skip one that cannot be read without a vault password or
 * `--run-sources`. For example, `lint` may skip an encrypted `inventories/prod` if it can read `inventories/test`, and
 * an `ansible.cfg` names the latter.
 *
 * Skipping needs a typed inventory in the project, or another inventory that can be read and that is *named*, by `-i`
 * or an `ansible.cfg`. So a command never passes without having read any inventory. A `Member` is one of the
 * inventories that the command works on.
 */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isNamed, type Member } from './member.js';

/**
 * The reason to print for skipping an inventory. Undefined if the command line or the settings in use require it, if it
 * was read whole, or if it has other errors too.
 */
export function findSkipReason(
  { isRequired }: Member,
  diagnostics: readonly Diagnostic[],
): string | undefined {
  const errors = diagnostics.filter(({ severity }) => severity === 'error');
  const isMerelyUnread = errors.every(
    ({ code }) => code === 'import/encrypted-file' || code === 'import/needs-running',
  );
  if (isRequired === true || errors.length === 0 || !isMerelyUnread) return undefined;
  return [...new Set(errors.map(({ message }) => message))].join('; ');
}

/** True for an inventory that is not named, and that a search has found beside a typed inventory. */
export function isAlwaysSkippable(member: Member): boolean {
  return member.isBesideTyped && !isNamed(member);
}

/** Whether one of the named inventories can be read. It may call `open` even for one that no change affects. */
export function canReadNamed<Item extends { readonly member: Member }>(
  items: readonly Item[],
  open: (item: Item) => Promise<OpenInventory | undefined>,
): Promise<boolean> {
  return canReadAny(
    items.filter(({ member }) => isNamed(member)),
    open,
  );
}

export async function canReadAny<Item>(
  items: readonly Item[],
  open: (item: Item) => Promise<OpenInventory | undefined>,
): Promise<boolean> {
  for (const item of items) {
    const inventory = await open(item);
    if (inventory !== undefined && wasRead(inventory)) return true;
  }
  return false;
}

/** Whether an inventory was loaded without an error (`isSound`), and either wholly or at least with some hosts. */
export function wasRead(inventory: OpenInventory): boolean {
  const { isSound, unreadSources } = inventory;
  return isSound && (unreadSources.length === 0 || inventory.listHosts().length > 0);
}
