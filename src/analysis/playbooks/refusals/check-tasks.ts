/**
 * Finds what Ansible refuses in a list of tasks or handlers, with its blocks. We do not know which modules exist, so
 * the one key of a task that is no keyword counts as its module.
 */
import { pushAll, addIfNew } from '../../../base/data/arrays.js';
import { shortPluginName } from '../../../base/text/ansible-names.js';
import { findMisspelled } from '../../../base/text/suggest.js';
import { areTwins } from '../../../base/text/twins.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import {
  findEntry,
  type Entry,
  type ListNode,
  type MapNode,
  type Node,
} from '../../../formats/yaml/node.js';
import { entriesIn, itemsAt, itemsOf } from '../fields.js';
import { allCores, isTaskKeyword, keywordsOf } from '../keywords.js';
import { checkKeys, checkValues, findSlip, isText, quoteKey, mustBe } from './check-fields.js';
import type { Findings, Form, Refusal } from './model.js';

const blockParts = ['block', 'rescue', 'always'];
const mayImport = /^(?:import_tasks|import_role|include)$/;

/**
 * Adds the refusals (the reasons why Ansible does not load the file) to the findings, and the imports for the caller to
 * follow. `form` says whether the list holds tasks, handlers, or may hold either.
 */
export function checkTaskList(list: ListNode, form: Form, { refusals, imports }: Findings): void {
  // A YAML alias repeats a task or block, which is checked only once.
  const seen = new Set<Node>();
  const enter = ({ items }: ListNode, isInBlock: boolean): void => {
    for (const node of items) {
      // Ansible passes over an empty item, except in a block.
      if ((node.kind === 'null' && !isInBlock) || !addIfNew(seen, node)) continue;
      if (node.kind !== 'map') refusals.push({ span: node, message: 'a task must be a map' });
      else if (node.entries.some(({ key }) => blockParts.includes(key))) {
        pushAll(refusals, checkBlock(node, isInBlock && form === 'handlers'));
        for (const part of blockParts.map((key) => nodeAt(node, key)))
          if (part?.kind === 'list') enter(part, true);
      } else {
        pushAll(refusals, checkTask(node, form));
        if (node.entries.some(({ key }) => mayImport.test(shortPluginName(key))))
          imports.push({ node, form });
      }
    }
  };
  enter(list, false);
}

function checkBlock(block: MapNode, isNestedHandler: boolean): readonly Refusal[] {
  const hasTasks = itemsAt(block, 'block').length > 0;
  const ofParts = block.entries.flatMap((entry): Refusal | [] => {
    const { key, value } = entry;
    if (!blockParts.includes(key)) return [];
    if (value.kind !== 'list') return mustBe(entry, 'a list of tasks');
    if (isNestedHandler) return { span: entry, message: 'blocks of handlers cannot be nested' };
    return hasTasks || value.items.length === 0
      ? []
      : { span: entry, message: `\`${key}\` needs a \`block\` with tasks beside it` };
  });
  return [
    ...checkKeys(block.entries, 'block', 'keyword of a block'),
    ...ofParts,
    ...checkValues(block, 'block'),
  ];
}

function checkTask(task: MapNode, form: Form): readonly Refusal[] {
  // `static` is a keyword of versions before 2.12, which Ansible still does not take for a module. `action` and
  // `local_action` are keywords too, but take the place of the module.
  const isKeyword = ({ key }: Entry): boolean =>
    (isTaskKeyword(key) || key === 'static') && key !== 'action' && key !== 'local_action';
  const [module, ...others] = task.entries.filter((entry) => !isKeyword(entry));
  if (module === undefined) return [{ span: task, message: 'the task has no module' }];
  if (others.length > 0) return refuseSecondModule([module, ...others]);
  const name = shortPluginName(module.key);
  const keywords = task.entries.filter(isKeyword);
  const ofKeys = checkKeywords(
    keywords.filter(({ key }) => !key.startsWith('with_')),
    name,
    form,
  );
  return [
    ...(name === 'include' ? [refuseRemovedInclude(module)] : []),
    ...checkArguments(module, task),
    ...checkUnclosed(module),
    // These are `isOptional`, because `invalid_task_attribute_failed = false` turns them into warnings.
    ...[...ofKeys, ...checkLoops(keywords)].map((refusal) => ({ ...refusal, isOptional: true })),
    ...checkValues(task, 'task'),
    ...(/^(?:import|include)_(?:tasks|role)$/.test(name) ? checkInclude(module, task, form) : []),
  ];
}

