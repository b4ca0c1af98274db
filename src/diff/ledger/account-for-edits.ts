/**
 * Checks that the review accounts for every edit of a change, so that a blind spot of the comparison cannot pass for an
 * all-clear. This check, the *ledger*, reads the changed files again as plain YAML. Suppose that `DEBUG: 0` becomes
 * `DEBUG: 1` here:
 *
 *     - command: start
 *       environment: {DEBUG: 1}
 *
 * The task is a *unit*, as a play or a variable is, and the single value at `environment.DEBUG` is one of its *leaves*.
 * Each edited leaf gets a *fate*: it is shown in the review, it is harmless, it reaches no host (`idle`), or else it is
 * `unexplained`. The last two are returned, with their keys and places, but never with a value.
 *
 * Loads late: only the comparison of tasks needs it.
 */
import { createHash } from 'node:crypto';
import type { Files } from '../../ansible/files/files.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf } from '../../base/source/source.js';
import { listPresent, mapBoth, otherOf, type Both } from '../model/both.js';
import type { Edit } from '../model/comparison.js';
import type { Evidence } from '../model/evidence.js';
import { differs, joinRenamed, type ChangedFile } from '../plays/changed-files.js';
import { listUnits, matchUnits, type Matching } from './find-edits.js';
import { judgeContent, judgeUnreached } from './judge-file.js';
import type { Fate, Judged } from './model.js';
import { openEvidence, type JoinedEvidence } from './open-evidence.js';
import { isSameByText, noChangeWithGitVariables, withoutHosts } from './without-hosts.js';
import { haveSameSettings } from '../model/settings-text.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { judgeUnits } from './judge-units.js';

interface LedgerRequest {
  readonly files: Both<Files>;
  /** The files that may have changed. Those that are equal on both sides are ignored. */
  readonly changed: readonly ChangedFile[];
  /** For each inventory whose tasks were compared: what that comparison has made of each task, variable and file. */
  readonly evidence: readonly Evidence[];
  /** The words in the entries of the review. */
  readonly printedWords: ReadonlySet<string>;
  /** The display names of the files that the review lists as a whole, such as those that are not compared. */
  readonly listed: ReadonlySet<string>;
  /** The paths of the files that need no fate, because they belong to an inventory whose tasks were not compared. */
  readonly claimed: ReadonlySet<string>;
  /** The projects of all inventories, also of those that the change does not reach. */
  readonly listProjects: () => readonly Project[];
}

interface Ledger {
  readonly unexplained: readonly Edit[];
  /** The edits that reach no host for a known reason. */
  readonly idle: readonly Edit[];
}

export function accountForEdits(request: LedgerRequest): Ledger {
  const { files } = request;
  const evidence = openEvidence(request.evidence, request.printedWords);
  const judgedUnused: Judged[] = [];
  /** The edited and the kept units of each YAML file. Other files, such as templates, are judged as a whole. */
  const filesWithUnits = new Map<ChangedFile, Matching>();
  const filesWithoutUnits: ChangedFile[] = [];
  const renames = request.evidence.flatMap(({ renamed }) => renamed);
  const changed = joinRenamed(request.changed, renames).filter((file) => differs(files, file));
  for (const file of changed) {
    const kind = findKind(request, evidence, file);
    if (kind === 'exempt') continue;
    if (kind === undefined) {
      if (!request.claimed.has(file.new))
        judgedUnused.push(
          forWholeFile(files, file, judgeUnreached(files.new, file.new, request.listProjects)),
        );
      continue;
    }
    const units = mapBoth(file, (path, side) =>
      kind === 'content' ? undefined : listUnits(files[side], side, path),
    );
    if (units.old && units.new)
      filesWithUnits.set(file, matchUnits({ old: units.old, new: units.new }));
    else filesWithoutUnits.push(file);
  }
  const movedFiles = findMovedFiles(files, filesWithoutUnits);
  const isMovedFile = (src: string): boolean =>
    [...movedFiles].some((file) => file.new.endsWith(`/${src.replace(startOfSource, '')}`));
  const judged = [
    ...judgedUnused,
    ...filesWithoutUnits.map((file) =>
      forWholeFile(files, file, judgeContent(files, file, evidence, movedFiles.has(file))),
    ),
    ...judgeUnits({ files, changed }, [...filesWithUnits.values()], { evidence, isMovedFile }),
  ];
  const fates = evidence.areHostsKnown
    ? judged
    : tightenWithoutHosts(files, [...filesWithUnits.keys()], judged, evidence);
  const newPaths = new Map(changed.map((file) => [file.old, file.new]));
  const newPathOf = (path: string): string => newPaths.get(path) ?? path;
  return {
    unexplained: listEdits(fates, 'unexplained', newPathOf),
    idle: listEdits(fates, 'idle', newPathOf),
  };
}

