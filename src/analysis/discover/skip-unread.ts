/**
 * Decides whether a command on several environments may skip one that is merely encrypted or dynamic.
 * It may beside a typed inventory, or if `-i` or an `ansible.cfg` names another that can be read, so it never passes without having read any.
 */
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isNamed, type Member } from './member.js';

/** Why the environment was not read, or not all of it. Undefined if that has another cause too. */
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

/** The check of a typed inventory needs no password and no `--run-sources` for files that nobody has named. */
export function isAlwaysSkippable(member: Member): boolean {
  return member.isBesideTyped && !isNamed(member);
}

/** `open` is asked also for an environment that no change affects. */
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

/** Whether all its sources were read, or at least one with hosts. */
export function wasRead(inventory: OpenInventory): boolean {
  const { isSound, unreadSources } = inventory;
  return isSound && (unreadSources.length === 0 || inventory.listHosts().length > 0);
}
