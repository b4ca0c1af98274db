/** Recognises a value that only helps to name the secret that a command fetches, as `prod` in `API_KEY=$(read_secret shop-prod-key)`. */
import type { OffsetRange } from '../source/ranges.js';

/** An open substitution, up to the start of one of its program's arguments. */
const inSubstitution = /(?:\$\(|=["']?`) *([\w./-]+) (?:[^()`|<\n]* )?["']?([\w./-]*)$/;
/** These take the secret itself, or a form of it. */
const takesText = /(?:^|\/)(?:echo|printf|openssl|\w*passwd|python[\d.]*|perl)$/;
/** How far before a value the start of its command is searched for. */
const reach = 200;

/** A value that is a whole argument may be the secret, so it must be joined to other text. */
export function namesFetchedSecret(text: string, { start, end }: OffsetRange): boolean {
  const before = text.slice(Math.max(0, start - reach), start);
  const [, program, prefix = ''] = inSubstitution.exec(before) ?? [];
  if (program === undefined || takesText.test(program) || prefix.startsWith('-')) return false;
  return /[-_./]$/.test(prefix) || (prefix === '' && /^[-_./]\w/.test(text.slice(end, end + 2)));
}
