/**
 * Chooses the inventories that a command works on. The operands, which are files and folders, give the candidates. With
 * a list of changed files, only those that the change affects remain: a change in `inventories/prod/group_vars/all.yml`
 * keeps `inventories/prod`, and drops `inventories/test`.
 *
 * A `Member` is one of these inventories: a typed one, or an *environment*, which is a list of sources that Ansible
 * merges.
 */
import type { Analysis } from '../analysis.js';
import type { Files } from '../../ansible/files/files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FileStore } from '../../inventory/load/file-store.js';
import { affectedEnvironments, type AffectingFile } from './affected-environments.js';
import { expandOperands, type Operands } from './expand-operands.js';
import { narrowEnvironment, type Member } from './member.js';
import { firstOfEach } from '../../base/data/distinct.js';

export interface Inventories {
  /** In the order of the operands. Those below one folder are sorted by code point. */
  readonly members: readonly Member[];
  /** Like `members`, but including those that the change does not affect. */
  readonly allMembers: readonly Member[];
  /** The absolute paths of the typed inventories among `members`. */
  readonly paths: readonly string[];
  /** The absolute paths of the typed inventories among `allMembers`. */
  readonly allPaths: readonly string[];
  /** The changed files that affect each member; undefined unless the choice is limited to a change. */
  readonly causes: ReadonlyMap<Member, readonly AffectingFile[]> | undefined;
  /** Computes what `causes` would be if every playbook, role and template counted, as with `Choice.readsPlays`. */
  readonly findCausesWithPlays: () => ReadonlyMap<Member, readonly AffectingFile[]>;
  /** One error for each operand that does not lead to an inventory. */
  readonly errors: readonly Diagnostic[];
  readonly analysis: Analysis;
  readonly files: Files;
  readonly store: FileStore;
}

export interface Choice extends Operands {
  /** Absolute paths. If set, only the inventories that depend on them are chosen. */
  readonly changedPaths: readonly string[] | undefined;
  /** The values of `--playbook`. A change in their files affects every inventory. */
  readonly playbooks?: readonly string[];
  /** True if a change in any playbook, role or template of its project affects an inventory. */
  readonly readsPlays?: boolean;
}

export function chooseInventories(analysis: Analysis, choice: Choice): Inventories {
  const { files } = analysis;
  const { value: candidates, diagnostics: errors } = expandOperands(analysis, choice);
  // A typed inventory can be part of several environments, and then has a member for each. The first stands for all.
  const byName = [...groupedBy(candidates, ({ name }) => name).values()];
  const allMembers = byName.map(([first]) => first);
  const causes = choice.changedPaths && findCauses(files, byName, choice);
  const members = causes ? [...causes.keys()] : allMembers;
  return {
    members,
    allMembers,
    paths: listPaths(members),
    allPaths: listPaths(allMembers),
    causes,
    findCausesWithPlays: () => findCauses(files, byName, { ...choice, readsPlays: true }),
    errors,
    analysis,
    files,
    store: files.store(),
  };
}

function listPaths(members: readonly Member[]): readonly string[] {
  return members.flatMap(({ path }) => path ?? []);
}

/** Maps the first member of each name to the changed files that affect any member of that name. */
function findCauses(
  files: Files,
  byName: readonly (readonly [Member, ...Member[]])[],
  { changedPaths = [], playbooks = [], readsPlays }: Choice,
): ReadonlyMap<Member, readonly AffectingFile[]> {
  // `narrowEnvironment` drops the other typed inventories of an environment, which are members themselves.
  const environmentsOf = new Map(
    byName.map((namesakes) => [namesakes[0], namesakes.map(narrowEnvironment)]),
  );
  const allEnvironments = [...environmentsOf.values()].flat();
  const affected = affectedEnvironments(files, allEnvironments, changedPaths, {
    playbooks,
    readsPlays,
  });
  return new Map(
    [...environmentsOf].flatMap(([member, environments]) => {
      const causes = environments.flatMap((environment) => affected.get(environment) ?? []);
      const distinct = firstOfEach(causes, ({ file }) => file);
      return distinct.length === 0 ? [] : [[member, distinct] as const];
    }),
  );
}
