/**
 * Lists what each *step* of a run (a task, or the start of a play, role or file) may read, from its text alone. `diff`
 * evaluates a step only if something that it reads has changed. Each such thing is a string, called a *word*:
 *
 *     - template: {src: motd.j2, dest: "{{ root }}/motd"}
 *
 * This task has the words `root` and `file /…/motd.j2`, and one for each variable in that file. Where the text does not
 * show what is read, broad words stand in: `anyVariable`, `nearFile` for any file on the search path, `unreadCode` for
 * both, and `unknownTemplate`, which adds other hosts and groups. `words.ts` has the full list.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt, entriesOf } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { stringsIn, textOf } from '../playbooks/fields.js';
import type { Project } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { filterEntries, templateAt } from '../playbooks/nodes.js';
import type { Task } from '../playbooks/tasks.js';
import { takesCommand } from '../playbooks/written-call.js';
import { findMapLoop, readMapLoop } from '../plays/map-loops.js';
import { listPossibleSources } from '../plays/possible-sources.js';
import type { Step, TaskStep } from '../plays/trace.js';
import { listArriving } from '../plays/writes.js';
import { containsTemplate } from '../templates/convert-value.js';
import { placeConfigs } from '../host-files/service-files.js';
import { listNamedFiles } from '../traces/steps.js';
import { steers } from './calls.js';
import type { Catalog } from './catalog.js';
import { callOf } from './keywords.js';
import { namesNoFile, isOwnAction, sourceKey, mayRender, locateFile } from './named-files.js';
import { findSpec, listOptions } from './role-arguments.js';
import { entryOf, type Stop } from './stops.js';
import { checkTasks } from './unknown.js';
import {
  wordsIn,
  playHosts,
  wordsOfLookup,
  unreadCode,
  unknownTemplate,
  folderWord,
  wordOfPath,
  anyVariable,
  type Words,
} from './words.js';
import { basename } from 'node:path';
import { nearFile, wordOfComputed } from './computed-files.js';
import { trimmed } from '../../base/data/arrays.js';
import { keyOfRoles } from '../plays/role-scope.js';
import { anyOf } from '../plays/spellings.js';

/**
 * The word for which hosts run which plays. Every step reads it, and tasks that change the groups or end a play write
 * it.
 */
export const courseOfRun = 'the run';

/**
 * The word for the parameters of a role. The check of its `argument_specs` reads it, since that refuses any parameter
 * which is no option.
 */
export const roleParameters = 'role parameters';

/** The keys of a play or block that hold its tasks, such as `pre_tasks` or `rescue`. */
const keyOfTasks = /^(?:block|rescue|always|(?:pre_|post_)?tasks|handlers|roles)$/;

/**
 * The YAML of a step and of the plays, roles and blocks around it (`scope.keywords`), without the tasks inside these.
 * The start of a file has no YAML of its own: its `node` is the task or entry that names the file.
 */
function listYamlAround(
  { kind, node, scope }: Step,
  except: readonly Node[] = [],
): readonly Node[] {
  return [...new Set(kind === 'file' ? scope.keywords : [...scope.keywords, node])]
    .filter((written) => !except.includes(written))
    .map(withoutTasks);
}

/** The part of `listYamlAround` that a step does not inherit from its parent. */
export function listOwnWritten(step: Step): readonly Node[] {
  return listYamlAround(step, step.parent?.scope.keywords);
}

/**
 * Drops the tasks of a play or block. It also drops the `vars`, `hosts` and `name` of a play, which are compared on
 * their own.
 */
const withoutTasks = oncePerObject((node: Node): Node => {
  // The entry of a role has no tasks, and any of its keys may be a parameter.
  if (nodeAt(node, 'role') !== undefined) return node;
  const isPlay = nodeAt(node, 'hosts') !== undefined;
  return filterEntries(
    node,
    ({ key }) => !keyOfTasks.test(key) && !(isPlay && /^(?:vars|hosts|name)$/.test(key)),
  );
});

