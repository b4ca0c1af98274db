/** The errors of a chain of includes: a cycle, and a chain that is too long. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { displayName, type Viewpoint } from '../../base/source/display-name.js';
import type { Span } from '../../base/source/source.js';
import { nameChain } from '../../base/text/name-chain.js';

export const maxIncludeDepth = 500;

/** `chain` holds real paths, and ends with the file that closes the cycle. */
export function describeCycle(
  viewpoint: Viewpoint,
  chain: readonly string[],
  from: Span,
): Diagnostic {
  const names = chain
    .slice(chain.indexOf(chain.at(-1) ?? ''))
    .map((path) => displayName(viewpoint, path));
  return diagnostic('load/include-cycle', from, `files include each other: ${nameChain(names)}`);
}

export function describeLongChain(from: Span): Diagnostic {
  return diagnostic(
    'load/unreadable',
    from,
    `the chain of includes has more than ${maxIncludeDepth} files`,
    {
      help: 'include these files from the inventory itself, for example with a glob',
    },
  );
}
