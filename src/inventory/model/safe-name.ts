/** Converts names to the forms that Ansible accepts. */

/**
 * The safe form of a group or variable name (`docs/ansible.md`, "Groups and variables"): every
 * character but ASCII letters, digits and `_` becomes `_`, and a leading digit gets `_` before it.
 * An empty name becomes `_`, too.
 */
export function safeName(name: string): string {
  if (/^[A-Za-z_][A-Za-z0-9_]*$/.test(name)) return name;
  const safe = name.replace(/[^A-Za-z0-9_]/gu, '_');
  return /^(?:[0-9]|$)/.test(safe) ? `_${safe}` : safe;
}

/**
 * Sanitizes the name of a constructed group as Ansible does. Letters and digits of any script are
 * kept; any other character, and a leading digit, becomes `_`.
 */
export function constructedGroup(name: string): string {
  return /^[A-Za-z_][A-Za-z0-9_]*$/.test(name)
    ? name
    : name.replace(/^\p{Nd}|[^\p{L}\p{N}_]/gu, '_');
}

/** The name under which Ansible receives a variable. */
export function variableName(
  name: string,
  { variableNames }: { readonly variableNames: 'safe' | 'verbatim' },
): string {
  return variableNames === 'verbatim' ? name : safeName(name);
}

/** The main name of the group of a tag's hosts. `tag-groups.ts` has all its names. */
export function tagGroup(
  tag: string,
  { groupNames }: { readonly groupNames: 'both' | 'safe' | 'verbatim' },
): string {
  return groupNames === 'verbatim' ? tag : safeName(tag);
}

/** The name of the group of hosts on which a service has the given state. */
export function serviceGroup(service: string, state: 'present' | 'absent' = 'present'): string {
  return safeName(`service_${service}`) + (state === 'absent' ? '_absent' : '');
}

/** Whether a group can become a tag of the same name. */
export function isTagName(name: string): boolean {
  return /^[A-Za-z0-9][A-Za-z0-9_-]*(?:\.[A-Za-z0-9_-]+)*$/.test(name);
}