/** Matches what comes before `files/a` in `{{ role_path }}/files/a` and in `./files/a`. */
const startOfSource = /^.*\}\}\/|^\.\//;

/**
 * How a changed file is used, such as `content` for a file that tasks copy or render. Undefined if nothing is known to
 * use it, and `exempt` if the file needs no fate.
 */
function findKind(
  { files, listed }: LedgerRequest,
  evidence: JoinedEvidence,
  file: ChangedFile,
): ReturnType<JoinedEvidence['kindOf']> | 'exempt' {
  const { system } = files.new;
  const paths = [system.realPath(file.new), files.old.system.realPath(file.old)];
  const isListed = [file.new, file.old].some((path) => listed.has(displayName(system, path)));
  // The review names the file as a whole, or has compared it as a whole, as it does a source of the inventory.
  if (isListed || paths.some(evidence.isSource)) return 'exempt';
  const [kind] = paths.flatMap((path) => evidence.kindOf(path) ?? []);
  // An `ansible.cfg` in which only comments and blank lines change.
  if (kind === 'settings' && file.new.endsWith('.cfg') && haveSameSettings(files, file))
    return 'exempt';
  return kind;
}

/**
 * Makes the fates stricter if the real hosts are not known, since made-up hosts prove less. A file in which only names,
 * tags or spelling change needs no fate. Any other file is unexplained as a whole, unless it causes a difference or has
 * an edit that is more than harmless.
 */
function tightenWithoutHosts(
  files: Both<Files>,
  filesWithUnits: readonly ChangedFile[],
  judged: readonly Judged[],
  evidence: JoinedEvidence,
): readonly Judged[] {
  const respelledPaths = new Set(
    filesWithUnits.filter((file) => isSameByText(files, file)).flatMap(listPresent),
  );
  const fates = judged
    .filter(({ span }) => !respelledPaths.has(span.source.path))
    .map((edit) => ({ ...edit, fate: withoutHosts(edit.fate) }));
  const pathsWithFate = new Set(
    fates.flatMap(({ fate, span }) => (fate.kind === 'harmless' ? [] : span.source.path)),
  );
  const isAccounted = (path: string): boolean =>
    respelledPaths.has(path) ||
    pathsWithFate.has(path) ||
    evidence.ofFile(files.new.system.realPath(path))?.stage === 'differs';
  const unaccounted = filesWithUnits.filter(
    (file) => !isAccounted(file.old) && !isAccounted(file.new),
  );
  return [
    ...fates,
    ...unaccounted.map((file) => forWholeFile(files, file, noChangeWithGitVariables)),
  ];
}

function forWholeFile(
  { new: { system } }: Both<Files>,
  { new: path }: ChangedFile,
  fate: Fate,
): Judged {
  return { fate, span: startOf({ path, name: displayName(system, path), text: '' }), key: '' };
}

/** The removed files whose bytes an added file has, and those added files. */
function findMovedFiles(
  files: Both<Files>,
  changed: readonly ChangedFile[],
): ReadonlySet<ChangedFile> {
  // For each side, the files that the other side lacks. An unreadable file is its own key, and so equals no other.
  const byDigest = mapBoth(files, ({ system }, side) =>
    groupedBy(
      changed.filter(
        (file) => files[otherOf(side)].system.kindOf(file[otherOf(side)]) === undefined,
      ),
      (file) => {
        const read = system.readFile(file[side]);
        return 'bytes' in read ? createHash('sha256').update(read.bytes).digest('hex') : file;
      },
    ),
  );
  return new Set(
    [...byDigest.old].flatMap(([digest, removed]) => {
      const added = byDigest.new.get(digest);
      return added ? [...removed, ...added] : [];
    }),
  );
}

/**
 * The edits whose fate is of this `kind`, sorted by file and position. An edited value, such as `environment.DEBUG`, is
 * judged once on each side, but is listed only once. `judged` has the leaves of the new side first, so that side is
 * kept if it has the key. `newPathOf` makes the two sides of a renamed file count as one file.
 */
function listEdits(
  judged: readonly Judged[],
  kind: 'idle' | 'unexplained',
  newPathOf: (path: string) => string,
): readonly Edit[] {
  const edits = judged.flatMap(({ fate, span, key }) =>
    'reason' in fate && fate.kind === kind ? { ...fate, span, key } : [],
  );
  const byKey = groupedBy(edits, ({ span, key }) => `${newPathOf(span.source.path)}\n${key}`);
  return [...byKey.values()]
    .flatMap((editsOfKey) => {
      const ofFirstSide = editsOfKey.filter(
        ({ span }) => span.source === editsOfKey[0].span.source,
      );
      return lastOfEach(ofFirstSide, (edit) => edit.span.start);
    })
    .sort(
      (left, right) =>
        byCodePoint(left.span.source.name, right.span.source.name) ||
        left.span.start - right.span.start,
    );
}
