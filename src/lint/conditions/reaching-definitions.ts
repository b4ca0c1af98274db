/** The places that set a variable, and which of them can reach a place that reads it. */
import { findDefinitions, type Definition } from '../../analysis/search/definitions.js';
import { isPlay } from '../../analysis/file-users/file-users.js';
import { findDirectUse, listPlaybooks } from '../../analysis/file-users/loaded-places.js';
import { classifyPath, findVarsParent, type ProjectPlace } from '../../ansible/files/path-kind.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { spanOf, type Source } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { maxPossibles } from './possible-types.js';

/** A place that reads a variable. */
export interface Reader {
  readonly source: Source;
  /** The play and the blocks around it, outermost first, and then its own task. Empty outside of plays and tasks. */
  readonly owners: readonly Node[];
  /** True if it is evaluated after its task has run, as `until` is. */
  readonly seesOwnResult: boolean;
}

/** The definitions of a name that count for a reader in the file `path`. Undefined if there are too many. */
type DefinitionIndex = (name: string, path: string) => readonly Definition[] | undefined;

const indexesByHosts = oncePerObject(
  (_files: LintedFiles) => new Map<LintedHosts | undefined, DefinitionIndex>(),
);

/** Several rules share the index, so each name is searched once. */
export function indexDefinitions(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): DefinitionIndex {
  return memo(indexesByHosts(files), hosts, () => createIndex(files, hosts));
}

function createIndex(
  { use, sources }: LintedFiles,
  hosts: LintedHosts | undefined,
): DefinitionIndex {
  const inline = once(() => groupedBy(listInline(hosts), ({ name }) => name));
  const byName = new Map<string, ReturnType<typeof index>>();
  const define = (name: string): readonly Definition[] => {
    const { definitions } = findDefinitions(use.project, name, sources);
    if (!definitions.some(({ kind }) => kind === 'inventory')) return definitions;
    const read = inline().get(name) ?? [];
    const paths = new Set(read.map(({ span }) => span.source.path));
    return [...definitions.filter(({ span }) => !paths.has(span.source.path)), ...read];
  };
  // Of a name that is set very often, such as `result`, only the places in the same file count.
  const index = (name: string): ((path: string) => readonly Definition[] | undefined) => {
    const all = define(name);
    if (all.length <= maxPossibles) return () => all;
    const byFile = groupedBy(all, ({ span }) => span.source.path);
    return (path) =>
      (byFile.get(path)?.length ?? 0) > maxPossibles ? undefined : byFile.get(path);
  };
  return (name, path) => memo(byName, name, index)(path);
}

/** The values in the inventory itself, ranked like those of variables files. */
function listInline(hosts: LintedHosts | undefined): readonly (Definition & { name: string })[] {
  const layers = hosts?.views.all[0]?.listHosts().flatMap((host) => host.layers);
  const rank = ({ kind, name = 'all' }: Layer): Pick<Definition, 'kind' | 'owner'> =>
    kind === 'host' ? { kind: 'host_vars' } : { kind: 'group_vars', owner: name };
  return [...new Set(layers)]
    .filter(({ kind }) => !kind.endsWith('_vars'))
    .flatMap((layer) =>
      layer.vars.entries.map((entry) => ({
        ...rank(layer),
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

/** Returns a function that says whether a definition may be in a run with a file of tasks or plays. */
export function runsWithTester(
  project: Project,
): (definition: Definition, reader: Source) => boolean {
  const useOf = oncePerObject(({ path }: Source) => {
    const { users = [], kind } = findDirectUse(project, project.files.system.realPath(path)) ?? {};
    const plays = users.filter(isPlay);
    const playbooks = new Set(plays.flatMap((play) => listPlaybooks(project, play)));
    // A service, or a playbook that could not be read, may run with anything.
    const isOpen = plays.length < users.length || plays.some(({ service }) => service);
    return { playbooks, isOpen, isPlaybook: kind === 'playbook' };
  });
  return (definition, reader) => {
    if (!isOfPlays(definition) || definition.span.source.path === reader.path) return true;
    const ofSetter = useOf(definition.span.source);
    const ofReader = useOf(reader);
    if (ofSetter.isOpen || ofReader.isOpen) return true;
    // A role that no play uses may use other roles.
    if (ofReader.playbooks.size === 0) return !ofSetter.isPlaybook;
    return [...ofSetter.playbooks].some((playbook) => ofReader.playbooks.has(playbook));
  };
}

/** Splits the definitions into those that reach the task, and those that the nearest one replaces. */
export function chooseDefinitions(
  project: ProjectPlace,
  definitions: readonly Definition[],
  reader: Reader,
  name: string,
): readonly [nearest: readonly Definition[], others: readonly Definition[]] {
  const { source, owners } = reader;
  const ofReader = placeOf(project, source);
  const isSetByRole = definitions.some(
    ({ span }) => placeOf(project, span.source).role === ofReader.role,
  );
  const relevant = definitions.filter(({ kind, span }) => {
    const { role = ofReader.role, isTest } = placeOf(project, span.source);
    const isNear = ofReader.role === undefined || !isSetByRole || role === ofReader.role;
    return (
      (ofReader.isTest || !isTest) && (isNear || kind === 'set_fact' || /^role_[pe]/.test(kind))
    );
  });
  const isHere = ({ span }: Definition): boolean => span.source.path === source.path;
  const earlier = relevant.findLast((definition) => isSetEarlier(definition, reader));
  if (earlier !== undefined)
    return [[earlier], relevant.filter((definition) => definition !== earlier)];
  const written = owners.map((owner) => nodeAt(owner, 'vars', name));
  const innermost = relevant.findLast(({ value }) => value && written.includes(value));
  // The `vars` of the other tasks and plays in this file do not reach it.
  const reaches = (definition: Definition): boolean =>
    innermost === undefined
      ? !isHere(definition) || !/^(?:task vars|play_vars)$/.test(definition.kind)
      : definition === innermost ||
        /^(?:set_fact|register|include_vars|vars_files)$/.test(definition.kind);
  return [relevant.filter(reaches), []];
}

/** Whether a task before the reader sets it, in the same play or file of tasks. */
function isSetEarlier(
  { kind, span }: Definition,
  { source, owners, seesOwnResult }: Reader,
): boolean {
  const { start = 0, end = 0 } = owners.at(-1) ?? {};
  const [outermost] = owners;
  const first = outermost && nodeAt(outermost, 'hosts') ? outermost.start : 0;
  return (
    span.source.path === source.path &&
    /^(?:set_fact|register)$/.test(kind) &&
    first <= span.start &&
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

function placeOf(
  project: ProjectPlace,
  { path }: Source,
): { role: string | undefined; isTest: boolean } {
  const { home, isTest } = classifyPath(project, path);
  return { role: findVarsParent(project, path) === undefined ? home : undefined, isTest };
}
