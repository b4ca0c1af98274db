/** One call of a module: its arguments and keywords, the files that it writes, and why it fails. */
import { lineOf } from '../../playbooks/model.js';
import type { TaskStep } from '../../plays/trace.js';
import { listLeaves, openArguments, segmentsOf, isOn } from '../host-files/arguments.js';
import { nameOf, type Renderer } from '../host-files/contents.js';
import type { FileWrite } from '../host-files/model.js';
import {
  listWrites,
  writesFiles,
  type FileFilter,
  type WriteJob,
} from '../host-files/task-files.js';
import { readAnsibleVariables } from './ansible-variables.js';
import { forComparison } from './compared-calls.js';
import { listMissingNames, mayIgnoreFailure } from './failures.js';
import { readArguments, readModule, readKeywords } from './keywords.js';
import type { Call, Named, Refusal } from './model.js';
import { listNamedInputs } from './named-files.js';
import { toFailure } from './refused-conditions.js';

export interface CallJob {
  readonly renderer: Renderer;
  readonly step: TaskStep;
  readonly host: string;
  readonly named: Named;
  /** Only these files are rendered. */
  readonly isWanted?: FileFilter | undefined;
}

/** The call for one pass of a task's loop. */
export function makeCall(
  job: CallJob,
  pass: Pick<WriteJob, 'scope' | 'locals' | 'conditions' | 'loopFailure'>,
  refusal: Refusal | undefined,
): Call {
  const { renderer, step, named, isWanted = () => true } = job;
  const { scope, conditions } = pass;
  const { read, failures } = openArguments(renderer, scope);
  const module = readModule(step, read);
  const {
    result: args,
    notes,
    excused,
  } = renderer.engine.observe(() => readArguments(step, module, read));
  const failure = toFailure(refusal) ?? failures[0];
  const ofKeywords = renderer.engine.observe(() => readKeywords(step, read));
  const keywords = new Map([
    ...ofKeywords.result,
    ...readAnsibleVariables(job, read, renderer.engine.isCompared),
  ]);
  const notify = keywords.get('notify');
  const notifies = (notify ? listLeaves(notify) : []).map((leaf) => nameOf(leaf)).filter(Boolean);
  const target = segmentsOf(keywords.get('delegate_to'));
  const files = writesFiles(step)
    ? listWrites({
        ...renderer,
        ...pass,
        step,
        host: job.host,
        args,
        target,
        notifies,
        isPrivate: isPrivate(keywords),
        isUnlogged: isOn(keywords.get('no_log')) !== 'no',
        isWanted,
      })
    : [];
  const call: Call = {
    ...named,
    kind: 'call',
    used: renderer.sources.used,
    unset: renderer.scopes.unsetAt(step),
    module,
    args,
    keywords,
    conditions,
    notifies,
    files,
    inputs: listNamedInputs(renderer, scope, { step, module, args }),
    failure: failure ?? (pass.loopFailure === undefined ? findFailingFile(files) : undefined),
    missingNames: listMissingNames(job, [...excused], files),
    missingInKeywords: listMissingNames(job, [...ofKeywords.excused], []),
    refusal,
    isCaught: mayIgnoreFailure({ keywords, step }) || keywords.has('failed_when'),
    notes: [...notes.keys()],
  };
  return renderer.engine.isCompared ? forComparison(renderer, job.host, pass.locals, call) : call;
}

/** Whether `no_log` or `diff: false` may hide what a call changes. */
export function isPrivate(keywords: Call['keywords']): boolean {
  return (
    isOn(keywords.get('no_log')) !== 'no' ||
    (keywords.has('diff') && isOn(keywords.get('diff')) !== 'yes')
  );
}

/** Of several candidates for the source, all must fail. An earlier task may create a source that is missing. */
export function findFailingFile(files: readonly FileWrite[]): string | undefined {
  const messages = files.flatMap(({ content }) =>
    content.kind === 'fails' && content.isLimited !== true
      ? (content.span ? `${lineOf(content.span)}: ` : '') + content.message
      : [],
  );
  return messages.length === files.length ? messages[0] : undefined;
}

/** A call without a task, of which only what is given is known. */
export function madeUpCall(named: Named, fields: Partial<Call>): Call {
  const empty = {
    args: new Map(),
    keywords: new Map(),
    conditions: [],
    notifies: [],
    files: [],
    inputs: [],
    notes: [],
    missingInKeywords: [],
    used: new Set<string>(),
  };
  return { ...named, ...empty, kind: 'call', failure: undefined, isCaught: false, ...fields };
}
