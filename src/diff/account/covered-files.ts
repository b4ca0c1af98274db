/**
 * Decides which changed files the review need not list as "not compared". Each changed file that a play uses starts out
 * in that list. It leaves the list only if the comparison of tasks *covers* it, which means that all its effects would
 * show as differences. A template that a compared task renders is covered. `ansible.cfg` and the code of a plugin never
 * are.
 */
import type { Call } from '../../analysis/catalog/model.js';
import { isOurs } from '../../analysis/catalog/unknown.js';
import { wordOfPath } from '../../analysis/catalog/words.js';
import { writesFiles } from '../../analysis/host-files/task-files.js';
import type { Step } from '../../analysis/traces/steps.js';
import { once } from '../../base/data/memo.js';
import { inputsOfArguments } from '../files/call-parts.js';
import { sideKeys } from '../model/both.js';
import type { UncomparedFile } from '../model/model.js';
import type { EditedFile, Edits } from '../tasks/reach/edits.js';
import { listReads } from '../../analysis/catalog/step-reads.js';
import { resolve } from 'node:path';
import { listInputs } from '../../formats/jinja/template-files.js';
import type { CatalogDiff, Difference } from '../tasks/differences.js';
import { listLoadedBy } from '../tasks/evidence/gather-evidence.js';
import { indexByName } from '../inventory/pair-lists.js';

export function withoutCovered(
  listed: readonly UncomparedFile[],
  edits: Edits,
  compared: CatalogDiff,
): readonly UncomparedFile[] {
  const byName = indexByName(edits.files);
  const uses = once(() => listUses(compared));
  return listed.flatMap((entry) => {
    const file = byName.get(entry.file);
    // A file stays listed if it has a reason of its own, or was removed although a play still names it. All files stay
    // listed if a limit on the work has left hosts out of the comparison.
    if (
      file === undefined ||
      entry.reason !== undefined ||
      entry.isStillNamed ||
      compared.leftOut.size > 0
    )
      return entry;
    return isCovered(file, uses()) ? [] : entry;
  });
}

/** What the compared tasks of both sides use. All paths are real paths. */
interface Uses {
  /** The files that the tasks render, copy, read, load or name literally, and the folders of the roles that run. */
  readonly traced: Set<string>;
  /**
   * The roles with a task that may use any file, because a name is not known. Undefined stands for the files outside
   * roles.
   */
  readonly openRoles: Set<string | undefined>;
  /** The playbooks with a part that was not read. */
  readonly broken: Set<string>;
  /** The roles with a file of tasks that only one side can parse. Undefined stands for the files outside roles. */
  readonly unparsedRoles: ReadonlySet<string | undefined>;
}

/** The kind `content` is for a file that tasks copy or render, and `role` is the folder of the file's role. */
function isCovered({ kind, role, hidden, name, paths }: EditedFile, uses: Uses): boolean {
  const isAmong = (used: ReadonlySet<string>): boolean =>
    used.has(paths.old) || used.has(paths.new);
  if (kind === 'settings' || isAmong(uses.broken) || isPluginCode(name)) return false;
  // The tasks that deliver it may be those which only one side could read.
  if (kind === 'content' && uses.unparsedRoles.has(role)) return false;
  // `hidden` is set for a file of variables that a side cannot read, which gets an entry of its own in the review.
  if (hidden !== undefined || kind === 'playbook' || isAmong(uses.traced)) return true;
  // No compared task is known to use this file. A `content` file then stays listed. A file of tasks or variables has no
  // effect, and so is covered, unless an unknown name may lead to it, or its role was not followed at all.
  return (
    kind !== 'content' && !uses.openRoles.has(role) && (role === undefined || uses.traced.has(role))
  );
}

/** Such as `library/facts.py`, but not `files/plugins/check.py`, which a task only delivers. */
function isPluginCode(name: string): boolean {
  return /(?:^|\/)(?:library|module_utils|\w*plugins)\/.*\.(?:py|ps1)$/.test(
    name.replace(/\b(?:files|templates)\/.*/, ''),
  );
}

