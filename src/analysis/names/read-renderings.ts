/**
 * Finds out whether Ansible renders a file as a template, and with which delimiters. Only then are the braces in the
 * file reads of variables.
 *
 *     template: {src: app.conf, variable_start_string: '[['}    # rendered, with other delimiters
 *     copy: {src: alerts.yml}                                   # not rendered
 *
 * Lookups, and the `include`, `import` and `extends` of other templates, lead to files too.
 */
import { stringOf } from '../../formats/jinja/expressions.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import {
  isTemplateOption,
  walkExpressions,
  type TemplateOptions,
} from '../../formats/jinja/template-files.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { parseCode, codeOfFile, type JinjaCode } from '../jinja/parse-code.js';
import { entriesIn, mapsOf, stringAt, textOf } from '../playbooks/fields.js';
import { listSpellings, locate, type SearchStart } from '../playbooks/locate-files.js';
import type { Project, TaskScope } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { keyOfFiles, listTasks, type PlacedTask, indexScopes } from '../playbooks/scope-files.js';
import { containsTemplate } from '../templates/convert-value.js';
import { findLookup } from '../jinja/read-access.js';
import { listBoundNames } from '../jinja/read-statements.js';
import { listUses } from '../plays/role-scope.js';

/** One way in which a file is rendered. */
export interface Rendering {
  /** The task that leads to the file, perhaps through other templates. */
  readonly task: MapNode;
  readonly options: TemplateOptions;
  /**
   * The variables that the file gets from the templates that lead to it, as by `{% set %}` or `{% for %}`, and from the
   * `template_vars` of a lookup. There is one set for each template or lookup.
   */
  readonly bound: readonly ReadonlySet<string>[];
}

/** One place where a task, a lookup or a template names a file. */
interface Naming {
  /** How the file is rendered. Undefined if it is copied. */
  readonly rendering: Rendering | undefined;
  /** True if the name has a template, so that it may mean another file. */
  readonly isGuess: boolean;
}

/** Maps the real path of each file or folder to the places that name it. */
type NamingIndex = Map<string, Naming[]>;

/**
 * Lists the ways in which a file is rendered. Empty for a file that is only copied, and undefined if no task is known
 * to name it.
 */
export function findRenderings(project: Project, path: string): readonly Rendering[] | undefined {
  const { system } = project.files;
  const { kind, role } = classifyPath(project, path);
  const realPath = system.realPath(path);
  // The tasks of its own role nearly always name a file, so the rest of the project is seldom parsed.
  // `undefined` stands for the whole project.
  const searchedRoles = role === undefined ? [undefined] : [system.realPath(role), undefined];
  for (const searchedRole of searchedRoles) {
    const index = memo(indexesOf(project), searchedRole, () => indexNamings(project, searchedRole));
    // A `copy` of `{{ folder }}/{{ name }}` fits most of a project, so such a guess counts only for a file in `files`.
    const listNamingsOf = (namedPath: string): readonly Naming[] =>
      (index.get(namedPath) ?? []).filter(
        ({ rendering, isGuess }) => rendering !== undefined || !isGuess || kind === 'files',
      );
    // A name without a template wins. Otherwise guesses count too, and so do the names of the folders around the file.
    const certain = listNamingsOf(realPath).filter(({ isGuess }) => !isGuess);
    const namings = certain.length > 0 ? certain : pathAndParents(realPath).flatMap(listNamingsOf);
    if (namings.length > 0) return namings.flatMap(({ rendering }) => rendering ?? []);
  }
  return undefined;
}

/** For each project, the indexes of single roles by their paths, and that of the whole project under `undefined`. */
const indexesOf = oncePerObject((_project: Project) => new Map<string | undefined, NamingIndex>());

