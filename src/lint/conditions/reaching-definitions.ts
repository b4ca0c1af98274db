/**
 * Says which definitions of a variable can reach a task that reads it, from the written files alone:
 *
 *     - set_fact: {retries: 3}                # reaches the last task, and replaces a value from `group_vars`
 *     - {command: a, vars: {retries: many}}   # does not reach it
 *     - {command: b, when: retries > 1}
 */
import type { Definition } from '../../analysis/search/definitions.js';
import { isPlay } from '../../analysis/file-users/file-users.js';
import { findLoadedUse, listPlaybooks } from '../../analysis/file-users/loaded-places.js';
import { classifyPath, findVarsParent, type ProjectPlace } from '../../ansible/files/path-kind.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import { spanOf, type Source } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { LintedHosts, LintedFiles } from '../inputs.js';
import { maxPossibles } from './possible-types.js';
import { oncePerRun } from '../plays/caches.js';
import { listDefinitions } from '../../analysis/names/setters.js';

/** A place that reads a variable. */
export interface Reader {
  readonly source: Source;
  /** The play and the blocks around it, outermost first, and then its own task. Empty outside of plays and tasks. */
  readonly owners: readonly Node[];
  /** True if it is evaluated after its task has run, as `until` is. */
  readonly seesOwnResult: boolean;
}

/**
 * Returns a function that lists the definitions of a name for a reader in the file `path`, or gives undefined if there
 * are too many. Several rules share it, so each name is searched once.
 */
export const indexDefinitions = oncePerRun((files: LintedFiles, hosts: LintedHosts | undefined) => {
  const inventoryVariablesByName = once(() =>
    groupedBy(listInventoryVariables(hosts), ({ name }) => name),
  );
  const listAll = oncePerKey((name): readonly Definition[] => {
    const definitions = listDefinitions(files, name);
    if (!definitions.some(({ kind }) => kind === 'inventory')) return definitions;
    // `listDefinitions` gives no values for an inventory file. So the definitions in such a file are replaced with the
    // variables that its hosts get from it, which have values.
    const withValues = inventoryVariablesByName().get(name) ?? [];
    const paths = new Set(withValues.map(({ span }) => span.source.path));
    return [...definitions.filter(({ span }) => !paths.has(span.source.path)), ...withValues];
  });
  const groupByFile = oncePerKey((name) =>
    groupedBy(listAll(name), ({ span }) => span.source.path),
  );
  return (name: string, path: string): readonly Definition[] | undefined => {
    if (listAll(name).length <= maxPossibles) return listAll(name);
    // Of a name that is set very often, such as `result`, only the places in the same file count.
    const inFile = groupByFile(name).get(path);
    return (inFile?.length ?? 0) > maxPossibles ? undefined : inFile;
  };
});

/**
 * The variables that the inventory itself gives its hosts. Each gets the kind of the variables file that it is like:
 * `host_vars` or `group_vars`.
 */
function listInventoryVariables(hosts: LintedHosts | undefined): readonly Definition[] {
  // There is a view of the hosts for each folder of playbooks. They differ only in variables files, so the first will
  // do.
  const layers = hosts?.views.all[0]?.listHosts().flatMap((host) => host.layers);
  const kindAndOwner = ({ kind, name = 'all' }: Layer): Pick<Definition, 'kind' | 'owner'> =>
    kind === 'host' ? { kind: 'host_vars' } : { kind: 'group_vars', owner: name };
  return [...new Set(layers)]
    .filter(({ kind }) => !kind.endsWith('_vars'))
    .flatMap((layer) =>
      layer.vars.entries.map((entry) => ({
        ...kindAndOwner(layer),
        name: entry.key,
        span: spanOf(entry),
        value: entry.value,
      })),
    );
}

/** Whether a value exists only in the runs that get to its play, role or task. */
export function isOfPlays({ kind }: Definition): boolean {
  return !/^(?:(?:group|host)_vars|inventory|file)$/.test(kind);
}

/** Returns a function that says whether one playbook may load both a definition and the file that reads it. */
export function runsWithTester(
  project: Project,
): (definition: Definition, reader: Source) => boolean {
  // Says which playbooks load a file.
  const describeFile = oncePerObject(({ path }: Source) => {
    const { users = [], kind } = findLoadedUse(project, path) ?? {};
    const plays = users.filter(isPlay);
    const playbooks = new Set(plays.flatMap((play) => listPlaybooks(project, play)));
    // A service, or a playbook that could not be read, may run with anything.
    const mayRunWithAny = plays.length < users.length || plays.some(({ service }) => service);
    return { playbooks, mayRunWithAny, isPlaybook: kind === 'playbook' };
  });
  return (definition, reader) => {
    if (!isOfPlays(definition) || definition.span.source.path === reader.path) return true;
    const ofSetter = describeFile(definition.span.source);
    const ofReader = describeFile(reader);
    if (ofSetter.mayRunWithAny || ofReader.mayRunWithAny) return true;
    // No playbook loads the reader, as with a role that no play uses. Such a role may get values from other roles, but
    // not from a playbook.
    if (ofReader.playbooks.size === 0) return !ofSetter.isPlaybook;
    return [...ofSetter.playbooks].some((playbook) => ofReader.playbooks.has(playbook));
  };
}

