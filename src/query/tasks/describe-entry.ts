/** Turns one entry of a host's catalog into an item of `tasks`: plain data without secrets, and the reason for a skip. */
import { resolve } from 'node:path';
import { describeFault } from '../../analysis/catalog/faults/describe-fault.js';
import { alwaysFails, type Fault } from '../../analysis/catalog/faults/model.js';
import type { Call, Entry, PlayEntries, Skipped } from '../../analysis/catalog/model.js';
import { isOn } from '../../analysis/host-files/arguments.js';
import { inBrackets, showsHole } from '../../analysis/host-files/model.js';
import { keywordOfVariable } from '../../analysis/playbooks/connection-keywords.js';
import { displayName, type Viewpoint } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import { shorten } from '../../base/text/shorten.js';
import { listInputs } from '../../formats/jinja/template-files.js';
import { isConnectionVariable } from '../../inventory/model/connection.js';
import { showCondition } from '../render/show-content.js';
import { showArgument, type Shown, argumentText } from './show-arguments.js';

export type TaskStatus = 'runs' | 'may_run' | 'skipped' | 'fails' | 'unknown';

/** One item of `tasks` in JSON. */
export interface ListedTask {
  readonly playbook: string | null;
  readonly play: string | null;
  readonly role: string | null;
  readonly name: string | null;
  readonly module: string | null;
  readonly task: string;
  readonly status: TaskStatus;
  readonly args: Readonly<Record<string, Shown>>;
  readonly keywords: Readonly<Record<string, Shown>>;
  readonly conditions: readonly string[];
  readonly tags: readonly string[];
  readonly notifies: readonly string[];
  readonly reason: string | null;
  readonly handler: boolean;
  /** The files of the project that it copies, renders or names. */
  readonly sources: readonly string[];
  /** The condition or the loop that fails. Only the text has it. */
  readonly failingCode?: string | undefined;
}

/** How paths and secrets are shown. */
export interface Display {
  readonly from: Viewpoint;
  /** The folder in which the paths of files that templates read start. */
  readonly root: string;
  /** True if the user has asked to see secrets. */
  readonly reveals: boolean;
}

function statusOf(entry: Entry): TaskStatus {
  if (entry.kind !== 'call') return entry.kind;
  if (entry.conditions.length > 0) return 'may_run';
  return alwaysFails(entry.fault) ? 'fails' : 'runs';
}

/** The defaults of all fields, so that each item has the same keys in JSON. */
export const emptyTask: ListedTask = {
  playbook: null,
  play: null,
  role: null,
  name: null,
  module: null,
  task: '',
  status: 'unknown',
  args: {},
  keywords: {},
  conditions: [],
  tags: [],
  notifies: [],
  reason: null,
  handler: false,
  sources: [],
};

export function describeEntry(entry: Entry, play: PlayEntries, display: Display): ListedTask {
  const named = entry.kind === 'unknown' ? undefined : entry;
  const listed: ListedTask = {
    ...emptyTask,
    playbook: play.playbook === '' ? null : displayName(display.from, play.playbook),
    play: play.name ?? null,
    role: entry.role ?? null,
    name: named?.name ? argumentText(named.name, display.reveals) : null,
    module: named?.module ?? null,
    task: formatLocation(entry.span),
    status: statusOf(entry),
    tags: named?.tags ?? [],
    handler: entry.step?.isHandler === true,
  };
  if (entry.kind === 'call') return { ...listed, ...describeCall(entry, display) };
  return {
    ...listed,
    reason: entry.kind === 'unknown' ? entry.gap.message : describeSkip(entry, display.reveals),
  };
}

function describeCall(call: Call, { from, root, reveals }: Display): Partial<ListedTask> {
  const { args, keywords, conditions, notifies, fault, files, inputs } = call;
  const isHidden = !reveals && isOn(keywords.get('no_log')) !== 'no';
  const show = (entries: Call['args'], hides: (key: string) => boolean): ListedTask['args'] => {
    const shown = showArgument({ kind: 'map', entries }, reveals) as ListedTask['args'];
    return Object.fromEntries(
      Object.entries(shown).map(([key, value]) => [key, hides(key) ? inBrackets('no_log') : value]),
    );
  };
  const code = fault?.code?.trim().replaceAll(/\s+/g, ' ');
  const paths = [
    ...files.flatMap(({ source }) => source ?? []),
    ...listInputs(inputs).flatMap(({ kind, name }) => (kind === 'file' ? resolve(root, name) : [])),
  ];
  return {
    args: show(args, () => isHidden),
    keywords: show(
      keywords,
      (key) => (isHidden && mayHoldData(key)) || (!reveals && key.includes('_pass')),
    ),
    conditions: conditions.map(({ written }) => quoteCode(written, reveals)),
    notifies,
    reason: explainFault(fault),
    failingCode: isHidden ? undefined : code && quoteCode(code, reveals),
    sources: isHidden ? [] : [...new Set(paths)].map((path) => displayName(from, path)),
  };
}

/** Starts the reason for a fault that is not certain. */
export const mayFailLead = 'it may fail: ';

/** Null for a name that only a later part of the call needs, which shows as a hole there. */
function explainFault(fault: Fault | undefined): string | null {
  if (fault === undefined || fault.kind === 'needed name') return null;
  return (fault.isCertain ? '' : mayFailLead) + describeFault(fault);
}

/** The text of a condition or loop may hold a secret itself. */
function quoteCode(code: string, reveals: boolean): string {
  return reveals ? code : showCondition(code);
}

/** False for the keywords that only say how a task runs, where, and as whom. */
function mayHoldData(keyword: string): boolean {
  const isPlain = keywordOfVariable.has(keyword) || isConnectionVariable(keyword);
  return !isPlain && /^(?:environment|group\/|ansible_)/.test(keyword);
}

const skipReasons = {
  'empty loop': 'its loop is empty',
  ended: 'a `meta` task has ended the play for this host',
  'other host': 'it runs once, on another host',
  'first host':
    'it runs nowhere: `run_once` leaves it to the first host, where its condition is false',
  'repeated role': 'the role has already run in this play, with the same parameters',
} as const;

function describeSkip({ reason, tags }: Skipped, reveals: boolean): string {
  const ofTask = tags.length === 0 ? 'it has no tags' : `its tags are ${tags.join(', ')}`;
  if (reason.kind === '--tags') return `--tags does not select it: ${ofTask}`;
  if (reason.kind === '--skip-tags') return `--skip-tags skips it: ${ofTask}`;
  if (reason.kind !== 'when') return skipReasons[reason.kind];
  const values = [...reason.values].flatMap(([path, value]) => {
    const text = value ? argumentText(value, reveals, path.split('.')) : 'not defined';
    return showsHole(text) ? [] : `${path} is ${shorten(text, 60)}`;
  });
  return `\`${quoteCode(reason.written, reveals)}\` is false${values.length === 0 ? '' : `: ${values.join(', ')}`}`;
}
