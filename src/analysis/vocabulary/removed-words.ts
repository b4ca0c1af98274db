/**
 * The arguments and choices that builtin modules have lost, each with what has replaced it, or with an empty text.
 * A word of the oldest table that the newest lacks counts as removed too, and needs a row only for its replacement.
 */

/** The keys are `MODULE ARGUMENT`, or `MODULE ARGUMENT=CHOICE`. */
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
