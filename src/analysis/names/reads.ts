/**
 * Finds where a project reads a variable, and with which guard. A guard is what the author has written for the case
 * that the variable is unset, such as `default` or `is defined`. All answers come from the syntax tree; the index of words
 * only picks the files to parse. `README.md` has worked examples.
 *
 * - `findReads` gives the reads of a name in the project, with the guards of the tasks and roles around each file.
 * - `listReadsOfFile` gives the reads of all names in a file, with the guards that the file itself has.
 *
 * Jinja's own words, the names that a template binds, copied files and text that cannot be parsed have no reads.
 * Whether a play reaches a read is not decided here.
 */
import { codeOfFile } from '../jinja/parse-code.js';
import { listInventoryExpressions } from '../playbooks/jinja-codes.js';
import { mayHaveName } from '../playbooks/word-search.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { Source } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { classifyPath, isTemplateFile } from '../../ansible/files/path-kind.js';
import type { Project } from '../playbooks/model.js';
import { hasNameOutsideTopKeys } from '../playbooks/reads.js';
import { indexNames, passesNone } from '../search/name-index.js';
import { expectsUnset, optionalBy, type Guard, type NameRead } from '../jinja/read-model.js';
import { findRenderings, type Rendering } from './read-renderings.js';
import { isTestedAround } from './read-surroundings.js';
import { listReadsOfText } from '../jinja/read-text.js';
import { listReadsOfCondition, listReadsOfValue, readTaskFile } from '../playbooks/task-reads.js';
import { isLoadedAsYaml } from './scope.js';
import { isPlainText } from '../playbooks/project-files.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { parseInventoryMap } from '../playbooks/read-yaml.js';

export { expectsUnset };
export type { Guard, KeyRead, NameRead } from '../jinja/read-model.js';

/**
 * Lists the reads of a name, in the order of the files. `inventory` has the files of the inventory, which count also
 * outside the project.
 */
export function findReads(
  project: Project,
  name: string,
  inventory: readonly Source[] = [],
): readonly NameRead[] {
  const { files } = project;
  const hasName = (path: string): boolean => {
    const source = files.readIf(path);
    return source !== undefined && hasNameOutsideTopKeys(source, name);
  };
  const ofInventory = new Set(inventory.map(({ path }) => files.realPath(path)));
  // `passesNone` adds no files to those that have the name.
  const inFiles = indexNames(project)
    .list(name, passesNone)
    .filter((path) => !ofInventory.has(files.realPath(path)) && hasName(path))
    .map((path) => listReadsOfFile(project, path));
  const inInventory = inventory
    .filter((source) => mayHaveName(source, name))
    .map((source) => readInventory(project, source));
  const reads = [...inInventory, ...inFiles].flatMap((all) => groupByName(all).get(name) ?? []);
  // An *outer guard* is a test in another file, such as `when: port is defined` on the task that renders a template.
  // That test is an `optional` read of the name itself, so the search for one is skipped if there is no such read.
  // The exception is `'web' in group_names`, which guards `groups.web` without reading `groups`.
  const mayBeTested =
    name === 'groups' ||
    reads.some((read) => [read, ...read.keys].some(({ guard }) => guard.kind === 'optional'));
  return mayBeTested ? reads.map((read) => withOuterGuards(project, read)) : reads;
}

/** Lists the reads of all names in a file. A place that aliases or several tasks lead to is listed once. */
export function listReadsOfFile(project: Project, path: string): readonly NameRead[] {
  return readsOfFiles(project)(path);
}

const readsOfFiles = oncePerObject((project: Project) =>
  oncePerKey((path) => {
    const source = project.files.readIf(path, isPlainText);
    return source === undefined ? [] : distinct(readFile(project, source));
  }),
);

const groupByName = oncePerObject((reads: readonly NameRead[]) =>
  groupedBy(reads, ({ name }) => name),
);

/**
 * Keeps the first read of a name at each place, and sorts the reads by place. The first is the one that counts, since
 * the `that` of an assertion is visited before its task.
 */
