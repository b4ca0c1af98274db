/**
 * Finds the name that was meant by a variable which nothing reads: an installed role reads a similar name, and
 * nothing sets that. With both halves of the mistake in sight, a missing role is no explanation for either.
 */
import { join } from 'node:path';
import { findDefinitions } from '../../analysis/search/definitions.js';
import { indexNames } from '../../analysis/search/name-index.js';
import { findReads } from '../../analysis/names/reads.js';
import { listRoles } from '../../analysis/playbooks/all-files.js';
import type { Role } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Span } from '../../base/source/source.js';
import { nearest } from '../../base/text/suggest.js';
import { differInLetters } from '../../base/text/twins.js';
import type { LintedFiles } from '../inputs.js';

export interface UnsetRead {
  readonly name: string;
  readonly role: Role;
  readonly span: Span;
}

interface UnsetReads {
  /** Where an installed role reads this name, if nothing sets it. */
  readonly find: (name: string) => UnsetRead | undefined;
  /** The same for a name that is near this one, among those with its `prefix`. */
  readonly findSimilar: (name: string, prefix: string) => UnsetRead | undefined;
}

/** The parts of a role that a play uses. Its tests have variables of their own. */
const roleFolders = ['tasks', 'handlers', 'templates', 'defaults', 'vars', 'meta'];

/** Each similar name that is tried costs a search of the project. */
const maxTries = 3;

export const openUnsetReads = oncePerObject(
  ({ use: { project }, sources }: LintedFiles): UnsetReads => {
    const reads = new Map<string, UnsetRead | undefined>();
    const search = (name: string): UnsetRead | undefined => {
      if (findDefinitions(project, name, sources).definitions.length > 0) return undefined;
      const { installed } = listRoles(project);
      for (const { span } of findReads(project, name, sources)) {
        const role = installed.find(({ path }) =>
          roleFolders.some((folder) => isWithin(join(path, folder), span.source.path)),
        );
        if (role !== undefined) return { name, role, span };
      }
      return undefined;
    };
    const find: UnsetReads['find'] = (name) => memo(reads, name, search);
    const byPrefix = once(() =>
      groupedBy(indexNames(project).listWords(), (word) => word.slice(0, word.indexOf('_') + 1)),
    );
    const endings = new Map<string, readonly string[]>();
    const findSimilar: UnsetReads['findSimilar'] = (name, prefix) => {
      let candidates = memo(endings, prefix, () =>
        (byPrefix().get(prefix) ?? []).map((word) => word.slice(prefix.length)),
      );
      for (let tries = 0; tries < maxTries; tries++) {
        const ending = nearest(name.slice(prefix.length), candidates);
        if (ending === undefined) break;
        const read = differInLetters(name, prefix + ending) ? find(prefix + ending) : undefined;
        if (read !== undefined) return read;
        candidates = candidates.filter((other) => other !== ending);
      }
      return undefined;
    };
    return { find, findSimilar };
  },
);
