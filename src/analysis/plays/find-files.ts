/**
 * Finds the files that a task such as `include_tasks`, `include_vars` or `template` names for one host, directly or
 * through `first_found`:
 *
 *     - include_tasks: "setup-{{ os }}.yml"
 *
 * If the host has `os: debian`, the result is `setup-debian.yml`, with `isKnown`. If only a run knows `os`, all files
 * that fit `setup-*.yml` are candidates. If the name may lead to a file that is not listed, the result also has a
 * `gap`, a note that says so.
 *
 * `findNamed` is for the name in a task, `findFirst` for a loop over `first_found`, and `findInFolder` for the `dir` of
 * `include_vars`. `findSearch` is for a caller that also needs the terms of a `first_found`.
 *
 * Most functions take a `step`, which is the task at one place of a run, and the `variables` that the host has there.
 */
import { dirname, join } from 'node:path';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { flagOf, itemsOf, stringsOf, textOf } from '../playbooks/fields.js';
import {
  locateResolved,
  noteUnlocated,
  type Found,
  type SearchStart,
} from '../playbooks/locate-files.js';
import { templateAt } from '../playbooks/nodes.js';
import { resolveName, resolveOne, type ResolvedName } from '../playbooks/resolve-name.js';
import type { Task } from '../playbooks/tasks.js';
import { nodeOf } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import type { Step } from './trace.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import { hasYamlName, noteUnfound, type Gap } from '../playbooks/project-files.js';
import { keyOfRoles } from './role-scope.js';
import { byCodeUnit } from '../../base/data/order.js';

/** The files of `lookup('first_found', …)`, with its terms. */
interface LookupResult extends Found {
  readonly terms: readonly Node[];
}

/** The files that an include, `template` or `copy` names. `written` is the name before its templates are evaluated. */
export function findNamed(step: Step, variables: Variables, written: string): Found {
  const search = findByLookupCall(step, variables, written);
  if (search !== undefined) return search;
  return joinFound(
    resolveName(variables, written, step.node).map((name) => {
      const located = locateAt(step, subfolderOf(step), name, step.task);
      return { ...located, gap: noteGap(step, located, name, written) };
    }),
  );
}

/** The playbook folder, roles and file from which Ansible searches what the task names. */
export function placeOf({ run, play, use, parents, node }: Step): SearchStart {
  const { project } = run;
  return { project, folder: play.folder, role: use?.role, parents, file: node.source.path };
}

/** The folder in which Ansible first looks for what the task of a step names. */
export function subfolderOf({ run, task, node }: Step): string {
  if (task?.action === 'include_vars') return 'vars';
  if (task?.action === 'template') return 'templates';
  if (task?.action === 'copy') return 'files';
  return liesIn(run.project, node.source.path, 'handlers') ? 'handlers' : 'tasks';
}

/**
 * Looks up an evaluated name. With `task`, a name such as `{{ item }}` stands for the strings in its loop and `vars`.
 *
 * `keep` caches the result for the node of the task, which already fixes the task and its file. So the key needs only
 * the name and the other places where the search starts: the folder of the playbook, and the roles.
 */
function locateAt(step: Step, subfolder: string, name: ResolvedName, task?: Task): Found {
  const { run, play, node } = step;
  const key = [
    subfolder,
    name.reach,
    name.text,
    task === undefined,
    play.folder.path,
    keyOfRoles(step),
  ];
  return run.interpreter.keep(node, key.join('\n'), () =>
    locateResolved(placeOf(step), subfolder, name, task),
  );
}

/** Records a gap if a name leads to nothing readable, or may lead to more than the `located` files. */
function noteGap(step: Step, located: Found, name: ResolvedName, written: string): Gap | undefined {
  return noteUnlocated(step.run.project, located, { ...name, written }, step.node);
}

/** Joins the results of several possible names. The files are known only if all names lead to the same. */
function joinFound(results: readonly Found[]): Found {
  const paths = [...new Set(results.flatMap((result) => result.paths))];
  const isKnown = results.every((result) => result.isKnown && result.paths.length === paths.length);
  return { paths, isKnown, gap: results.find(({ gap }) => gap)?.gap };
}