function distinct(reads: readonly NameRead[]): readonly NameRead[] {
  return firstOfEach(reads, ({ span, name }) => `${span.start} ${name}`).toSorted(
    (a, b) => a.span.start - b.span.start,
  );
}

/**
 * Reads a file as Ansible uses it: as YAML, as a template, or not at all if it is only copied or is a plugin. Where no
 * play shows the use, the path decides.
 */
function readFile(project: Project, source: Source): readonly NameRead[] {
  const { path } = source;
  const { kind } = classifyPath(project, path);
  const mayBeYaml = !isTemplateFile(project, path);
  if (mayBeYaml && isLoadedAsYaml(project, path)) return readYaml(project, source);
  if (kind === 'plugins' && path.endsWith('.py')) return [];
  // The ways in which the file is rendered: none if it is only copied, and undefined if no task is known to name it.
  const renderings = findRenderings(project, path);
  if (renderings !== undefined) return readRendered(source, renderings);
  if (path.endsWith('.j2') || kind === 'templates') return readWithUsualDelimiters(source);
  return mayBeYaml && kind !== 'files' ? readYaml(project, source) : [];
}

function readYaml(project: Project, source: Source): readonly NameRead[] {
  // These kinds are a typed inventory, and the configuration of an inventory plugin.
  if (['typed', 'dynamic'].includes(findKind(source))) return readInventory(project, source);
  const { root } = project.files.parseIf(source.path);
  if (root === undefined) return [];
  const hasTasks = root.kind === 'list' || classifyPath(project, source.path).kind === 'meta';
  return hasTasks ? readTaskFile(root).reads : listReadsOfValue(root);
}

const readWithUsualDelimiters = oncePerObject((source: Source) =>
  listReadsOfText(codeOfFile(source)),
);

/**
 * The reads of a template under each set of delimiters, without the names that the including templates or lookups bind.
 */
function readRendered(source: Source, renderings: readonly Rendering[]): readonly NameRead[] {
  const byDelimiters = groupedBy(renderings, ({ options }) => [...options].join('\n'));
  return [...byDelimiters.values()].flatMap((alike) => {
    const [{ options }] = alike;
    const reads =
      options.size === 0
        ? readWithUsualDelimiters(source)
        : listReadsOfText(codeOfFile(source, options));
    const isBound = (name: string): boolean =>
      alike.some(({ bound }) => bound.some((names) => names.has(name)));
    // `hostvars.db1.port` reads the variable even if an including template has its own `port`.
    return reads.filter(({ name, through }) => through === 'hostvars' || !isBound(name));
  });
}

/** The reads in an inventory, or in the configuration of an inventory plugin. */
function readInventory({ files }: Project, source: Source): readonly NameRead[] {
  const root = parseInventoryMap(files.all, source);
  return root ? readYamlInventory(root) : readLines(source);
}

const readYamlInventory = oncePerObject((root: Node) =>
  distinct([
    ...listReadsOfValue(root),
    ...listInventoryExpressions(root).flatMap(listReadsOfCondition),
  ]),
);

/**
 * The reads in an INI inventory, from the lines that have `{{` or `{%` and are no comments. Each line is parsed alone,
 * so that one with foreign braces does not hide the others.
 */
const readLines = oncePerObject((source: Source) =>
  [...source.text.matchAll(/^(?![ \t]*[#;]).*\{[{%].*/gm)].flatMap(({ 0: value, index: start }) =>
    listReadsOfText({ value, span: { source, start, end: start + value.length }, form: 'value' }),
  ),
);

/** Marks the name and keys of a read as optional where a `when` outside its file has tested them. */
function withOuterGuards(project: Project, read: NameRead): NameRead {
  const file = read.span.source.path;
  const guardOf = (guard: Guard, tested: string): Guard =>
    guard.kind !== 'optional' && isTestedAround(project, file, tested)
      ? optionalBy('condition')
      : guard;
  // The path grows with each key: `db`, `db.main`, `db.main.host`.
  let path = read.name;
  return {
    ...read,
    guard: guardOf(read.guard, path),
    keys: read.keys.map((key) => ({ ...key, guard: guardOf(key.guard, (path += `.${key.key}`)) })),
  };
}
