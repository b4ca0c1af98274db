/**
 * Explains a variable that a task needs and has lost. It finds where the old side defined the name, such as
 * `group_vars/web.yml:3`. If that definition still exists, it also finds why it no longer counts: the host has left the
 * group, the play has dropped a role or a file, or the playbook has moved away from its `group_vars`.
 */
import { join } from 'node:path';
import { findDefinitions, type Definition } from '../../analysis/search/definitions.js';
import { findGivenValue, type GivenValue } from '../../analysis/traces/given-value.js';
import type { PlayRun, Step } from '../../analysis/traces/steps.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { relativePath } from '../../base/source/relative-path.js';
import { mapBoth, type Both, keepUnshared } from '../model/both.js';
import { type PlaySide, realPathOn } from '../plays/play-side.js';
import type { MissingName } from '../model/task-changes.js';
import type { Loss } from '../model/reasons.js';

/** The task that reads the name, on both sides, and its host. */
interface Reader {
  readonly steps: Both<Step>;
  readonly host: string;
}

/** Undefined if the old side did not define the name for this host either. */
export function findLostName(
  sides: Both<PlaySide>,
  reader: Reader,
  name: string,
): MissingName<Loss> | undefined {
  const given = findGivenValue(reader.steps.old, reader.host, name);
  if (given === undefined) return undefined;
  const { source, start } = given.span;
  const file = identifyFile(sides.old, source.path);
  const inFile = mapBoth(sides, (side) => indexDefinitions(side)(name).get(file) ?? []);
  // The first definition that ends after the start of the value is the one that holds it.
  const definition = inFile.old.find(({ span }) => start < span.end);
  // The definition is taken to remain if its file has at least as many definitions of the name as before.
  const isKept = definition !== undefined && inFile.new.length >= inFile.old.length;
  return {
    name,
    wasAt: lineOf(definition?.key ?? given.span),
    loss: isKept ? explainLoss(sides, reader, given, definition) : undefined,
    isExpected: false,
  };
}

/** Equal for a file and its counterpart on the other side. */
function identifyFile(side: PlaySide, path: string): string {
  return side.identify(realPathOn(side, path));
}

/** Gives the definitions of a name, grouped by their files. */
const indexDefinitions = oncePerObject((side: PlaySide) =>
  oncePerKey((name) =>
    groupedBy(
      findDefinitions(side.project(), name, side.inventory.sourceFiles).definitions,
      ({ span }) => identifyFile(side, span.source.path),
    ),
  ),
);

function explainLoss(
  sides: Both<PlaySide>,
  reader: Reader,
  { kind }: GivenValue,
  definition: Definition,
): Loss | undefined {
  if (kind === 'inventory')
    return explainMove(sides, reader, definition) ?? explainLeftGroup(reader, definition);
  // For a definition in a role, the `owner` is the name of that role.
  const { owner } = definition;
  const roles = mapBoth(reader.steps, ({ run }) => listRoles(run));
  if (owner !== undefined && roles.old.has(owner) && !roles.new.has(owner))
    return { kind: 'dropped-role', role: owner };
  return kind === 'vars_files' || kind === 'include_vars' ? { kind: 'dropped-file' } : undefined;
}

const listRoles = oncePerObject(
  ({ steps }: PlayRun) => new Set(steps.map(({ use }) => use?.role.name)),
);

/**
 * Set if the definition is in `group_vars` or `host_vars` beside the old playbook, and the new one is in another
 * folder. Ansible reads these only beside the inventory and beside the playbook.
 */
function explainMove(
  sides: Both<PlaySide>,
  { steps }: Reader,
  { kind, span }: Definition,
): Loss | undefined {
  const project = sides.old.project();
  const parent = findVarsParent(project, span.source.path);
  if (parent === undefined) return undefined;
  const home = identifyFile(sides.old, parent);
  const isBeside = mapBoth(
    steps,
    ({ play }, key) => sides[key].identify(play.folder.path) === home,
  );
  const isOfInventory = project.inventoryFolders.includes(parent);
  if (isOfInventory || !isBeside.old || isBeside.new) return undefined;
  return { kind: 'moved-playbook', varsFolder: relativePath(sides.old.root, join(parent, kind)) };
}

/**
 * Set if the host has left the group that defines the name. A definition inside the inventory does not name its group,
 * so then each group that the host has left counts.
 */
function explainLeftGroup({ steps, host }: Reader, { kind, owner }: Definition): Loss | undefined {
  const groups = mapBoth(steps, ({ run }) => run.interpreter.hosts.listGroups(host));
  const left = keepUnshared(groups).old.filter((group) => kind === 'inventory' || group === owner);
  return left.length === 0 ? undefined : { kind: 'left-groups', groups: left };
}