/**
 * The terms and the files of a text such as `{{ lookup('first_found', names) }}`. Undefined for any other text, and if
 * the lookup may find files that cannot be listed.
 */
export function findSearch(
  step: Step,
  variables: Variables,
  written: string,
): LookupResult | undefined {
  const search = findByLookupCall(step, variables, written);
  return search?.gap ? undefined : search;
}

/** The files of a loop over `first_found`; undefined for any other loop. */
export function findFirst(step: Step, variables: Variables, loop: Entry): Found | undefined {
  if (/^with_(?:ansible\.builtin\.)?first_found$/.test(loop.key)) {
    const terms = itemsOf(follow(variables, loop.value));
    return pickFirstFound(step, variables, terms, subfolderOfSearch(step));
  }
  return findByLookupCall(step, variables, textOf(loop.value) ?? '');
}

/** The folder in which `first_found` looks, which depends on the action. */
function subfolderOfSearch(step: Step): string {
  return /^(?:include_vars|template)$/.test(step.task?.action ?? '') ? subfolderOf(step) : 'files';
}

/**
 * The terms and the files of a text that is one call of `first_found`; undefined for any other text. In such a call,
 * older versions of Ansible search `files/` whatever the action is, so that folder counts too.
 */
function findByLookupCall(
  step: Step,
  variables: Variables,
  text: string,
): LookupResult | undefined {
  const terms = readTermsOfLookup(step, variables, text);
  if (terms === undefined) return undefined;
  const results = [...new Set([subfolderOfSearch(step), 'files'])].map((subfolder) =>
    pickFirstFound(step, variables, terms, subfolder),
  );
  const { paths, gap } = joinFound(results);
  return {
    terms,
    paths,
    gap,
    isKnown: paths.length <= 1 && results.every(({ isKnown }) => isKnown),
  };
}