/**
 * Lists the definitions that can reach a reader, as `nearest`. If an earlier task of the same file sets the variable,
 * that definition is the only one, and those that it replaces are the `others`. Otherwise `others` is empty.
 */
export function chooseDefinitions(
  project: ProjectPlace,
  definitions: readonly Definition[],
  reader: Reader,
  name: string,
): readonly [nearest: readonly Definition[], others: readonly Definition[]] {
  const { source, owners } = reader;
  const relevant = dropUnrelated(project, definitions, source);
  const earlier = relevant.findLast((definition) => isSetEarlier(definition, reader));
  if (earlier !== undefined)
    return [[earlier], relevant.filter((definition) => definition !== earlier)];
  const enclosingVars = owners.map((owner) => nodeAt(owner, 'vars', name));
  const innermost = relevant.findLast(({ value }) => value && enclosingVars.includes(value));
  // The `vars` around the reader hide all definitions but those that may rank higher.
  if (innermost !== undefined)
    return [
      relevant.filter((definition) => definition === innermost || aboveVars.test(definition.kind)),
      [],
    ];
  const isOfOtherTaskOrPlay = ({ kind, span }: Definition): boolean =>
    span.source.path === source.path && /^(?:task vars|play_vars)$/.test(kind);
  return [relevant.filter((definition) => !isOfOtherTaskOrPlay(definition)), []];
}

/** Drops the definitions in tests, unless the reader is in a test too, and most of those in other roles. */
function dropUnrelated(
  project: ProjectPlace,
  definitions: readonly Definition[],
  reader: Source,
): readonly Definition[] {
  const ofReader = placeOf(project, reader);
  const isSetByReadersRole = definitions.some(
    ({ span }) => placeOf(project, span.source).role === ofReader.role,
  );
  return definitions.filter(({ kind, span }) => {
    // A definition without a role, such as one in `group_vars`, counts like one of the reader's own role.
    const { role = ofReader.role, isTest } = placeOf(project, span.source);
    if (isTest && !ofReader.isTest) return false;
    if (ofReader.role === undefined || !isSetByReadersRole || role === ofReader.role) return true;
    // The reader's role sets the name itself. So other roles count only with `set_fact`, and with the parameters and
    // `vars` that they give a role which they call.
    return kind === 'set_fact' || /^role_(?:params|entry_vars)$/.test(kind);
  });
}

/** The kinds of definitions that may beat the `vars` of a play, block or task. */
const aboveVars = /^(?:set_fact|register|include_vars|vars_files)$/;

/** Whether a definition is a `set_fact` or `register` before the reader, in the same play or file of tasks. */
function isSetEarlier(
  { kind, span }: Definition,
  { source, owners, seesOwnResult }: Reader,
): boolean {
  // The range of the reader's own task.
  const { start = 0, end = 0 } = owners.at(-1) ?? {};
  const [outermost] = owners;
  // In a playbook, only the tasks of the reader's own play count. In a file of tasks, all earlier ones do.
  const playStart = outermost && nodeAt(outermost, 'hosts') ? outermost.start : 0;
  return (
    span.source.path === source.path &&
    /^(?:set_fact|register)$/.test(kind) &&
    playStart <= span.start &&
    span.start < (seesOwnResult ? end : start)
  );
}

/** Whether the text alone shows that a task gets a value: an earlier task, its own `vars` or its own role sets it. */
export function isAtHand(project: ProjectPlace, definition: Definition, reader: Reader): boolean {
  const { name, kind, span, value } = definition;
  if (kind === 'role_defaults' || kind === 'role_vars')
    return placeOf(project, span.source).role === placeOf(project, reader.source).role;
  return (
    isSetEarlier(definition, reader) ||
    (value !== undefined && reader.owners.some((owner) => nodeAt(owner, 'vars', name) === value))
  );
}

/**
 * Says to which `role` a file belongs, and whether it is part of a test. Outside roles, the folder of the playbook
 * counts as the role. `group_vars` and `host_vars` have none.
 */
function placeOf(
  project: ProjectPlace,
  { path }: Source,
): { role: string | undefined; isTest: boolean } {
  const { home, isTest } = classifyPath(project, path);
  return { role: findVarsParent(project, path) === undefined ? home : undefined, isTest };
}
