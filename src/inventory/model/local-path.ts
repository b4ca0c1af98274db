/** Paths in an inventory are local files. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Spanned } from '../../base/source/source.js';

/** Reports a path that is a URL or contains a NUL character. */
export function checkLocal(path: Spanned<string>): Diagnostic[] {
  if (path.value.includes('\0'))
    return [
      diagnostic(
        'check/path',
        path.span,
        `\`${path.value}\` is not a path: it contains a NUL character`,
      ),
    ];
  if (!/^[A-Za-z][A-Za-z0-9+.-]+:\/\//.test(path.value)) return [];
  return [
    diagnostic('load/url', path.span, `\`${path.value}\` is a URL; only local files are read`),
  ];
}