/** Matches `{{ lookup('first_found', params) }}`, and captures the arguments after the name. */
const lookupCall =
  /^\s*\{\{\s*(?:lookup|query|q)\s*\(\s*["'](?:ansible\.builtin\.)?first_found["']\s*,(.*)\)\s*\}\}\s*$/s;

/**
 * The terms of a text that is one call of `first_found`; undefined for any other text. Terms that come from a variable
 * keep their templates.
 */
function readTermsOfLookup(
  { node }: Step,
  variables: Variables,
  text: string,
): readonly Node[] | undefined {
  const call = text.includes('{{') ? textOf(follow(variables, templateAt(node, text))) : undefined;
  // The arguments after the name of the lookup, without options such as `errors='ignore'`.
  const code = lookupCall.exec(call ?? '')?.[1]?.replace(/,\s*(?:errors|skip)\s*=[^,]*/g, '');
  if (code === undefined) return undefined;
  // A single variable holds all terms. Anything else is the list of the terms.
  const written = templateAt(node, /^\s*\w+\s*$/.test(code) ? `{{${code}}}` : `{{ [${code}] }}`);
  const terms = follow(variables, written);
  // `follow` leaves a text if the terms are not written as a list or map in a variable. That text is evaluated.
  const value = terms.kind === 'string' ? nodeOf(variables.evaluate(written)) : terms;
  return value && itemsOf(value).flatMap(itemsOf);
}

/** `follow` goes through at most this many variables, which also ends a cycle. */
const maxFollowed = 8;

/**
 * What `{{ name }}` stands for as it is written, if that is a list, a map or a template. Otherwise the node itself.
 * With `names: ["{{ os }}.yml", default.yml]`, the text `{{ names }}` gives that list, with `{{ os }}` not evaluated.
 */
export function follow(variables: Variables, node: Node, depth = 0): Node {
  const name = /^\{\{\s*(\w+)\s*\}\}$/.exec(node.kind === 'string' ? node.value : '')?.[1];
  // Ansible's own (magic) variables are not written anywhere.
  const isFollowed = name !== undefined && depth < maxFollowed && !variables.readMagic(name);
  const value = isFollowed ? nodeOf(variables.read(name)) : undefined;
  if (value === undefined || isSensitive(value)) return node;
  if (value.kind === 'list' || value.kind === 'map') return value;
  return value.kind === 'string' && value.value.includes('{{')
    ? follow(variables, value, depth + 1)
    : node;
}

/**
 * The names that `first_found` tries, in its order. A term is a name, a list of names, or a map with `files` and
 * `paths`.
 */
function listNames(variables: Variables, terms: readonly Node[]): readonly string[] {
  const listTexts = (node: Node | undefined): readonly string[] =>
    stringsOf(node && follow(variables, node));
  return terms.flatMap((given) => {
    const term = follow(variables, given);
    if (term.kind !== 'map') return listTexts(term);
    const files = listTexts(nodeAt(term, 'files'));
    const folders = listTexts(nodeAt(term, 'paths'));
    return folders.length === 0
      ? files
      : folders.flatMap((folder) => files.map((file) => `${folder.replace(/\/$/, '')}/${file}`));
  });
}

/**
 * Collects the files that `first_found` may pick. It stops at the first fully evaluated name that has a file. Take
 * `["os-{{ os }}.yml", default.yml, other.yml]` where only a run knows `os`. The result is each `os-*.yml` and
 * `default.yml`, and it is known only if no `os-*.yml` exists.
 */
function pickFirstFound(
  step: Step,
  variables: Variables,
  terms: readonly Node[],
  subfolder: string,
): Found {
  const names = listNames(variables, terms);
  const paths = new Set<string>();
  let isKnown = true;
  let gap: Gap | undefined;
  for (const written of names) {
    const name = resolveOne(variables, written, step.node);
    const located = locateAt(step, subfolder, name);
    const files = located.paths.filter(step.run.project.files.isFile);
    for (const path of files) paths.add(path);
    // `reach` is `known` if no template is left in the name, `fitting` if only files with its fixed text can be meant,
    // and `open` if any file can.
    const isPassedOver = files.length === 0 && name.reach !== 'open';
    const isPicked = files.length > 0 && name.reach === 'known';
    // The choice stays known while each name is certainly passed over or picked, and only one file has come up.
    isKnown &&= (isPassedOver || isPicked) && paths.size <= 1;
    // The name may lead to files that were not listed: anywhere, outside the project, or beyond a limit.
    if (name.reach === 'open' || located.isOutside === true || located.isCut === true)
      gap ??= noteGap(step, { ...located, paths: [] }, name, written);
    if (isPicked) break;
  }
  const skips = terms.some((term) => flagOf(nodeAt(follow(variables, term), 'skip')) === true);
  if (!skips && names.length === 0) gap = noteOpenName(step, 'first_found');
  return { paths: [...paths], isKnown, gap };
}

/** The gap of a name that may lead anywhere. */
export function noteOpenName({ run, node }: Step, name: string): Gap {
  return noteUnfound(run.project.files, 'templated', { name, span: node });
}

/** The files of `include_vars` with `dir`, in the order in which Ansible loads them. */
export function findInFolder(step: Step, variables: Variables, written: string): Found {
  const { files } = step.run.project;
  const name = resolveOne(variables, written, step.node);
  const role = step.use?.role.path;
  // In a role, the folder is below `vars`, which the name may already start with.
  const base =
    role === undefined
      ? dirname(step.node.source.path)
      : join(role, name.text.split('/')[0] === 'vars' ? '' : 'vars');
  const text =
    name.reach === 'known' && !name.text.startsWith('/') ? join(base, name.text) : name.text;
  const located = locateAt(step, 'vars', { ...name, text });
  // The files of a folder come before those of its subfolders.
  const sortKey = (path: string): string => `${dirname(path)}\0${path}`;
  const paths = located.paths
    .filter(files.isFolder)
    .flatMap((folder) =>
      files.listFiles(folder).toSorted((a, b) => byCodeUnit(sortKey(a), sortKey(b))),
    );
  const filters = ['depth', 'files_matching', 'ignore_files', 'extensions'];
  const isFiltered = filters.some((key) => nodeAt(step.task?.args, key) !== undefined);
  return {
    paths: paths.filter((path) => isFiltered || hasYamlName(path)),
    isKnown: located.isKnown && !isFiltered,
    gap: noteGap(step, located, name, written),
  };
}
