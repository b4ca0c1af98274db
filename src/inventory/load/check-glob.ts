/**
 * Reports a glob of `include` that matches nothing, or that misses an inventory file only by its extension, as `hosts/*.yaml`
 * misses `hosts/db.yml`. The hosts or amendments of that file would be missing without a word.
 * Loads late: only an inventory with a glob needs it.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import { displayName } from '../../base/source/display-name.js';
import type { Spanned } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { FileStore } from './file-store.js';
import { validateShape } from '../schema/validate.js';

/** `isLoaded` says whether the inventory has read a real path in any other way. */
export function checkGlob(
  store: FileStore,
  glob: Spanned<string>,
  isLoaded: (realPath: string) => boolean,
): Diagnostic | undefined {
  const skipped = findSkippedSiblings(store, glob, isLoaded);
  if (skipped !== undefined || store.expand(glob).length > 0) return skipped;
  return diagnostic(
    'load/include-no-match',
    glob.span,
    `\`${glob.value}\` does not match any file`,
  );
}

function findSkippedSiblings(
  store: FileStore,
  glob: Spanned<string>,
  isLoaded: (realPath: string) => boolean,
): Diagnostic | undefined {
  const [, stem, extension] = /^(.*\.)(ya?ml)$/s.exec(glob.value) ?? [];
  if (stem === undefined) return undefined;
  const { system } = store;
  const other = `${stem}${extension === 'yml' ? 'yaml' : 'yml'}`;
  const skipped = store.expand({ ...glob, value: other }).filter((path) => {
    if (isLoaded(store.realPath(path))) return false;
    const root = store.open(path).value?.root;
    return (
      root?.kind === 'map' &&
      root.entries.length > 0 &&
      validateShape(root, 'included_file').length === 0
    );
  });
  if (skipped.length === 0) return undefined;
  const names = someNames(skipped.map((path) => displayName(system, path)));
  return asLikelyMistake(
    diagnostic('load/include-no-match', glob.span, `\`${glob.value}\` does not match ${names}`, {
      help: `rename ${skipped.length === 1 ? 'that file' : 'those files'} to \`.${extension ?? ''}\`, or write \`"${stem}{yaml,yml}"\``,
    }),
  );
}
