/**
 * `format`: rewrites the files of an inventory, or with `--check` reports those that would change.
 * The files must be valid YAML, but the inventory may have other errors.
 * Loads late: only `format` needs it.
 */
import { withoutSecrets, type Secrets } from '../../base/diagnostics/conceal.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { editableFiles } from '../../inventory/fix/editable-files.js';
import { createFileStore, type FileStore } from '../../inventory/load/file-store.js';
import { loadWorkspace } from '../../inventory/load/load.js';
import { formatDocument } from '../../formats/yaml/format/format-document.js';
import { counted } from '../../base/text/counted.js';
import { displayName } from '../../base/source/display-name.js';
import { edited, type TextEdit } from '../../base/source/edits.js';
import { oncePerObject } from '../../base/data/memo.js';
import { spanOf, type Source } from '../../base/source/source.js';
import type { Context } from '../arguments/context.js';
import { writeFixed } from '../files/write-fixed.js';
import { locateInventory } from '../inventory/locate.js';
import { chooseInventories } from '../several/choose-inventories.js';
import type { Targets } from '../../analysis/discover/targets.js';
import {
  checkResult,
  combineReports,
  type CheckFormat,
  type CheckReport,
  type InventoryReport,
} from '../terminal/check-result.js';
import type { CommandResult } from '../terminal/output.js';
import { findInventory } from '../../ansible/environments/find-inventory.js';

interface FormatPlan {
  /** The display name of the inventory. */
  readonly file: string;
  /** The edits of each file that is not formatted. */
  readonly changes: Map<Source, readonly [TextEdit, ...TextEdit[]]>;
  readonly formattedCount: number;
  /** The names of files outside the repository. */
  readonly skipped: readonly string[];
  /** Why files cannot be read or formatted. */
  readonly errors: readonly Diagnostic[];
  readonly secrets: Secrets;
}

interface FormatOptions extends Pick<CheckFormat, 'format'> {
  readonly isCheck: boolean;
  /** Undefined for a single inventory. */
  readonly targets: Targets | undefined;
}

/** The exit code is 1 if a file cannot be formatted or, with `isCheck`, is not formatted. */
export async function runFormat(context: Context, options: FormatOptions): Promise<CommandResult> {
  const { system, colour } = context;
  const { report, plans } = await planAll(context, options);
  const changes = options.isCheck ? [] : plans.flatMap((plan) => [...plan.changes]);
  const distinct = new Map(changes.map((change) => [system.realPath(change[0].path), change]));
  const files = [...distinct.values()].map(([{ name, path, text }, edits]) => ({
    name,
    path,
    before: text,
    after: edited(text, edits),
  }));
  const writeError = files.length === 0 ? undefined : await writeFixed(system, files);
  const output = { format: options.format, colour };
  if (writeError !== undefined)
    return checkResult(system, output, {
      diagnostics: [...report.diagnostics, writeError],
      lines: [],
    });
  const formatted = files.map(({ name }) => name);
  return checkResult(system, output, {
    diagnostics: report.diagnostics,
    lines: [...formatted.map((name) => `formatted ${name}`), ...report.lines],
    fields: { formatted, ...report.fields },
  });
}

/** Returns a plan for each inventory, and the report to print after carrying out the plans. */
async function planAll(
  context: Context,
  { targets, isCheck }: FormatOptions,
): Promise<{ readonly report: CheckReport; readonly plans: readonly FormatPlan[] }> {
  const { system } = context;
  if (targets !== undefined) {
    const inventories = await chooseInventories(system, targets, {
      takesOrdinary: targets.isRecursive,
    });
    const planned = inventories.members.map(({ name, path }) => ({
      name,
      plan: path === undefined ? undefined : planFormat(inventories.store, path),
    }));
    const reports = planned.map(({ name, plan }) => (plan ? reportOf(plan, isCheck) : skip(name)));
    return {
      plans: planned.flatMap(({ plan }) => plan ?? []),
      report: combineReports(inventories, reports),
    };
  }
  const located = locateInventory(system, context);
  if (!located.ok) {
    // A file with the usual name may hold other data, and yield to the inventory in `ansible.cfg`.
    const byName = findInventory(system, context);
    const report =
      'path' in byName
        ? skip(displayName(system, byName.path))
        : { diagnostics: [located.error], lines: [] };
    return { plans: [], report };
  }
  const plan = planFormat(createFileStore(system), located.value);
  return { plans: [plan], report: reportOf(plan, isCheck) };
}

function skip(file: string): InventoryReport {
  const line = `${file}: skipped, because it is not a typed inventory`;
  return { file, diagnostics: [], lines: [line], isSkipped: true };
}

function reportOf(
  { file, changes, formattedCount, skipped, errors, secrets }: FormatPlan,
  isCheck: boolean,
): InventoryReport {
  const diagnostics = [...errors, ...(isCheck ? [...changes.values()].map(unformatted) : [])];
  const summary = [
    changes.size > 0 && `${counted(changes.size, 'file')} ${isCheck ? 'to format' : 'formatted'}`,
    formattedCount > 0 && `${counted(formattedCount, 'file')} already formatted`,
    skipped.length > 0 && `${counted(skipped.length, 'file')} skipped`,
    errors.length > 0 && counted(errors.length, 'error'),
  ].filter((part) => part !== false);
  return {
    file,
    diagnostics: withoutSecrets(diagnostics, secrets),
    lines: [
      ...skipped.map((name) => `skipped ${name}: the file is outside the repository`),
      `${file}: ${summary.join(', ')}`,
    ],
  };
}

/** A file that inventories share is formatted once. */
const formatOnce = oncePerObject((source: Source) => formatDocument(source));

function planFormat(store: FileStore, path: string): FormatPlan {
  const { system } = store;
  const { value: workspace, diagnostics } = loadWorkspace(system, path, { store });
  const errors = diagnostics.filter(
    ({ code, severity }) => severity === 'error' && code.startsWith('load/'),
  );
  const sources = new Map(
    workspace.documents.map(({ source }) => [system.realPath(source.path), source]),
  );
  const changes: FormatPlan['changes'] = new Map();
  let formattedCount = 0;
  const isEditable = editableFiles(system, path);
  const skipped: string[] = [];
  for (const source of sources.values()) {
    if (!isEditable(source.path)) {
      skipped.push(source.name);
      continue;
    }
    // Use the store's syntax errors, because the formatter's errors may quote secrets.
    const syntaxErrors = store
      .open(source.path)
      .diagnostics.filter(({ code }) => code.startsWith('syntax/'));
    const outcome =
      syntaxErrors.length > 0 ? { value: [], diagnostics: syntaxErrors } : formatOnce(source);
    const [first, ...rest] = outcome.value;
    for (const error of outcome.diagnostics) errors.push(error);
    if (first !== undefined) changes.set(source, [first, ...rest]);
    else if (outcome.diagnostics.length === 0) formattedCount++;
  }
  return {
    file: displayName(system, path),
    changes,
    formattedCount,
    skipped,
    errors,
    secrets: workspace.secrets,
  };
}

function unformatted(edits: readonly [TextEdit, ...TextEdit[]]): Diagnostic {
  const suffix = edits.length > 1 ? ` and in ${counted(edits.length - 1, 'other place')}` : '';
  return diagnostic(
    'syntax/unformatted',
    spanOf(edits[0]),
    `the file needs formatting here${suffix}`,
    {
      help: 'run the command without `--check`',
    },
  );
}