/**
 * Collects the uses from the *steps* of each side, which are the places in its plays, such as a task or the start of a
 * role, and from the *calls*, which are what a task does on one host.
 */
function listUses({ reached, playbooks, catalogs, differences }: CatalogDiff): Uses {
  const uses: Uses = {
    traced: new Set(),
    openRoles: new Set(),
    broken: new Set(),
    unparsedRoles: new Set(differences.flatMap(listUnparsedRoles)),
  };
  for (const key of sideKeys) {
    const {
      root,
      files: { system },
      gaps,
    } = catalogs[key].plays.project;
    const toRealPath = (path: string): string => system.realPath(resolve(root, path));
    const addTraced: AddPaths = (paths) => {
      for (const path of paths) uses.traced.add(toRealPath(path));
    };
    // A `gap` is a role or file that could not be read. Those of this tool's own collection (`isOurs`) are never read,
    // which is no loss.
    for (const { name, span } of gaps)
      if (!isOurs(name)) uses.broken.add(toRealPath(span.source.path));
    for (const { step, missed } of playbooks.flatMap(({ stops }) => stops[key])) {
      // Two kinds of steps may use any file of their role, and any file outside roles. One leads to a role or file that
      // could not be read (`missed`), other than a missing role. The other is an `include_vars` with an unread file.
      const mayUseAnyFile = missed
        ? missed.gap.kind !== 'missing-role'
        : step.task?.action === 'include_vars' &&
          step.run.state.unread.some((unreadFile) => unreadFile.step === step);
      if (mayUseAnyFile) uses.openRoles.add(step.use?.role.path).add(undefined);
      if (step.kind === 'role' && step.use) addTraced([step.use.role.path]);
      addTraced(listLoadedBy(step));
    }
    // `reached` has the calls of each evaluated step, by host.
    for (const [step, byHost] of reached[key]) {
      const calls = [...new Set([...byHost.values()].flat())];
      // A `template` or `copy` that all hosts skip still covers the file that it names.
      if (calls.length === 0 && writesFiles(step)) addTraced(listNamedPaths(step));
      addCalls(uses, calls, addTraced);
    }
  }
  return uses;
}

type AddPaths = (paths: Iterable<string>) => void;

/** The files that a step names. `listReads` mixes them with the names of variables, and writes them as `file /path`. */
function listNamedPaths(step: Step): readonly string[] {
  return listReads(step)
    .flat()
    .flatMap((word) => (word.startsWith(wordOfPath('/')) ? word.slice(wordOfPath('').length) : []));
}

/** The role of a difference whose file of tasks cannot be parsed on exactly one side. Empty for any other difference. */
function listUnparsedRoles({ calls }: Difference): readonly (string | undefined)[] {
  const unparsed = [calls.old, calls.new].filter((call) => call?.gap?.kind === 'invalid');
  return unparsed.length === 1 ? unparsed.map((call) => call?.step.use?.role.path) : [];
}

/** Adds the files that the calls of one task use: their templates and sources, and those that their lookups read. */
function addCalls(uses: Uses, calls: readonly Call[], addTraced: AddPaths): void {
  const writes = calls.flatMap(({ files }) => files);
  // A template whose source is not known may be any file.
  if (writes.some(({ content, source }) => content.kind === 'not rendered' && source === undefined))
    uses.openRoles.add(calls[0]?.step.use?.role.path).add(undefined);
  const lookedUp = listInputs(calls.map(inputsOfArguments)).flatMap(({ kind, name }) =>
    kind === 'file' ? name : [],
  );
  // `used` has the files that a write or a call has read. Many share that collection, so a `Set` drops the repeats.
  const pathLists = [...writes.map(({ used }) => used), lookedUp, ...calls.map(({ used }) => used)];
  for (const paths of new Set(pathLists)) addTraced(paths);
}
