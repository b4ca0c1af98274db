/** Adds to the entry of a task the names of the files that it starts or stops to read, or that are edited. */
import { isAbsolute } from 'node:path';
import { isPrivate } from '../../../analysis/questions/catalog/make-call.js';
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { listLeaves, textOfArgument } from '../../../analysis/questions/host-files/arguments.js';
import type { Inputs } from '../../../analysis/questions/host-files/model.js';
import { listProducers } from '../../../analysis/questions/host-files/trace-writers.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { isWithin, relativePath } from '../../../base/source/relative-path.js';
import { inputsOf, listInputs } from '../../../formats/jinja/template-files.js';
import { mapBoth } from '../../model/both.js';
import { remarkLine } from '../../model/change-line.js';
import {
  describeDeliveries,
  listDeliveries,
  readsFile,
  withoutNamed,
  type Delivery,
  type FileEdits,
} from './delivered-files.js';
import type { Publicity } from '../publicity.js';
import type { Finding } from '../../model/task-changes.js';
import type { Difference } from '../../tasks/differences.js';

export function withDeliveries(
  difference: Difference,
  finding: Finding,
  tools: Publicity & FileEdits,
): Finding {
  const deliveries = difference.suspects ? [] : findDeliveries(difference, tools);
  if (deliveries.length === 0) return finding;
  const { old, new: current } = difference.calls;
  const isCertain = finding.status === 'may change' && old && current && sendsSource(current);
  const judged: Finding = isCertain ? { status: 'changed', lines: finding.lines } : finding;
  const shown = [...judged.lines.map(({ text }) => text), judged.reason ?? ''];
  const remarks = describeDeliveries(withoutNamed(deliveries, shown), tools);
  return { ...judged, lines: [...judged.lines, ...remarks.map(remarkLine)] };
}

/**
 * Lists the files in which the old and the new call differ. An item of a loop that only one side has is compared with
 * another item (`fellow`), since all items share what the loop has read.
 */
function findDeliveries(
  { calls, fellow }: Difference,
  tools: Publicity & FileEdits,
): readonly Delivery[] {
  const compared = mapBoth(calls, (call) => call ?? fellow);
  const inputs = mapBoth(compared, (call) => (call ? listReadInputs(call) : []));
  // The name of a file that the change leaves alone may come from a value that is hidden.
  const mayNameUnchangedFiles = [compared.old, compared.new].every(
    (call) =>
      call !== undefined &&
      !isPrivate(call.keywords) &&
      !listInputs(listReadInputs(call)).some(
        (input) => input.kind !== 'file' && tools.isSecret(input),
      ),
  );
  return listDeliveries(inputs, tools).filter(
    ({ side, action }) =>
      (side ? calls[side] : calls.old && calls.new) !== undefined &&
      (action !== undefined || mayNameUnchangedFiles),
  );
}

/**
 * The inputs of those parts of a call that read a file. Two kinds of files are left out: one that comes through the
 * result of another task is named in the entry of that task, and one that `template` or `copy` reads is named with the
 * written file.
 */
const listReadInputs = oncePerObject((call: Call): Inputs => {
  const { args, inputs, files } = call;
  if (files.length > 0) return [];
  const segments = [...args.values()].flatMap(listLeaves).flat();
  return [findFileOfItem(call), inputs, ...segments.map((segment) => inputsOf([segment]))].filter(
    (part) => readsFile(part) && listProducers(part).length === 0,
  );
});

/**
 * The file of the project that is the item of a call, as in a loop over a glob. Its text is left empty, since the task
 * may use only its name.
 */
function findFileOfItem({ item, step }: Call): Inputs {
  const { files, root } = step.run.interpreter.project;
  const path = textOfArgument(item) ?? '';
  const isFile = isAbsolute(path) && isWithin(root, path) && files.system.kindOf(path) === 'file';
  return isFile ? [{ kind: 'file', name: relativePath(root, path), text: '' }] : [];
}

/**
 * Whether a call sends the files that it names, as `script` and `synchronize` do. If these files differ, the task
 * certainly changes.
 */
function sendsSource({ module, args }: Call): boolean {
  return module === 'script' || textOfArgument(args.get('src')) !== undefined;
}
