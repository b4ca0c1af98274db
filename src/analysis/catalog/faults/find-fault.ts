/**
 * Chooses the fault of a call: the first certain one in the order in which Ansible gets to the parts of a task, or else
 * the first uncertain one. Also decides whether the host goes on.
 */
import { oncePerObject } from '../../../base/data/memo.js';
import { obstacleOf } from '../../templates/obstacles.js';
import type { Controller } from '../../templates/controller.js';
import { hasWord } from '../../playbooks/word-search.js';
import { isOn, listLeaves } from '../../host-files/arguments.js';
import type { FileWrite, Segment } from '../../host-files/model.js';
import { hasUnread } from '../../host-files/unread.js';
import { listSections } from '../keywords.js';
import type { Call } from '../model.js';
import { findBrokenShell } from './broken-shell.js';
import { findFailingFile, givesResultForFiles } from './failing-files.js';
import { findMissingHandler } from './missing-handlers.js';
import { toFault, type Fault } from './model.js';

/** What was found while the parts of a call were evaluated. */
interface Signs {
  /** A fault of `delegate_to`, the loop or the first open `when`. Ansible meets it whatever the other conditions say. */
  readonly beforeConditions: Fault | undefined;
  /** That of a condition which gives no boolean. */
  readonly refusal: Fault | undefined;
  /** That of an argument or a keyword. */
  readonly inArguments: Fault | undefined;
  readonly wrongWords: readonly Fault[];
  /** False if the files say nothing, because the loop may fail first. */
  readonly countsFiles: boolean;
  /** The conditions of `assert` that are false. */
  readonly falseAssertions: readonly string[];
  /** The undefined variables that any part needs. */
  readonly neededNames: readonly string[];
}

export function findFault(
  call: Call,
  host: string,
  controller: Controller,
  signs: Signs,
): Fault | undefined {
  const candidates = [
    signs.beforeConditions,
    signs.refusal,
    signs.inArguments,
    signs.countsFiles ? findFailingFile(call, controller) : undefined,
    findBrokenVariable(call, controller),
    ...signs.wrongWords,
    findBrokenShell(call),
    findFalseAssertion(call, host, signs.falseAssertions),
    findMissingHandler(call),
    signs.neededNames.length === 0
      ? undefined
      : toFault({ kind: 'needed name' }, call.span, { isCertain: false }),
  ].filter((candidate) => candidate !== undefined);
  const fault = candidates.find(({ isCertain }) => isCertain) ?? candidates[0];
  if (fault === undefined) return undefined;
  return {
    ...fault,
    neededNames: [...new Set([...fault.missingNames, ...signs.neededNames])],
    isConditional: call.conditions.length > 0,
    isCaught:
      !isRefusedAtLoad(fault) &&
      (mayIgnoreFailure(call) || (fault.givesResult && call.keywords.has('failed_when'))),
  };
}

function isRefusedAtLoad(fault: Fault): boolean {
  return fault.kind === 'wrong word' && fault.word.kind === 'module';
}

/** Whether `ignore_errors` or a `rescue` may let the host go on after any failure of a task. */
export function mayIgnoreFailure({ keywords, step }: Pick<Call, 'keywords' | 'step'>): boolean {
  return isOn(keywords.get('ignore_errors')) !== 'no' || listSections(step).includes('rescued');
}

/** In an argument, or in the only file of the call. */
function findBrokenVariable(
  { args, files, span }: Call,
  controller: Controller,
): Fault | undefined {
  const [inArgument] = [...args.values()]
    .flatMap(listLeaves)
    .flatMap((segments) => findBrokenRead(segments) ?? []);
  const [only, second] = files;
  const reader = inArgument ?? (only && !second ? findBrokenInFile(only.content) : undefined);
  if (reader === undefined) return undefined;
  const givesResult = inArgument === undefined && givesResultForFiles(controller);
  return toFault({ kind: 'broken variable', reader }, span, { givesResult });
}

/** Hosts share a content, which may be long. */
const findBrokenInFile = oncePerObject((content: FileWrite['content']) =>
  content.kind === 'text' ? findBrokenRead(content.segments) : undefined,
);

/** The code of the first hole that stands for such a variable. */
function findBrokenRead(segments: readonly Segment[]): string | undefined {
  for (const part of segments)
    if (part.kind === 'hole' && obstacleOf(part.unknown).isSyntaxError) return part.written;
  return undefined;
}

/** A name counts as undefined only by assumption if something unread may set it. */
function findFalseAssertion(
  { step, span, unset = new Set() }: Call,
  host: string,
  assertions: readonly string[],
): Fault | undefined {
  if (assertions.length === 0 || hasUnread(step, host)) return undefined;
  const missingNames = [...unset].filter((name) => assertions.some((code) => hasWord(code, name)));
  const more = { code: assertions[0], missingNames, givesResult: true };
  return toFault({ kind: 'false assertion', assertions }, span, more);
}
