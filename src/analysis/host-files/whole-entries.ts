/**
 * Finds the whole entries of `hostvars` in a value, and the undefined names in their variables. `hostvars.db1.port`
 * evaluates only that variable. But if Ansible has to keep all of `hostvars.db1`, as the item of a loop or as an
 * argument, it evaluates all variables of that host, and any of them may fail.
 *
 * It may find too few: only the variables that the inventory gives a host are looked at, and only so many for each
 * task.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Raw, Value } from '../../formats/jinja/expressions.js';
import { nodeOf } from '../playbooks/value.js';
import { readOfHost } from '../plays/hostvars.js';
import { askView } from '../plays/membership.js';
import type { Step } from '../plays/trace.js';
import {
  listTemplates,
  openContainer,
  templateOf,
  type FoundTemplate,
  isKind,
} from '../templates/convert-value.js';
import { hostsOfEntries, type TemplateScope } from '../templates/scopes.js';
import { describeFailure } from './contents.js';
import { createEngine, givenExpression, type Engine } from './engine.js';
import { createScopes } from './scopes.js';
import type { FileFailure } from '../../formats/jinja/template-files.js';

/** A variable of a host whose template needs something undefined. */
export interface BrokenEntry {
  readonly template: FoundTemplate;
  /** Says which variable of which host it is, and what it lacks. It quotes no value. */
  readonly message: string;
  /** The undefined names. Empty if the template lacks a key, or a name that no template spells out. */
  readonly missingNames: readonly string[];
}

/** The most templates that are evaluated for one task, on all its hosts together. */
const maxTemplates = 10_000;

/** An entry that lies deeper in a list or map is not found. */
const maxDepth = 12;

/**
 * Whether a value is an entry such as `hostvars.db1`, or `hostvars` itself. An entry is recognised by `hostsOfEntries`,
 * which maps each entry to its host. `hostvars` is recognised by its method `listKnownValues`, which gives all entries.
 */
export function isWholeEntry(value: Value): boolean {
  return (
    isKind(value, 'dict') && (hostsOfEntries.has(value) || value.listKnownValues !== undefined)
  );
}

/**
 * The whole entries in a value. `open` evaluates a template inside the value, and is called only if that template names
 * `hostvars`.
 */
export function listWholeEntries(raw: Raw, open: (raw: Raw) => Value, depth = 0): readonly Value[] {
  if (isKind(raw, 'unknown') || depth > maxDepth) return [];
  const text = templateOf(raw);
  if (text !== '' && !text.includes('hostvars')) return [];
  const value = isKind(raw, 'template') ? open(raw) : raw;
  if (isWholeEntry(value)) return [value];
  const parts = openContainer(value)?.parts ?? [];
  return parts.flatMap(([, part]) => listWholeEntries(part, open, depth + 1));
}

/** The broken variables in one result of `listWholeEntries`. All hosts that run the step share the answer. */
export function listBrokenIn(
  task: { readonly engine: Engine; readonly step: Step },
  entry: Value,
): readonly BrokenEntry[] {
  if (!isKind(entry, 'dict')) return [];
  const { step } = task;
  const search = searchesOf(task.engine)(step);
  return memo(search.results, entry, () => {
    const host = hostsOfEntries.get(entry);
    // `apart` keeps what is asked about this host from counting as a question about the host that runs the task.
    if (host !== undefined)
      return step.run.interpreter.sharing.apart(() => listBrokenOf(search, step, host));
    // The value is `hostvars` itself. One broken host is enough to name, and the others would only use up the limit.
    for (const ofHost of entry.listKnownValues?.() ?? []) {
      // The cast is safe, since `listBrokenIn` ignores all that is no dict.
      const broken = listBrokenIn(task, ofHost as Value);
      if (broken.length > 0) return broken;
    }
    return [];
  });
}

/** The state of the search for the broken variables of one step. */
interface EntrySearch {
  /**
   * A separate engine, so that the search does not use up the limits of the templates that tasks do read. It opens no
   * secret.
   */
  readonly engine: Engine;
  readonly results: Map<Value, readonly BrokenEntry[]>;
  templatesLeft: number;
}

/** Gives the search of each step (a task in the run of a play). All searches of an engine share one separate engine. */
const searchesOf = oncePerObject(({ controller }: Engine) => {
  let engine: Engine | undefined;
  return oncePerObject((step: Step): EntrySearch => ({
    engine: (engine ??= createEngine(step.run.interpreter, { controller })),
    results: new Map(),
    templatesLeft: maxTemplates,
  }));
});

/** Evaluates each template in the variables of a host as `hostvars` has them, and lists those that fail. */
function listBrokenOf(search: EntrySearch, step: Step, host: string): readonly BrokenEntry[] {
  if (search.templatesLeft <= 0) return [];
  const { engine } = search;
  const viewpoint = { step, host };
  const templates = askView(viewpoint, (view) => view.listTemplatedNames()).flatMap((name) => {
    const node = nodeOf(readOfHost({ step }, host, name));
    return node ? listTemplates(node, ['hostvars', host, name]) : [];
  });
  // The templates are evaluated in the scope of the host's entry in `hostvars`, as read from this step.
  const reader = createScopes(engine, () => undefined).open(viewpoint);
  const scope = engine.scopeInHostvars(host, reader);
  const broken = templates.slice(0, search.templatesLeft).flatMap((template) => {
    const result = findUndefinedIn(engine, scope, template);
    if (result === undefined) return [];
    // `subject` is the undefined name. It is passed on only if a template spells it out, and so is not computed.
    const { subject } = result;
    // The path is `['hostvars', host, name, …]`.
    const variable = `\`${String(template.path[2])}\` of \`${host}\``;
    return {
      template,
      message: `a whole entry of \`hostvars\` is evaluated, and in ${variable}, ${describeFailure(search, result)}`,
      missingNames: subject !== undefined && engine.isWritten(subject) ? [subject] : [],
    };
  });
  search.templatesLeft -= templates.length;
  return broken;
}

/** Evaluates a template, and gives its failure if it needs something undefined. */
export function findUndefinedIn(
  engine: Engine,
  scope: TemplateScope,
  { node, path }: FoundTemplate,
): FileFailure | undefined {
  const result = engine.evaluate(() =>
    engine.capture(scope, givenExpression, engine.convert(node, path, scope)),
  );
  return result && 'kind' in result && result.kind === 'undefined' ? result : undefined;
}
