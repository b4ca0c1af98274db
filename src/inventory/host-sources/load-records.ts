/** Reads the records of a source from its file or its snapshot. Never runs a command. */
import { join } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import { readSource } from '../load/read-source.js';
import {
  snapshotPath,
  type HostRecord,
  type HostSource,
  type SnapshotOptions,
} from '../model/host-source.js';
import { notify } from '../../base/platform/notices.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { spanOf } from '../../base/source/source.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { commandFor } from '../../base/text/own-command.js';
import type { Tally } from '../../formats/yaml/read/too-large.js';
import { refuseManyRows } from './weigh-records.js';
import type { RawRecord } from './answer.js';
import { nullNode } from './field-values.js';
import { describeAge, findLiveFolder } from './live-snapshots.js';
import { findNullFields } from './null-fields.js';
import { pickFields } from './pick-fields.js';
import { readFileAnswer, withConflict } from './read-file-answer.js';
import { readSnapshot, salvageSnapshot, type Snapshot } from './snapshot.js';
import { digestDeclaration, digestPluginFile } from './source-digest.js';
import { isFromOtherEnvironment } from './fetch-environment.js';

export interface RecordContext extends SnapshotOptions {
  readonly system: System;
  /** The absolute path of the entry file. */
  readonly inventory: string;
}

export interface LoadedRecords {
  /** Undefined if they could not be read, which was reported. */
  readonly records: readonly HostRecord[] | undefined;
  /** The snapshot without its records, if it could be read. */
  readonly snapshot?: Omit<Snapshot, 'records'>;
  /** The IDs of the snapshot's records, if it has doubts, which refer to them by position. */
  readonly ids?: readonly RawRecord['id'][] | undefined;
  readonly nullFields?: readonly Diagnostic[] | undefined;
}

/** `tally` has what else is in memory, and gains the records. */
export function loadRecords(
  context: RecordContext,
  hostSource: HostSource,
  tally: Tally,
): Outcome<LoadedRecords> {
  const { directFile, fields, name } = hostSource;
  if (fields.length === 0) {
    const help = `\`${refreshCommand(context, name)} --suggest\` prints fields that fit its records`;
    return unread(
      diagnostic('source/declaration', hostSource, `the source \`${name}\` has no \`fields\``, {
        help,
      }),
    );
  }
  if (directFile === undefined) return loadSnapshot(context, hostSource, tally);
  const answer = readFileAnswer(context.system, hostSource, directFile, tally);
  if (!answer.ok) return unread(answer.error);
  const picked = withConflict(hostSource, answer.value, pickFields(hostSource, answer.value));
  return asLoaded(hostSource, picked, answer.value.records);
}

function unread(fault: Diagnostic): Outcome<LoadedRecords> {
  return { value: { records: undefined }, diagnostics: [fault] };
}

function asLoaded(
  hostSource: HostSource,
  { value, diagnostics }: Outcome<HostRecord[]>,
  raws?: readonly RawRecord[],
): Outcome<LoadedRecords> {
  const records = value.length === 0 && hasErrors(diagnostics) ? undefined : value;
  const nullFields = findNullFields(hostSource, value, raws);
  return {
    value: { records, nullFields: nullFields.filter(({ mistake }) => mistake === undefined) },
    diagnostics: [...diagnostics, ...nullFields.filter(({ mistake }) => mistake !== undefined)],
  };
}

function loadSnapshot(
  context: RecordContext,
  hostSource: HostSource,
  tally: Tally,
): Outcome<LoadedRecords> {
  const opened = openSnapshot(context, hostSource, tally);
  if (!opened.ok) return unread(opened.error);
  if (opened.value === undefined)
    return unread(reportAbsent(context, hostSource, 'has no snapshot yet'));
  const { records, ...snapshot } = opened.value;
  const change = findChange(context.system, hostSource, snapshot);
  if (change !== undefined && context.acceptsOutdated !== true)
    return unread(
      reportAbsent(context, hostSource, `has an outdated snapshot: ${change} has changed`),
    );
  if (context.acceptsOutdated === true) {
    const unchecked = records.map((record) => ({
      ...spanOf(record),
      hostSource,
      id: record.id,
      values: hostSource.fields.map(({ name }) => record.get(name) ?? nullNode),
    }));
    return { value: { records: unchecked, snapshot }, diagnostics: [] };
  }
  if (hostSource.maxAgeMilliseconds !== undefined) {
    const { system, outside = system } = context;
    const age = describeAge(outside, snapshot.time);
    const origin = isFromOtherEnvironment(outside, hostSource, snapshot)
      ? ' in another environment, which may select other hosts'
      : '';
    notify(system, `the hosts of \`${hostSource.name}\` were fetched ${age} ago${origin}`);
  }
  const fields = hostSource.fields.map((field) => ({ ...field, from: undefined }));
  const picked = pickFields(hostSource, { records }, { fields, where: undefined });
  const { value, diagnostics } = asLoaded(hostSource, picked);
  // The doubt of the fetch says more than the stored records can.
  const nullFields = snapshot.doubts?.some(({ code }) => code === 'source/null-field')
    ? []
    : value.nullFields;
  const ids = snapshot.doubts?.length ? records.map(({ id }) => id) : undefined;
  return { value: { ...value, nullFields, snapshot, ids }, diagnostics };
}

