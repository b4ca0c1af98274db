/**
 * Lists the places that name a group, for `explain --group`: its definitions in the inventory, its `group_vars`, the
 * `hosts` of plays, and code such as `groups['web']`. It searches the whole project, whether or not a play reaches the
 * place.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { positionAt } from '../../base/source/position.js';
import type { Source, Span } from '../../base/source/source.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { indexTagsByGroup, listNamesOfGroup } from '../../inventory/model/tag-groups.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { findKind, looksLikePlaybook } from '../../ansible/files/file-kind.js';
import { isTemplateFile } from '../../ansible/files/path-kind.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { listGroupReads, type Expression } from '../playbooks/computed-groups.js';
import type { Project } from '../playbooks/model.js';
import { fitsPattern } from '../jinja/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import { creatorOf, listCreatedNames, mayCreate } from '../playbooks/run-time.js';
import { listTaskLists } from '../playbooks/tasks.js';
import { indexNames } from '../search/name-index.js';
import { findReads } from '../names/reads.js';
import { findUses } from '../search/uses.js';
import { listInInventory, listVarsFiles } from './in-inventory.js';
import type { GroupUse, GroupUseKind } from './model.js';
import { openTracer, type Tracer } from './trace-name.js';
import { isLoopKey, listStepsTo, openValueFinder } from './variable-values.js';

/**
 * The files and roles that could not be read, and may name any group. As a side effect, the project learns which of its
 * files are encrypted.
 */
export function listGroupGaps(project: Project, { sourceFiles }: OpenInventory): readonly Gap[] {
  return findUses(project, 'groups', sourceFiles).gaps;
}

/** The inventory need not have the group. A line is listed once for each kind. */
export function findGroupUses(
  project: Project,
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  group: string,
): readonly GroupUse[] {
  // In a typed inventory, a group comes from a tag, and may have several names. The tag's own name counts too.
  const groupNames = listNamesOfGroup(group, resolved.inventory);
  const tag = indexTagsByGroup(resolved.inventory).get(group)?.name ?? group;
  const names = [...new Set([...groupNames, tag])];
  const trace = openTracer(names, openValueFinder(project, inventory));
  return distinct(project, [
    ...listInInventory(inventory, resolved, names),
    ...listVarsFiles(project, inventory, groupNames),
    ...listInPlays(project, trace),
    ...listInCode(project, inventory.sourceFiles, names, trace),
  ]);
}

/**
 * Lists the uses of the group in an expression or value that names a group. `trace` follows it back to the places at
 * which the name is written, and gives `open` for a value that only a run knows.
 *
 *     hosts: web                  # one use, by `name`
 *     hosts: "{{ target }}"       # with `target: web`, two uses: this place, and the value of `target`
 */
function listTracedUses(
  trace: Tracer,
  kind: GroupUseKind,
  name: Expression | Node,
  span: Span,
): readonly GroupUse[] {
  return trace(name).flatMap((finding): readonly GroupUse[] => {
    if (finding === 'open') return [{ kind, span, how: 'computed' }];
    const how = finding.isWildcard ? 'wildcard' : 'name';
    if (finding.variable === undefined) return [{ kind, span: finding.span, how }];
    return [
      { kind, span, how: 'variable' },
      { kind: 'variable', span: finding.span, how, name: finding.variable },
    ];
  });
}

/** A quick test of a file's text. `mayCreate` looks for `group_by` and `add_host`. */
const mayHavePlays = (text: string): boolean => mayCreate(text) || looksLikePlaybook(text);