/** Matches a string in a condition, whose templates may have quotes of their own, as in `'{{ a['b'] }}'`. */
const quotedString = /(['"])(?:\{\{[^{}]*\}\}|\{(?!\{)|\\.|(?!\1)[^\\{])*\1/gs;

/**
 * Whether the templates in a condition may give code, which Ansible then evaluates. That is not so if all are in
 * quotes, as in `'done' in '{{ result.stdout }}'`.
 */
function computesCode(condition: Node): boolean {
  return stringsIn([condition]).some((text) => isTemplated(text.replaceAll(quotedString, '')));
}

/** The keys whose values are never paths. `role: dns` does not read the folder `scripts/dns`, for example. */
const labelKey = /^(?:role|tags|delegate_to|(?:become|remote)_user|[\w.]*(?:include|import)_role)$/;

function withoutFolders(words: Words): Words {
  return words.filter((word) => !word.startsWith(folderWord('')));
}

/** Gives the function that lists the words of a task, or of the keywords of a play, role or block. */
const keywordReader = oncePerObject((project: Project) =>
  oncePerObject((node: Node): Words => {
    if (node.kind !== 'map') return withoutFolders(wordsIn(project).ofValue(node));
    return node.entries.flatMap((entry) => wordsOfEntry(project, entry));
  }),
);

/** The words of one keyword, or of a module with its arguments. `ofValue` finds the templates and paths in a value. */
function wordsOfEntry(project: Project, { key, value }: Entry): Words {
  // A fixed `name` is only a label.
  if (key === 'name' && !containsTemplate(value)) return [];
  // Keys such as `failed_when` and `ansible.builtin.assert` hold expressions without braces. So does a map under
  // `register`, and so may the keywords under the `apply` of an include.
  const isCode =
    /(?:when|until|assert|debug)$/.test(key) ||
    (key === 'register' && value.kind === 'map') ||
    nodeAt(value, 'apply') !== undefined;
  const words = wordsIn(project).ofValue(value, isCode);
  if (labelKey.test(key)) return withoutFolders(words);
  // `diff` compares the variables in these files one by one. So the words for paths are dropped, both those for fixed
  // ones (`file …`, `folder …`) and those for computed ones (`near …`, `far …`).
  if (key === 'vars_files') return words.filter((word) => !/^(?:file|folder|near|far) /.test(word));
  // The result of a template in a condition is evaluated once more, as in `changed_when: "{{ check }}"`.
  const condition = /(?:when|until)$/.test(key) ? value : nodeAt(value, 'that');
  if (condition && containsTemplate(condition) && computesCode(condition))
    return [...words, anyVariable];
  // With a key such as `run_once` or `ansible.builtin.pause`, only the first host of the play runs the task.
  if (/(?:^|\.)(?:run_once|pause|add_host)$/.test(key)) return [...words, playHosts];
  // `with_fileglob` reads what the lookup `fileglob` does. `false` says that its terms may name any file.
  return key.startsWith('with_')
    ? [...words, ...wordsOfLookup(key.slice('with_'.length), false)]
    : words;
}

/** Whether a step runs only if its role has not run before. */
export function isRepeated({ scope }: Step): boolean {
  return scope.conditions.some(({ reason }) => reason === 'repeated role');
}

/** The word for whether the role of a step has run. */
export function wordOfRole({ use }: Step): string {
  return `role ${use?.role.name ?? ''}`;
}

/**
 * The words of a step, in several lists. They lack what the includes around it read. A list that many steps have is the
 * same object in all.
 */
export const listReads = oncePerObject((step: Step): readonly Words[] => {
  const { kind, task, run, node, path = '' } = step;
  const lists = listWordsOfYaml(step);
  if (isRepeated(step)) lists.push([wordOfRole(step)]);
  if (kind === 'play')
    lists.push(
      [courseOfRun],
      withoutFolders(wordsIn(run.project).ofValue(nodeAt(node, 'hosts') ?? node)),
    );
  // A file of tasks that is broken counts as code that we cannot read.
  if (kind === 'file' && checkTasks(step).length > 0) lists.push([...unreadCode, wordOfPath(path)]);
  // Includes, `set_fact` and `include_vars` only steer the run, and have no source to render or copy.
  if (task && !steers(step)) lists.push(listSourceWords(step, task));
  // `trimmed` copies the array without its spare capacity, since the result is kept for every step.
  return trimmed(lists);
});

/**
 * The words of a *stop*, a place at which `diff` compares two revisions, beyond those of its step. Three stops have
 * some: a role or file that could not be read (`missed`), the start of a role with `argument_specs`, and the
 * `components` of the services of a typed inventory, which render their configs.
 */
export function listOwnReads(catalog: Catalog, { kind, step, missed }: Stop): Words {
  const { project } = catalog.interpreter;
  if (missed) {
    // For a missing role, this is its entry in `roles` or `dependencies`.
    const entry = entryOf(missed.gap, step);
    return [
      ...unreadCode,
      wordOfPath(step.path ?? ''),
      ...(entry ? keywordReader(project)(entry) : []),
    ];
  }
  if (kind !== 'components')
    return findSpec(step) ? [roleParameters, ...listOptions(step).map(({ key }) => key)] : [];
  const { ofTemplate, ofValue } = wordsIn(project);
  const services = [...(catalog.plays.inventory.loaded?.inventory.services.values() ?? [])];
  return services
    .flatMap(({ name, components }) => placeConfigs(name, components))
    .flatMap(({ source, config }) =>
      source === undefined
        ? ofValue(templateAt(config, config.template?.inline?.value ?? ''))
        : ofTemplate(source),
    );
}

/**
 * The files that a task renders or copies, with what these read:
 *
 *     - copy: {src: motd}                 the word of that file
 *     - template: {src: motd.j2}          the word of that file, and those of the variables in it
 *     - copy: {src: "{{ os }}.conf"}      a word for all files on the search path that end in `.conf`
 *     - template: {src: "{{ os }}.j2"}    the words of each template that a host may get
 */
function listSourceWords(step: Step, task: Task): Words {
  const { project, keep } = step.run.interpreter;
  // `entries` are the named arguments, and `freeForm` is the rest, such as the text in `script: setup.sh --force`.
  const { module, entries, freeForm } = callOf(task);
  if (namesNoFile(module)) return [];
  // An action plugin of the project, or a module with a computed name, may read anything.
  if (isOwnAction(step, module) || isTemplated(module)) return unknownTemplate;
  // First collect the texts that name a source.
  const args = nodeAt(task.node, 'args');
  const allArguments = [...entries, ...entriesOf(args)];
  // `sourceKey` matches `src`, `template`, `key_file` and the like.
  const sources = allArguments
    .filter(({ key }) => sourceKey.test(key) || module === 'script')
    .map(({ value }) => value);
  // A free form that is no command, and a template in `args`, may hold a `src` too.
  if (freeForm && (module === 'script' || !takesCommand(module))) sources.push(freeForm);
  if (args?.kind === 'string') sources.push(args);
  const names = stringsIn(sources);
  if (names.length === 0) return module === 'template' ? unknownTemplate : [];
  // With `variable_start_string` or the like, any text of the template may be code.
  const hasOtherDelimiters = allArguments.some(({ key }) => key.endsWith('_start_string'));
  // `mayRender` says that the module may take its source as a template. A folder stands for any file in it.
  const wordsOfSource = (path: string): Words => {
    if (!project.files.isFile(path))
      return [folderWord(basename(path)), ...(mayRender(module) ? unknownTemplate : [nearFile])];
    return mayRender(module)
      ? wordsIn(project).ofTemplate(path, hasOtherDelimiters)
      : [wordOfPath(project.files.realPath(path))];
  };
  // A computed name stands for the files that fit it. If the file is rendered, its content counts too, and so the name
  // must be resolved.
  if (names.some(isTemplated)) {
    if (!mayRender(module)) return names.map((name) => wordOfComputed('near', name));
    const paths =
      module === 'template' && freeForm === undefined ? resolveSources(step) : undefined;
    return paths?.flatMap(wordsOfSource) ?? unknownTemplate;
  }
  // The result is cached for each folder of playbooks and chain of roles, since the same task finds other files in
  // each.
  return keep(task, `words ${step.play.folder.path} ${keyOfRoles(step)}`, () =>
    // Each part between spaces may name a file, as in `script: setup.sh --force`.
    [...new Set(names.flatMap((name) => [name, ...name.split(/\s+/)]))]
      .flatMap((name) => (name === '' ? [] : locateFile(step, name)))
      .filter((path) => project.files.admits(path))
      .flatMap(wordsOfSource),
  );
}

/** The templates that a computed `src` names on any host. Undefined if it may name others. */
function resolveSources(step: Step): readonly string[] | undefined {
  return joinForHosts(step, (host) => {
    // This lists the files for every value that `src` may have. The cast is safe, since only tasks have sources.
    const possible = listPossibleSources(step as TaskStep, host);
    if (possible?.length) return possible;
    // Otherwise `src` is evaluated. `isOpen` says that a part of it stays unknown.
    const { paths, isOpen } = listNamedFiles(step, host);
    return isOpen ? undefined : paths;
  });
}

/** The union of what `list` gives for the hosts that get to a step. Undefined if it gives undefined for any. */
function joinForHosts(step: Step, list: (host: string) => Words | undefined): Words | undefined {
  const { share, classify } = step.run.interpreter.sharing;
  // Hosts that are alike share one list, so `classify` has each distinct list once, as a key.
  return anyOf([...classify(share(list), () => listArriving(step)).keys()]);
}

/**
 * For a `set_fact` that loops over a map, as `"{{ item.key }}": "{{ item.value }}"` with `with_dict` does: the keys
 * that the map may have, and the variables that are made from them. Undefined for other steps, and if the keys are not
 * known.
 */
export const listLoopWords = oncePerObject((step: Step): Words | undefined => {
  if (step.task === undefined || readMapLoop(step.task) === undefined) return undefined;
  return joinForHosts(step, (host) => {
    const loop = findMapLoop(step, host);
    return loop && [...loop.keys].flat();
  });
});

/** `not lookup('varnames', '^' + item.key + '$')`, without white space. It reads only the variable that a key names. */
const guardOfKey =
  /^notlookup\(["'](?:ansible\.builtin\.)?varnames["'],["']\^["'][+~]item\.key[+~]["']\$["']\)$/;

/**
 * What the text of a step and of the keywords around it reads. If a `set_fact` loops over a map, the words of the loop
 * take the place of its `guardOfKey`, which would otherwise count as reading any variable.
 */
function listWordsOfYaml(step: Step): Words[] {
  const read = keywordReader(step.run.project);
  const ofLoop = listLoopWords(step);
  if (ofLoop === undefined) return listYamlAround(step).map(read);
  const isNoGuard = ({ key, value }: Entry): boolean =>
    key !== 'when' || !guardOfKey.test(textOf(value)?.replaceAll(/\s/g, '') ?? '');
  const withoutGuard = (node: Node): Node => filterEntries(node, isNoGuard);
  return [ofLoop, ...listYamlAround(step).map(withoutGuard).map(read)];
}
