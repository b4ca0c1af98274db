/**
 * Finds the name that was meant by a variable which nothing reads. The inventory sets `nginx_wokers`, say, while an
 * installed role reads `nginx_workers`, which nothing sets. Such a pair points to a typo even if other roles are not
 * installed, and might read the first name.
 */
import { join } from 'node:path';
import { indexNames } from '../../analysis/search/name-index.js';
import { listRoles } from '../../analysis/playbooks/all-files.js';
import type { Role } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Span } from '../../base/source/source.js';
import { nearest } from '../../base/text/suggest.js';
import { differInLetters } from '../../base/text/twins.js';
import type { LintedFiles } from '../inputs.js';
import { isSetAnywhere, readsOf } from './ask-project.js';
import { roleParts } from '../../analysis/playbooks/locations.js';

export interface UnsetRead {
  readonly name: string;
  readonly role: Role;
  readonly span: Span;
}

interface UnsetReads {
  /** Where an installed role reads this name, if nothing sets it. */
  readonly find: (name: string) => UnsetRead | undefined;
  /** Like `find`, for the names that have the same first word as `name`, and a similar rest. */
  readonly findSimilar: (name: string) => UnsetRead | undefined;
}

/** The parts of a role that a play uses. Its tests have variables of their own. */
const roleFolders = [...roleParts, 'templates'];

/** Each similar name that is tried costs a search of the project. */
const maxTries = 3;

export const openUnsetReads = oncePerObject((files: LintedFiles): UnsetReads => {
  const { project } = files;
  const find = oncePerKey((name): UnsetRead | undefined => {
    if (isSetAnywhere(files, name)) return undefined;
    const { installed } = listRoles(project);
    for (const { span } of readsOf(files, name)) {
      const role = installed.find(({ path }) =>
        roleFolders.some((folder) => isWithin(join(path, folder), span.source.path)),
      );
      if (role !== undefined) return { name, role, span };
    }
    return undefined;
  });
  // All words in the files of the project, grouped by a prefix such as `nginx_`.
  const wordsByPrefix = once(() => groupedBy(indexNames(project).listWords(), prefixOf));
  const listEndings = oncePerKey((prefix) =>
    (wordsByPrefix().get(prefix) ?? []).map((word) => word.slice(prefix.length)),
  );
  const findSimilar: UnsetReads['findSimilar'] = (name) => {
    const prefix = prefixOf(name);
    let candidates = listEndings(prefix);
    // The most similar endings are tried in turn, until one gives a name that is read and never set.
    for (let tries = 0; tries < maxTries; tries++) {
      const ending = nearest(name.slice(prefix.length), candidates);
      if (ending === undefined) break;
      // Names that differ only in digits, such as `db_port` and `db_port2`, are no typos of each other.
      const read = differInLetters(name, prefix + ending) ? find(prefix + ending) : undefined;
      if (read !== undefined) return read;
      candidates = candidates.filter((other) => other !== ending);
    }
    return undefined;
  };
  return { find, findSimilar };
});

/** `nginx_` for `nginx_workers`. */
function prefixOf(name: string): string {
  return name.slice(0, name.indexOf('_') + 1);
}
