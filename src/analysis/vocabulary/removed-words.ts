/**
 * The arguments and choices that builtin modules no longer accept, and what to write instead. `apt: state=installed` is
 * now `state=present`.
 *
 * A word also counts as removed if the table of the oldest ansible-core (`core-words.ts`) has it, and that of the
 * newest does not. Such a word needs a row here only to name its replacement.
 */

/** Maps `MODULE ARGUMENT` or `MODULE ARGUMENT=CHOICE` to the replacement, which is empty if there is none. */
export const removedWords: ReadonlyMap<string, string> = new Map([
  ['apt state=installed', 'present'],
  ['apt state=removed', 'absent'],
  ['command warn', ''],
  ['copy thirsty', 'force'],
  ['get_url sha256sum', 'checksum'],
  ['get_url thirsty', 'force'],
  ['git gpg_whitelist', 'gpg_allowlist'],
  ['pip use_mirrors', ''],
  ['service state=running', 'started'],
  ['shell warn', ''],
  ['stat get_md5', ''],
  ['systemd user', 'scope'],
  ['template thirsty', 'force'],
  ['uri follow_redirects=no', 'none'],
  ['uri follow_redirects=yes', 'all'],
  ['uri thirsty', 'force'],
]);