/** The path of a source's snapshot. Fails if a live source has no private place for it. */
export function locateSnapshot(
  { system, inventory, liveFolder, outside = system }: RecordContext,
  hostSource: HostSource,
): Result<string, Diagnostic> {
  const { name, maxAgeMilliseconds } = hostSource;
  if (maxAgeMilliseconds === undefined) return ok(snapshotPath(inventory, name));
  const folder = liveFolder === undefined ? findLiveFolder(outside, inventory) : ok(liveFolder);
  if (folder.ok) return ok(join(folder.value, `${name}.json`));
  const message = `the source \`${name}\` cannot have a snapshot: ${folder.error}`;
  const help = 'set INVENTORY_SCRIPT_CACHE_DIR to a private folder';
  return fail(diagnostic('source/no-snapshot', hostSource, message, { help }));
}

/** Reads the snapshot of a source; undefined if it does not exist. `acceptsOutdated` also accepts most damage. */
export function openSnapshot(
  context: RecordContext,
  hostSource: HostSource,
  tally?: Tally,
): Result<Snapshot | undefined, Diagnostic> {
  const { name } = hostSource;
  const located = locateSnapshot(context, hostSource);
  if (!located.ok) return context.areOptional === true ? ok(undefined) : located;
  const path = located.value;
  const draft = context.drafts?.get(name);
  const file = draft ? { value: draft, diagnostics: [] } : readSource(context.system, path, path);
  const [fault] = file.diagnostics;
  if (fault?.code === 'load/not-found') return ok(undefined);
  const tooLarge = file.value && refuseManyRows(hostSource, file.value, tally);
  if (tooLarge !== undefined) return fail(tooLarge);
  const snapshot =
    file.value === undefined
      ? fail({ span: hostSource, message: `is unusable: ${fault?.message ?? ''}`, help: undefined })
      : readSnapshot(file.value);
  if (snapshot.ok) return snapshot;
  const { span, message, help } = snapshot.error;
  const isSalvaged = context.acceptsOutdated === true && help === undefined;
  const salvaged = isSalvaged && file.value ? salvageSnapshot(file.value) : undefined;
  if (salvaged !== undefined) return ok(salvaged);
  const restore =
    hostSource.maxAgeMilliseconds === undefined ? 'restore it from version control, or ' : '';
  return fail(
    diagnostic(
      help === undefined ? 'source/damaged-snapshot' : 'source/snapshot-format',
      span,
      `the snapshot of \`${name}\` ${message}`,
      {
        help: help ?? `${restore}run \`${refreshCommand(context, name)}\``,
      },
    ),
  );
}

/** Names what has changed since a snapshot was written. A plugin's file that is absent here has not. */
export function findChange(
  system: System,
  hostSource: HostSource,
  { digest, pluginDigest }: Omit<Snapshot, 'records'>,
): string | undefined {
  if (digest !== digestDeclaration(hostSource)) return 'its declaration';
  const current = digestPluginFile(system, hostSource);
  return current === undefined || current === pluginDigest ? undefined : "the plugin's file";
}

function reportAbsent(context: RecordContext, hostSource: HostSource, problem: string): Diagnostic {
  const message = `the source \`${hostSource.name}\` ${problem}`;
  const help = `run \`${refreshCommand(context, hostSource.name)}\``;
  return context.areOptional === true
    ? diagnostic('source/not-checked', hostSource, `${message}, so its hosts are not checked`, {
        help,
      })
    : diagnostic('source/no-snapshot', hostSource, message, { help });
}

/** The command line that refreshes a source. */
export function refreshCommand({ system, inventory }: RecordContext, name: string): string {
  const file = displayName(system, inventory);
  const isDefault = inventoryNames.some((inventoryName) => inventoryName === file);
  return commandFor(isDefault ? undefined : file)(`refresh ${name}`);
}
