/**
 * Decides which values a review hides because of the file that they come from. A review may be read by anybody who
 * can read the repository, so it must not show values from other places: `-e`, files that Git ignores or encrypts,
 * and files outside the project.
 */
import { isAbsolute, join } from 'node:path';
import { listExtraFiles } from '../../ansible/vars-files/extra-vars.js';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { readFilters } from '../../base/git/filters.js';
import { listNamesNow } from '../../base/git/run-git.js';
import type { System } from '../../base/platform/system.js';
import { textsIn } from '../../base/secrecy/redact-text.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Both } from '../model/both.js';
import type { SecretTest } from '../model/secret-paths.js';
import type { PlaySide } from '../plays/play-side.js';
import type { LoadedSide } from '../sides/side.js';
import type { Snapshot } from '../sides/snapshots.js';

/** `project` is the new side. With `isPublished`, the values of a file that is not yet added to Git are hidden too. */
export function createOriginTest(
  system: System,
  { origins, loaded }: { readonly origins: Both<Snapshot>; readonly loaded: Both<LoadedSide> },
  project: PlaySide,
  isPublished: boolean,
): SecretTest {
  const isUnreadable = createFileTest(system, origins, project, isPublished);
  // A typed inventory may read a value of another one, its *upstream*, with a reference such as `${network.vpc_id}`.
  // The value then has the place of the reference. So if it comes from a hidden file of the upstream, it can only be
  // recognised by its text. `uses` are the references, and `steps` lead to where each value is written.
  const listHiddenUpstreamTexts = once(() =>
    [...loaded.old.side.uses, ...loaded.new.side.uses].flatMap(
      ({ result, scalar, origins: steps }) => {
        const isHidden = steps().some(({ state, exported }) =>
          isUnreadable(state?.location ?? exported.source.path),
        );
        const texts = isHidden && result.kind === 'known' ? textsIn(result.value) : [];
        return texts.map((text) => ({ text, file: scalar.source.path }));
      },
    ),
  );
  return (_path, { value }, file) =>
    file !== undefined &&
    (isUnreadable(file) ||
      listHiddenUpstreamTexts().some(
        (hidden) => hidden.file === file && hasCopy(String(value), hidden.text),
      ));
}

/** Whether a value contains a hidden text. A short text counts only if it is the whole value. */
function hasCopy(value: string, text: string): boolean {
  return text.length < 4 ? value === text : value.includes(text);
}

/** Returns a function that says whether the values of a file must be hidden. */
function createFileTest(
  system: System,
  origins: Both<Snapshot>,
  project: PlaySide,
  isPublished: boolean,
): (file: string) => boolean {
  const sides = [origins.new, origins.old];
  const { repository, isForeign, analysis } = origins.new;
  const extraFiles = once(() => new Set(listExtraFiles(analysis.files)));
  const isInstalled = (path: string): boolean =>
    sides.some((side) => side.isInstalled(path)) || isInstalledContent(project, path);
  const mustHide = (file: string): boolean => {
    // A name that is no path is hidden if it stands for the text of `-e`, or is the URL of a state on a server.
    if (!isAbsolute(file)) return /^-e|:\/\//.test(file);
    const isExtra = extraFiles().has(file);
    // If a side is a plain folder, Git cannot say what is private, and only the files of `-e @FILE` are hidden.
    if (repository === undefined || sides.some(({ kind }) => kind === 'path')) return isExtra;
    const states = sides.map((side) =>
      listFileStates(side)(system).get(side.analysis.files.system.realPath(file)),
    );
    if (states.includes('filtered')) return true;
    if (states.includes('tracked')) return false;
    if (states.includes('untracked')) return isPublished || isExtra;
    // Git does not list the file, which is therefore ignored or outside the repository. It is readable only if it is in
    // an installed role or collection, or in a project that lies around the repository. A file `isForeign` if it
    // belongs neither to this repository nor to that of the working directory.
    const isInProject = !isWithin(repository.root, file) && isForeign?.(file) === false;
    return !isInProject && !isInstalled(file);
  };
  return oncePerKey(mustHide);
}

/**
 * Whether a file belongs to an installed role or collection that the plays may load. Lying outside the project is not
 * enough, since an inventory may do that too.
 */
function isInstalledContent({ plays }: PlaySide, path: string): boolean {
  const { files } = plays().project;
  return files.admits(path) && files.isInstalled(path);
}

/** `filtered` files pass through a filter of Git, as with git-crypt. Ignored files have no state. */
type FileState = 'tracked' | 'untracked' | 'filtered';

/**
 * Maps each file of a side to its state, without the files of submodules. If Git fails, the map is empty, so that all
 * values are hidden.
 */
const listFileStates = oncePerObject(({ repository, commit }: Snapshot) =>
  oncePerObject((system: System): ReadonlyMap<string, FileState> => {
    if (repository === undefined) return new Map();
    const { root } = repository;
    const list = (...args: string[]): readonly string[] => listNamesNow(system, root, args) ?? [];
    const tracked = commit ? list('ls-tree', '-rz', '--name-only', commit) : list('ls-files', '-z');
    const untracked = commit ? [] : list('ls-files', '-z', '--others', '--exclude-standard');
    const names = [...tracked, ...untracked];
    const filters = readFilters(system, root, names);
    const stateOf = (name: string, index: number): FileState => {
      // `filters` is undefined if Git cannot tell them. Every file then counts as filtered, and so is hidden.
      if (filters?.has(name) ?? true) return 'filtered';
      return index < tracked.length ? 'tracked' : 'untracked';
    };
    return new Map(names.map((name, index) => [join(root, name), stateOf(name, index)]));
  }),
);
