/**
 * Finds the *switches* around a change: variables whose default keeps an edited task or line from running, and that an
 * inventory is meant to set. If the inventory is not known, their values must count as unknown. Otherwise no edit of
 * this role would seem to have an effect:
 *
 *     app_enabled: false     in roles/app/defaults/main.yml
 *     when: app_enabled      on its tasks
 *
 * A *guard* is the code of a condition or a loop, in a task or a template.
 */
import { basename } from 'node:path';
import { listRoles, readDefaults } from '../../analysis/playbooks/all-files.js';
import { flagOf, stringsIn } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { listFilesOfPlays } from '../../analysis/playbooks/reads.js';
import { listPart } from '../../analysis/playbooks/roles.js';
import { hasWord } from '../../analysis/playbooks/word-search.js';
import { textAt } from '../../base/source/source.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { collectFromNodes, listParts } from '../../formats/yaml/walk.js';
import { sideKeys, type Both } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { listCode, listIdentifiers, type EditedText } from './edited-text.js';
import { type Owner, listEntriesOfAll } from './owners.js';
import { liesIn } from '../../ansible/files/path-kind.js';

/**
 * Returns the names of the switches. A variable with a default is one in three cases:
 *
 *     tls: false      when: tls               a guard reads it, and its default is off
 *     tier: silver    when: tier == "gold"    an edited file compares it with a text, or an edited condition reads it
 *     database: {}    "{{ database.host }}"   only the edited text reads it, and its default is a mere placeholder
 *
 * A variable whose value changes is never a switch, since the review is to show what that change does. A new variable
 * may be one. `owners` are the groups and hosts that have variables, as in `group_vars`.
 */
export function findSwitches(
  sides: Both<PlaySide>,
  edited: EditedText,
  owners: readonly Owner[],
): readonly string[] {
  const project = sides.new.project();
  const editedGuards = edited.files.flatMap((file) =>
    sideKeys.flatMap((key) => listGuards(sides[key].project(), file[key])),
  );
  const changedInInventory = owners.flatMap(({ changedNames }) => changedNames);
  // `variables.old` are those that the edited files change or remove, and `variables.new` those that they change or add.
  const changedOrAdded = [
    ...new Set([...changedInInventory, ...edited.variables.old, ...edited.variables.new]),
  ];
  const neverSwitches = new Set([...changedInInventory, ...edited.variables.old]);
  // The names in the guards of the edited files, and in the guards on the way to them.
  const namesInGuards = new Set(
    [...editedGuards, ...listGuardsAround(project, edited.roles, changedOrAdded)].flatMap(
      listIdentifiers,
    ),
  );
  const switchesWithAnyDefault = new Set([
    ...editedGuards.flatMap(listComparedNames),
    ...edited.conditionWords,
  ]);
  const candidates = new Set([...namesInGuards, ...edited.readWords]);
  const roleDefaults = (candidates.size === 0 ? [] : listRoles(project).installed).flatMap((role) =>
    readDefaults(project, role),
  );
  // A value for the group `all` counts as a default too, and beats that of a role.
  const defaultByName = new Map(
    [...roleDefaults, ...listEntriesOfAll(owners)].map(({ key, value }) => [key, value]),
  );
  return [...candidates].filter((name) => {
    const value = defaultByName.get(name);
    if (value === undefined || neverSwitches.has(name)) return false;
    if (namesInGuards.has(name)) return isOff(value) || switchesWithAnyDefault.has(name);
    return isPlaceholder(value);
  });
}

/**
 * The guards that may keep an edit from taking effect. These are all guards in the *near* roles, which are edited or
 * read an edited variable. In the other files of the plays, they are the guards of each task or role entry that
 * mentions a near role or an edited variable.
 */
function listGuardsAround(
  project: Project,
  roles: ReadonlySet<string>,
  variables: readonly string[],
): readonly string[] {
  const readsVariable = (text: string): boolean => variables.some((name) => hasWord(text, name));
  const listFiles = (role: Parameters<typeof listPart>[1]): readonly string[] =>
    listPart(project.files, role, 'tasks', 'handlers', 'templates');
  const nearRoles = listRoles(project).installed.filter(
    (role) =>
      roles.has(basename(role.path)) ||
      (variables.length > 0 &&
        listFiles(role).some((path) => project.files.readIf(path, readsVariable))),
  );
  const mentionsEdit = (text: string): boolean =>
    nearRoles.some(({ path }) => hasWord(text, basename(path))) || readsVariable(text);
  return [
    ...nearRoles.flatMap(listFiles).flatMap((path) => listGuards(project, path)),
    ...listFilesOfPlays(project)
      .filter((path) => /\.ya?ml$/.test(path) && project.files.readIf(path, mentionsEdit))
      .flatMap((path) => listGuards(project, path, mentionsEdit)),
  ];
}

/** The conditions and loops in a file of tasks or a template. `isWanted` is asked about the text of each task. */
function listGuards(
  { files, root: top }: Project,
  path: string,
  isWanted: (text: string) => boolean = () => true,
): readonly string[] {
  if (files.system.kindOf(path) !== 'file') return [];
  if (!/\.ya?ml$/.test(path) || liesIn({ files, root: top }, path, 'templates'))
    return listCode(files.readIf(path)?.text ?? '', /^(?:if|elif|for)$/);
  const { root } = files.parseIf(path);
  return collectFromNodes(root ? [root] : [], (node) => {
    const guards = entriesOf(node).filter(({ key }) => /^(?:when|loop|with_\w+)$/.test(key));
    return guards.length > 0 && isWanted(textAt(node))
      ? stringsIn(guards.map(({ value }) => value))
      : undefined;
  }).flat();
}

/** The names that a condition compares with a text, such as `tier` in `tier == "gold"`. */
function listComparedNames(code: string): readonly string[] {
  const comparisons = code.matchAll(/(?<![\w.])(\w+) *(?:[=!]= *|\bin *[[(] *)["']/g);
  return Array.from(comparisons, ([, name = '']) => name);
}

/** A default such as `database: {}`, which makes a task fail until the inventory fills it. */
function isPlaceholder(value: Node): boolean {
  return value.kind === 'null' || (value.kind === 'map' && value.entries.length === 0);
}

/** A default that is false, null or empty, such as `app_enabled: false` or `app_users: []`. */
function isOff(value: Node): boolean {
  if (value.kind === 'list' || value.kind === 'map') return listParts(value).length === 0;
  return (
    value.kind === 'null' || flagOf(value) === false || ('value' in value && value.value === '')
  );
}
