/** Finds the credentials in the URLs of a text. */
import type { OffsetRange } from '../source/ranges.js';
import { hasFallback } from './fallback-secrets.js';
import { classifyName } from './secret-names.js';

/** A password may contain `@`, or `/` if it does not look like a port with a path. */
const afterUser = /:\/\/[^\s/:"]*:(?!\d+[/,;?'])([^\s/"]+|[^\s@"]{1,200})@/dg;
/** A user without a password is a token, unless it is a short name in lower case, such as `git`. */
const asUser = /https?:\/\/(?![a-z][a-z.-]{0,9}:?@)([\w.~%+=-]+)(?::(?:x-oauth-basic)?)?@/dg;
const parameter = /[?&;]([\w-]+)=([^\s&;#"']+)/dg;
/** A template, or a reference to an export. */
const placeholder = /^(?:\{[{%]|\$\{)/;

export function findUrlPasswords(text: string): readonly OffsetRange[] {
  if (!text.includes('://')) return [];
  const parameters = [...text.matchAll(parameter)].filter(([, name = '']) =>
    ['secret', 'likely'].includes(classifyName(name) ?? ''),
  );
  return [...text.matchAll(afterUser), ...text.matchAll(asUser), ...parameters].flatMap((match) => {
    const [start = 0, end = 0] = match.indices?.at(-1) ?? [];
    const written = text.slice(start, end);
    return placeholder.test(written) && !hasFallback(written) ? [] : { start, end };
  });
}