/** A quick test for a text that may have a `template` or `copy` task, or a lookup of a file. */
const mayNameFile = (text: string): boolean => /template|copy|["'.]file["']/.test(text);

/** Maps the real path of each file to the places that name it, in the tasks of one role or of the whole project. */
function indexNamings(project: Project, role: string | undefined): NamingIndex {
  const index: NamingIndex = new Map();
  // A scope is one use of a role, or the tasks of a play outside roles.
  const byRole = indexScopes(project);
  const scopes = role === undefined ? [...byRole.values()].flat() : (byRole.get(role) ?? []);
  for (const withSameFiles of groupedBy(scopes, keyOfFiles).values()) {
    // Scopes with the same files are read once, but each may inherit other `module_defaults`.
    const inheritedDefaults = new Set(withSameFiles.map(findInheritedDefaults));
    for (const task of listTasks(project, withSameFiles[0], mayNameFile)) {
      for (const defaults of inheritedDefaults) addTask(index, task, defaults);
      addLookups(index, task);
    }
  }
  return index;
}

/**
 * The arguments for `template` that a scope inherits from the `module_defaults` of its play and of the roles around it.
 */
function findInheritedDefaults(scope: TaskScope): Node | undefined {
  return findTemplateDefaults([
    scope.play.node,
    ...listUses(scope).flatMap(({ node, args }) => [node, ...mapsOf(nodeAt(args, 'apply'))]),
  ]);
}

/** The arguments that `module_defaults` gives `template`. The last of the owners that has some wins. */
function findTemplateDefaults(owners: readonly Node[]): Node | undefined {
  return owners
    .flatMap((owner) => entriesIn(nodeAt(owner, 'module_defaults')))
    .findLast(({ key }) => shortPluginName(key) === 'template')?.value;
}

/** Adds the files that a `template` or `copy` task names in its `src`. */
function addTask(index: NamingIndex, task: PlacedTask, inherited: Node | undefined): void {
  const src = stringAt(task.args, 'src');
  if (src === undefined || (task.action !== 'template' && task.action !== 'copy')) return;
  const defaults = findTemplateDefaults([...task.blocks, task.node]) ?? inherited;
  const options = readDelimiters([...entriesIn(defaults), ...task.args.entries]);
  const rendering = task.action === 'copy' ? undefined : { task: task.node, options, bound: [] };
  // For `{{ item }}`, the names are the strings in the loop. A star in a glob becomes a template, which fits any text.
  for (const name of listSpellings(src, task))
    addName(index, task.place, name.replaceAll('*', '{{ _ }}'), rendering);
}

/** The delimiters among the arguments of `template`. One that only a run knows is undefined. */
export function readDelimiters(args: readonly Entry[]): TemplateOptions {
  return new Map(
    args
      .filter(({ key }) => isTemplateOption(key) && key.endsWith('_string'))
      .map(({ key, value }) => [key, containsTemplate(value) ? undefined : textOf(value)]),
  );
}

/** Adds the files that the lookups in a task name. */
function addLookups(index: NamingIndex, { node, place }: PlacedTask): void {
  // Only strings that may have `lookup('template', …)` or `lookup('file', …)` are parsed.
  const codes = collectFromNodes([node], (span): JinjaCode | undefined =>
    span.kind === 'string' && /(?:template|file)["']/.test(span.value)
      ? { value: span.value, span, form: 'value' }
      : undefined,
  );
  for (const code of codes) addNamedFiles(index, place, code, { task: node, bound: [] });
}

/**
 * Adds the files that a text includes, imports, extends or looks up. `place` is where the search for them starts, and
 * `outer` says how the text itself was reached.
 */
function addNamedFiles(
  index: NamingIndex,
  place: SearchStart,
  code: JinjaCode,
  outer: Omit<Rendering, 'options'>,
): void {
  const { statements, named: namedTemplates } = parseCode(code);
  // The names that this text binds or passes in `template_vars`. The templates that it names see them too.
  const given = new Set(listBoundNames(statements));
  walkExpressions(statements, (node) => {
    if (node.type !== 'call') return;
    const copied = findLookup(node) === 'file' ? stringOf(node.args.positional[1]) : undefined;
    if (copied !== undefined) addName(index, place, copied, undefined);
    // `template_vars` is written as `{'port': 80}` or as `dict(port=80)`.
    const vars = node.args.named.find(({ name }) => name === 'template_vars')?.value;
    if (vars?.type === 'dict') for (const { key } of vars.pairs) given.add(stringOf(key) ?? '');
    if (vars?.type === 'call') for (const { name } of vars.args.named) given.add(name);
  });
  const rendering = { task: outer.task, bound: [...outer.bound, given] };
  for (const { name, options } of namedTemplates)
    addName(index, { ...place, file: code.span.source.path }, name, { ...rendering, options });
}

/** Adds the files that `name` may stand for, and follows each template into the files that it names itself. */
function addName(
  index: NamingIndex,
  place: SearchStart,
  name: string,
  rendering: Rendering | undefined,
): void {
  const { files } = place.project;
  for (const path of locate(place, rendering ? 'templates' : 'files', name).paths) {
    if (rendering && !files.isFile(path)) continue;
    const namings = memo(index, files.realPath(path), () => []);
    // A template is followed once for each task, which also ends cycles.
    const isFollowed = namings.some((naming) => naming.rendering?.task === rendering?.task);
    namings.push({ rendering, isGuess: isTemplated(name) });
    if (rendering === undefined || isFollowed) continue;
    const source = files.readIf(path, mayNameTemplate);
    if (source) addNamedFiles(index, place, codeOfFile(source, rendering.options), rendering);
  }
}

/** A quick test for `lookup('template', …)`, `lookup('file', …)` and tags such as `{% include … %}`. */
function mayNameTemplate(text: string): boolean {
  return (
    /(?:template|file)["']\s*,|\b(?:include|import|extends|from)\s*["'[(]|%[-+]?\s*(?:include|import|extends|from)\b/.test(
      text,
    ) && !isVaultText(text)
  );
}
