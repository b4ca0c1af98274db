/**
 * Decides whether a command on several environments may skip one that cannot be read without a vault password or
 * `--run-sources`. It may skip it if the project has a typed inventory, or if another environment that `-i` or an
 * `ansible.cfg` names can be read. So a command never passes without having read any inventory.
 */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isNamed, type Member } from './member.js';

/** The reason to print for skipping an environment. Undefined if it is required, was read whole, or has other errors too. */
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

/** True for an environment that nobody has named, and that a search has found beside a typed inventory. */
export function isAlwaysSkippable(member: Member): boolean {
  return member.isBesideTyped && !isNamed(member);
}

/** Whether one of the named environments can be read. It may call `open` even for one that no change affects. */
export function canReadNamed<Item extends { readonly member: Member }>(
  all: readonly Item[],
  open: (item: Item) => Promise<OpenInventory | undefined>,
): Promise<boolean> {
  return canReadAny(
    all.filter(({ member }) => isNamed(member)),
    open,
  );
}

export async function canReadAny<Item>(
  all: readonly Item[],
  open: (item: Item) => Promise<OpenInventory | undefined>,
): Promise<boolean> {
  for (const item of all) {
    const inventory = await open(item);
    if (inventory !== undefined && wasRead(inventory)) return true;
  }
  return false;
}

/** Whether all sources of an inventory were read, or at least one that has hosts. */
export function wasRead(inventory: OpenInventory): boolean {
  const { isSound, unreadSources } = inventory;
  return isSound && (unreadSources.length === 0 || inventory.listHosts().length > 0);
}