/** The values of `hosts`, and the groups of `group_by` and `add_host`. The playbooks of tests count too. */
function listInPlays(project: Project, trace: Tracer): readonly GroupUse[] {
  const { files } = project;
  const paths = new Set([
    ...project.plays.map(({ node }) => node.source.path),
    ...indexNames(project).paths,
  ]);
  return [...paths].flatMap((path) => {
    const { root } = isTemplateFile(project, path) ? {} : files.parseIf(path, mayHavePlays);
    if (root?.kind !== 'list') return [];
    const lists = listTaskLists(root);
    const creatingTasks = lists
      .flatMap(({ tasks }) => tasks)
      .filter(({ action }) => mayCreate(action));
    return [
      ...lists
        .flatMap(({ play }) => nodeAt(play, 'hosts') ?? [])
        .flatMap((name) => listTracedUses(trace, 'play', name, name)),
      ...creatingTasks.flatMap((task) =>
        listCreatedNames(task, 'group').flatMap((name) =>
          listTracedUses(trace, creatorOf(task), name, name),
        ),
      ),
    ];
  });
}

/** The uses in Jinja, such as `groups['web']` and `'web' in group_names`. */
function listInCode(
  project: Project,
  sources: readonly Source[],
  names: readonly string[],
  trace: Tracer,
): readonly GroupUse[] {
  const traced = listGroupReads(project, sources).flatMap(
    ({ pattern, span, name }): readonly GroupUse[] => {
      // A read without a `name` takes all groups that fit its pattern.
      if (name !== undefined) return listTracedUses(trace, classify(project, span), name, span);
      const fits = names.some((groupName) => fitsPattern(pattern, groupName));
      return fits ? [{ kind: classify(project, span), span, how: 'computed' }] : [];
    },
  );
  // `findReads` adds what the search above misses: templates for which a task sets other delimiters than `{{ }}`, and
  // templates in the terms of a lookup.
  const parsed = findReads(project, 'groups', sources)
    .flatMap(({ keys }) => keys.slice(0, 1))
    .filter(({ key }) => names.includes(key))
    .map(({ span }): GroupUse => ({ kind: classify(project, span), span, how: 'name' }));
  return [...traced, ...parsed];
}

/** What a place with Jinja in it is for. */
function classify(project: Project, span: Span): GroupUseKind {
  const fileKind = findKind(span.source);
  if (fileKind === 'other' && isTemplateFile(project, span.source.path)) return 'template';
  // The keys and indexes that lead from the top of the file to the place, such as `[0, 'hosts']` or `[2, 'when', 1]`.
  const keys = listStepsTo(project, span).map(({ key }) => key);
  // The settings of an inventory plugin, and the key `ansible` of a typed inventory, build groups from expressions.
  if (fileKind === 'dynamic' || (fileKind === 'typed' && keys[0] === 'ansible'))
    return 'constructed';
  // Plays and tasks are in a list, so their first key is a number. The dependencies of a role have keywords like
  // tasks, and anything else is a variable.
  if (typeof keys[0] !== 'number' && keys[0] !== 'dependencies') return 'value';
  if (keys[1] === 'hosts') return 'play';
  for (const key of keys.map((step) => shortPluginName(String(step)))) {
    if (key === 'vars') break;
    if (key === 'delegate_to' || key === 'group_by' || key === 'add_host') return key;
    if (isLoopKey(key)) return 'loop';
    if (/^(?:(?:changed_|failed_|break_)?when|until|that)$/.test(key)) return 'condition';
  }
  return 'value';
}

const byCertainty: readonly GroupUse['how'][] = ['name', 'wildcard', 'variable', 'computed'];

/** Keeps the most certain use of each kind in a line. A file that links give several names counts once. */
function distinct({ files: { system } }: Project, uses: readonly GroupUse[]): readonly GroupUse[] {
  const byLine = groupedBy(uses, ({ kind, name, span: { source, start } }) => {
    // A link in `group_vars` is an exception, since its own name is what names the group.
    const file = kind === 'vars_file' ? source.path : system.realPath(source.path);
    // `name` keeps apart two parents or children in one line. For the kind `variable` it is no group, and is ignored.
    const otherGroup = kind === 'variable' ? '' : name;
    return [kind, otherGroup, positionAt(source, start).line, file].join(' ');
  });
  return [...byLine.values()].flatMap((alike) =>
    alike.toSorted((a, b) => byCertainty.indexOf(a.how) - byCertainty.indexOf(b.how)).slice(0, 1),
  );
}
