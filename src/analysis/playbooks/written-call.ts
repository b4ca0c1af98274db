/**
 * Reads the module of a task and its arguments, in any of the ways to write them. Nothing is evaluated.
 *
 *     copy: {src: a}
 *     copy: src=a
 *     action: copy src=a
 *     action: {module: copy, src: a}
 */
import { oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { textOf, entriesIn } from './fields.js';
import { isTaskKeyword } from './keywords.js';
import { listWords, splitArguments, withText } from './split-arguments.js';

export interface WrittenCall {
  /** Without `ansible.builtin.`. After `action`, it may be a template. Empty if the task names none. */
  readonly module: string;
  /** The module as it is written, with its collection. */
  readonly writtenModule: string;
  /** The arguments, without those in the keyword `args`. */
  readonly entries: readonly Entry[];
  /** What has no key, such as a command. */
  readonly freeForm: Node | undefined;
}

/** The keywords that a task inherits from its play, and from the roles, blocks and imports around it. */
export const inheritedKeywords: readonly string[] =
  `collections connection port remote_user module_defaults environment no_log
  run_once ignore_errors ignore_unreachable check_mode diff any_errors_fatal throttle timeout debugger
  become become_method become_user become_flags become_exe delegate_to delegate_facts`.split(/\s+/);

/** The module is the first key that is no keyword. */
export function findModule({ entries }: MapNode): Entry | undefined {
  return entries.find(({ key }) => !isTaskKeyword(key));
}

export function takesCommand(module: string): boolean {
  return /^(?:command|shell|raw|script|(?:ansible\.windows\.)?win_(?:command|shell))$/.test(module);
}

/** The call of the module that `findModule` gives. */
export const readCall = oncePerObject((task: MapNode) => readCallOf(task, findModule(task)));

/** `moduleEntry` is the entry that names the module. Without it, `action` or `local_action` does. */
export function readCallOf(task: MapNode, moduleEntry: Entry | undefined): WrittenCall {
  const given = moduleEntry?.value ?? nodeAt(task, 'action') ?? nodeAt(task, 'local_action');
  if (given === undefined)
    return { module: '', writtenModule: '', entries: [], freeForm: undefined };
  // `line` is the node that may hold arguments as text. After `action`, the first word of that text is the module, and
  // `end` is where that word ends.
  const line = moduleEntry ? given : (nodeAt(given, 'module') ?? given);
  const text = textOf(line) ?? '';
  const end = moduleEntry ? 0 : (listWords(text)[0]?.end ?? 0);
  const writtenModule = moduleEntry?.key ?? text.slice(0, end).trim();
  const module = shortPluginName(writtenModule);
  const { entries, rest } = splitArguments(
    line,
    moduleEntry ? text : text.slice(end).trimStart(),
    takesCommand(module),
  );
  const inMap = entriesIn(given);
  const freeForm = rest.trim() === '' ? undefined : withText(line, rest);
  return {
    module,
    writtenModule,
    entries: [...entries, ...(moduleEntry ? inMap : inMap.flatMap(entriesOfAction))],
    freeForm: line.kind === 'vault' ? line : freeForm,
  };
}

/** The arguments that one entry in the map of `action` gives. */
function entriesOfAction(entry: Entry): readonly Entry[] {
  if (entry.key === 'args' && entry.value.kind === 'map') return entry.value.entries;
  return entry.key === 'module' ? [] : [entry];
}