function refuseRemovedInclude(module: Entry): Refusal {
  return {
    span: module,
    message: '`include` was removed in ansible-core 2.16',
    cores: { ...allCores, first: 16 },
    help: 'use `import_tasks`, or `include_tasks` if the task has a loop or the name of the file depends on the host',
  };
}

/**
 * Refuses a task with several keys that are no keywords. Its module is taken to be the first with a full name such as
 * `a.b.c`, or else the first that is no typo of a keyword. The first of the others is reported.
 */
function refuseSecondModule(entries: readonly [Entry, ...Entry[]]): readonly Refusal[] {
  const module =
    entries.find(({ key }) => /^\w+\.\w+\.\w+$/.test(key)) ??
    entries.find(({ key }) => findMisspelled(key, keywordsOf.handler) === undefined) ??
    entries[0];
  const [first = module] = entries.filter((entry) => entry !== module);
  const intended = findMisspelled(first.key, keywordsOf.handler);
  return [
    {
      span: first,
      message: `${quoteKey(first.key)} is no keyword, and the task already has the module ${quoteKey(module.key)}`,
      slip: intended === undefined ? undefined : findSlip(first.key, 'handler'),
      help: 'indent it if it is an argument, or start a new task with `-`',
    },
  ];
}

function checkKeywords(entries: readonly Entry[], module: string, form: Form): readonly Refusal[] {
  // `listen` is a keyword only of handlers, so it is accepted unless the list certainly holds tasks.
  const checked = form === 'tasks' ? entries : entries.filter(({ key }) => key !== 'listen');
  if (module !== 'include_tasks' && module !== 'include_role')
    return checkKeys(checked, 'task', 'keyword of a task');
  return checkKeys(checked, 'include', `keyword of \`${module}\``).map((refusal) => ({
    ...refusal,
    help: `move it into \`apply\`, or use \`${module.replace('include', 'import')}\``,
  }));
}

/**
 * The common `with_*` keywords. Any lookup can follow `with_`, and we do not know which exist, so only a typo of one of
 * these is refused as an unknown lookup.
 */
const usualLoops: readonly string[] =
  'items dict fileglob first_found nested subelements sequence together'
    .split(' ')
    .map((lookup) => `with_${lookup}`);

function checkLoops(keywords: readonly Entry[]): readonly Refusal[] {
  const loops = keywords.filter(
    ({ key, value }) => key.startsWith('with_') || (key === 'loop' && value.kind !== 'null'),
  );
  return loops.flatMap((entry, index): Refusal | [] => {
    const { key, value } = entry;
    // Ansible checks for an earlier loop only at a `with_*`. So it accepts `loop` after `with_items`, but not before.
    if (key === 'loop') return [];
    if (index > 0) return { span: entry, message: `${quoteKey(key)} is a second loop of the task` };
    if (value.kind === 'null') return { span: entry, message: `${quoteKey(key)} has no value` };
    const intended = usualLoops.find((usual) => areTwins(key, usual));
    if (intended === undefined) return [];
    const message = `${quoteKey(key)} names no lookup`;
    return { span: entry, message, slip: { key, intended }, lookup: key.slice('with_'.length) };
  });
}

