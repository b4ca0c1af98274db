/**
 * Explains a changed file that nothing is known to use, if the inventory cannot be read. A task may still read the
 * file, under a name that only the inventory knows:
 *
 *     - copy: {src: "{{ site_cert }}", dest: /etc/ssl/site.pem}
 *
 * If the project itself gives `site_cert` no value, the name is *open*, and the review says that it may mean the
 * changed file.
 */
import { basename } from 'node:path';
import { callOf } from '../../analysis/catalog/keywords.js';
import { namesNoFile } from '../../analysis/catalog/named-files.js';
import { findDefinitions } from '../../analysis/search/definitions.js';
import { isUsersName } from '../../analysis/traces/steps.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import { flagOf, stringsIn } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { mayNamePath } from '../../analysis/jinja/name-pattern.js';
import { listFilesOfPlays } from '../../analysis/playbooks/reads.js';
import { listDistinctScopes, listTasks } from '../../analysis/playbooks/scope-files.js';
import { findLoop, listLoopVariables, type Task } from '../../analysis/playbooks/tasks.js';
import { addIfNew } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import { formatLocation } from '../../base/source/position.js';
import { relativePath } from '../../base/source/relative-path.js';
import { textAt, type Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { FileReason } from '../model/reasons.js';

/** The name of a file that starts with a variable. */
interface OpenName {
  /** Such as `{{ site_cert }}`. */
  readonly written: string;
  readonly variable: string;
  readonly span: Span;
}

/** Says which task may read a file. Undefined if none does, or if the file plainly serves something else. */
export function explainOpenName(project: Project, path: string): FileReason | undefined {
  if (
    pathOutsideAnsible.test(relativePath(project.root, path)) ||
    nameOutsideAnsible.test(basename(path))
  )
    return undefined;
  // `other` is any folder without a meaning to Ansible, unlike `tasks/` or `group_vars/`.
  if (!liesIn(project, path, 'other')) return undefined;
  // `mayNamePath` takes each template for any text. Its last argument resolves the links in an absolute name, and does
  // nothing here, since an open name always starts with a template.
  const name = listOpenNames(project).find(({ written }) =>
    mayNamePath(written, path, (folder) => folder),
  );
  return name && { kind: 'open-name', variable: name.variable, at: formatLocation(name.span) };
}

/** What lies outside the project, is hidden, or belongs to its documentation or tests. */
const pathOutsideAnsible = /^(?:\.|(?:docs?|tests?|molecule|terraform)\/)/;

/** The names of documents and of the files of other tools, such as `README`, `Makefile` or `main.tf`. */
const nameOutsideAnsible =
  /^(?:README|LICEN[CS]E|COPYING|CHANGELOG|CODEOWNERS|(?:Make|Vagrant|Jenkins|Pip|Gem)file|requirements|pyproject|renovate)|\.(?:md|rst|adoc|tf|lock)$/;

const listOpenNames = oncePerObject((project: Project): readonly OpenName[] => {
  const tasks = listDistinctScopes(project).flatMap((scope) =>
    listTasks(project, scope, (text) => text.includes('{{')),
  );
  const inLookups = listFilesOfPlays(project).flatMap((path) => {
    const source = project.files.readIf(path, (text) => text.includes('lookup'));
    return source ? listInLookups({ source, start: 0, end: source.text.length }) : [];
  });
  const names = [
    ...[...new Set(tasks)].flatMap(listInTask),
    ...inLookups.filter(({ variable }) => variable !== 'item'),
  ];
  return names.filter(({ variable }) => isLeftToInventory(project, variable));
});

/**
 * Matches a path that starts with a variable. In `{{ playbook_dir }}/{{ site }}/key.pem`, it captures
 * `{{ site }}/key.pem` and `site`.
 */
const leadingVariable = /^(?:\{\{ *(?:playbook|inventory)_dir *\}\}\/)?(\{\{ *(\w+).*)/s;

/**
 * The names that a task reads on the controller: its `src`, the file of a script or include, and its lookups. The item
 * of a loop stands for the variable that the loop reads.
 */
function listInTask(task: Task): readonly OpenName[] {
  const { module, entries, freeForm } = callOf(task);
  const isRemote =
    namesNoFile(module) || entries.some(({ key, value }) => key === 'remote_src' && flagOf(value));
  const sources = [
    ...entries.flatMap(({ key, value }) => (key === 'src' && !isRemote ? value : [])),
    ...(freeForm && /^(?:script|include_tasks|include_vars)$/.test(module) ? [freeForm] : []),
  ];
  const names = stringsIn(sources).flatMap((text) => {
    const [, written, variable] = leadingVariable.exec(text) ?? [];
    return written && variable ? { written, variable, span: task.node } : [];
  });
  return [...names, ...listInLookups(task.node)].flatMap((name) => {
    const loop = findLoop(task)?.value;
    if (loop === undefined || !listLoopVariables(task).includes(name.variable)) return name;
    return listSoleVariables([loop]).map((variable) => ({ ...name, variable }));
  });
}

/** Finds lookups such as `lookup('file', site_cert)`. */
function listInLookups(span: Span): readonly OpenName[] {
  const lookups = textAt(span).matchAll(
    /\blookup\( *["'](?:ansible\.builtin\.)?(?:file|template)["'], *(\w+)[\w.]* *\)/g,
  );
  return Array.from(lookups, ({ 1: variable = '', index }) => ({
    written: `{{ ${variable} }}`,
    variable,
    span: { ...span, start: span.start + index },
  }));
}

/**
 * The variable that each string starts with, if the string is one `{{ … }}`: `certs` for `"{{ certs | default([]) }}"`.
 */
function listSoleVariables(nodes: readonly Node[]): readonly string[] {
  return stringsIn(nodes).flatMap(
    (text) => /^\{\{ *(\w+)\b(?!\()[^{}]*\}\}$/.exec(text)?.[1] ?? [],
  );
}

/**
 * Whether only the inventory can give a variable a real value. That holds if each definition in the project is empty,
 * is computed, or only passes on another variable that is left to the inventory.
 */
function isLeftToInventory(project: Project, name: string, seen = new Set<string>()): boolean {
  // A loop's item and Ansible's own variables do not come from the inventory. `seen` ends a cycle of variables.
  if (name === 'item' || !isUsersName(name) || !addIfNew(seen, name)) return false;
  return findDefinitions(project, name).definitions.every(({ value, isComputed }) => {
    // A definition without a written value counts only if it is computed.
    if (value === undefined || isComputed) return isComputed === true;
    const isEmpty = stringsIn([value]).join('') === '';
    return (
      isEmpty ||
      (value.kind === 'string' &&
        listSoleVariables([value]).some((other) => isLeftToInventory(project, other, seen)))
    );
  });
}
