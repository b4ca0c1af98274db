/**
 * Whether Ansible reserves a key for marking special values in JSON (`__ansible_vault`,
 * `__ansible_unsafe`, `__ansible_type`). Ansible would misread a map with such a key, or reject the
 * whole inventory.
 */
export function isReservedKey(key: string): boolean {
  return key.startsWith('__ansible_');
}