/** The value of the module, and that of `args`, must be a map, a text or empty. `args` may also be an empty list. */
function checkArguments(module: Entry, task: MapNode): readonly Refusal[] {
  return [module, findEntry(task, 'args') ?? []]
    .flat()
    .filter(({ value }) => value.kind !== 'map' && value.kind !== 'null' && !isText(value))
    .filter(({ key, value }) => key !== 'args' || itemsOf(value).length > 0)
    .map((entry) => mustBe(entry, 'a map or a text'));
}

/**
 * Refuses a quote or template that is not closed in arguments that are written as one text. Ansible splits such a text
 * without knowing a script's syntax.
 */
function checkUnclosed(module: Entry): readonly Refusal[] {
  const text = module.value.kind === 'string' ? module.value.value : '';
  const refuse = (what: string, help?: string): readonly Refusal[] => [
    {
      span: module,
      message: `the text of ${quoteKey(module.key)} has ${what} that is not closed`,
      help,
    },
  ];
  if (hasOpenQuote(text))
    return refuse('a quote', 'an apostrophe in a comment of a script counts too');
  const [open] = templateMarks.find((marks) => staysOpen(text, marks)) ?? [];
  if (open === undefined) return [];
  return refuse(
    `a \`${open}\``,
    open === '{#' ? 'Jinja takes it for the start of a comment, also in a script' : undefined,
  );
}

function hasOpenQuote(text: string): boolean {
  let open: string | undefined;
  // Only the same kind of quote closes an open one, so `"it's"` is closed. A quote after a backslash does not count.
  for (const [quote] of text.matchAll(/(?<!\\)["']/g)) {
    if (open === undefined) open = quote;
    else if (quote === open) open = undefined;
  }
  return open !== undefined;
}

type Marks = readonly [open: string, close: string];

const templateMarks: readonly Marks[] = [
  ['{{', '}}'],
  ['{%', '%}'],
  ['{#', '#}'],
];

/** Ansible counts the marks word by word, also inside quotes, and forgets those that close nothing. */
function staysOpen(text: string, [open, close]: Marks): boolean {
  if (!text.includes(open)) return false;
  let depth = 0;
  for (const word of text.split(/[ \n]/))
    depth = Math.max(0, depth + word.split(open).length - word.split(close).length);
  return depth > 0;
}

/** Checks an include or import. Its options are only checked if they are written as a map. */
function checkInclude(module: Entry, task: MapNode, form: Form): readonly Refusal[] {
  const name = shortPluginName(module.key);
  const isImport = name.startsWith('import');
  const isOfRole = name.endsWith('role');
  const options = entriesIn(module.value);
  const required = isOfRole ? ['name', 'role'] : ['file', '_raw_params'];
  const lacksTarget =
    !isText(module.value) &&
    nodeAt(task, 'args') === undefined &&
    !options.some(({ key }) => required.includes(key));
  const loop = task.entries.find(
    ({ key, value }) => (key === 'loop' || usualLoops.includes(key)) && value.kind !== 'null',
  );
  const apply = options.find(({ key }) => key === 'apply');
  const isApplied = entriesIn(apply?.value).length > 0;
  const help = `use \`${name.replace('import', 'include')}\``;
  const ofOptions = checkKeys(
    options,
    isOfRole ? 'roleOptions' : 'fileOptions',
    `option of \`${name}\``,
  );
  return [
    ofOptions,
    lacksTarget && ofOptions.length === 0
      ? { span: module, message: `\`${name}\` names no ${isOfRole ? 'role' : 'file'}` }
      : [],
    isImport && loop ? { span: loop, message: `\`${name}\` cannot have a loop`, help } : [],
    isImport && apply && isApplied
      ? { span: apply, message: `\`apply\` is no option of \`${name}\``, help }
      : [],
    isOfRole && form === 'handlers'
      ? { span: module, message: `\`${name}\` cannot be a handler` }
      : [],
  ].flat();
}
