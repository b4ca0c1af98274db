/**
 * Lists the paths that fit a name with wildcards. A wildcard takes the place of a template, and matches any text within
 * one segment. So `vars/{{ os }}.yml` may give `vars/Debian.yml` and `vars/RedHat.yml`, but not `vars/old/Debian.yml`.
 */
import { join } from 'node:path';
import { fitsPattern, wildcard } from '../jinja/name-pattern.js';
import type { ProjectFiles } from './project-files.js';

export const maxCandidates = 1000;

/** The existing paths below `base` that fit `path`. `isCut` is true if more fit than are listed. */
export function listFitting(
  files: ProjectFiles,
  base: string,
  path: string,
): { paths: readonly string[]; isTemplated: true; isCut: boolean } {
  // The loop goes down the path one segment at a time. `paths` has all that fits the segments so far.
  let paths = [base];
  let isCut = false;
  const segments = path.split('/');
  for (const [index, segment] of segments.entries()) {
    const pattern = segment.split(wildcard);
    const enter = (folder: string): readonly string[] => {
      if (pattern.length === 1) return [join(folder, segment)];
      const names = files.admits(folder) ? files.listNames(folder) : [];
      return names.filter((name) => fitsPattern(pattern, name)).map((name) => join(folder, name));
    };
    // A file cannot lead further. It stays only at the last segment, or before a `..`, which removes it again.
    const next = segments[index + 1];
    const needsFolder = next !== undefined && next !== '..';
    paths = [...new Set(paths.flatMap(enter))].filter(
      (entered) => !needsFolder || !files.isFile(entered),
    );
    isCut ||= paths.length > maxCandidates;
    paths = paths.slice(0, maxCandidates);
  }
  return {
    paths: paths.filter((candidate) => files.exists(candidate)),
    isTemplated: true,
    isCut,
  };
}
