/** Finds keys that an expression reads but no record has, so that a typo gives one clear message. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { HostSource } from '../model/host-source.js';
import type { Span } from '../../base/source/source.js';
import { didYouMean, knownNames, nearest } from '../../base/text/suggest.js';
import type { Answer, Columns, RawRecord } from './answer.js';
import { followKeys, writeKeyPath, type KeyPath } from './key-path.js';
import type { RecordReader } from './record-reader.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import { isSureSlip } from '../../base/text/twins.js';

interface Reading {
  readonly span: Span;
  readonly reader: RecordReader;
  /** True if every record needs a value. Otherwise only a likely typo is reported. */
  readonly isRequired: boolean;
}

/** The names that a column is known by: `Host Name` is also `host_name`. */
export function foldColumn(name: string): string {
  return name
    .toLowerCase()
    .replace(/[^\p{L}\p{M}\p{N}]+/gu, '_')
    .replace(/^_|_$/g, '');
}

export function checkPaths(
  hostSource: HostSource,
  { records, columns }: Answer,
  reading: Reading,
): Diagnostic[] {
  return reading.reader.paths.flatMap((path) =>
    columns === undefined
      ? checkPath(hostSource, records, path, reading)
      : checkColumn(hostSource, columns, path[0], reading.span),
  );
}

function checkColumn(
  { name }: HostSource,
  columns: Columns,
  key: string,
  span: Span,
): Diagnostic[] {
  if (columns.has(key)) return [];
  const folded = columns.names.map(foldColumn);
  const wanted = foldColumn(key);
  const near =
    nearest(wanted, folded) ?? folded.find((column) => column.split('_').includes(wanted));
  // Without a header, the first row would be listed, and it may hold a password.
  const listed = columns.isCertain ? knownNames(folded) : undefined;
  return [
    diagnostic('source/missing-key', span, `the source \`${name}\` has no column \`${key}\``, {
      help:
        near === undefined
          ? (listed ?? 'the columns must be named in a row above the hosts')
          : didYouMean(near),
    }),
  ];
}

function checkPath(
  { name, directFile }: HostSource,
  records: readonly RawRecord[],
  path: KeyPath,
  { span, isRequired }: Reading,
): Diagnostic[] {
  const [key, ...steps] = path;
  const maps = records.filter((record) => record.fault === undefined);
  const has = (depth: number): boolean =>
    maps.some((record) => followKeys(record.get(key), steps.slice(0, depth)) !== undefined);
  if (maps.length === 0 || has(steps.length)) return [];
  const depth = path.findIndex((_, index) => !has(index));
  const siblings = new Set(
    maps.flatMap((record) => {
      if (depth === 0) return record.keys();
      const parent = followKeys(record.get(key), steps.slice(0, depth - 1));
      return parent?.kind === 'map' ? parent.entries.map((entry) => entry.key) : [];
    }),
  );
  const near = nearest(String(path[depth]), siblings);
  if (near === undefined && !isRequired) return [];
  const message = `no record of \`${name}\` has \`${writeKeyPath(path)}\``;
  const help =
    near === undefined
      ? (knownNames(siblings) ?? `\`refresh ${name} --suggest\` shows what they have`)
      : didYouMean(near);
  if (isRequired) return [diagnostic('source/missing-key', span, message, { help })];
  const finding = diagnostic('source/similar-key', span, message, { help });
  const [written, meant] = [String(path[depth]).toLowerCase(), near?.toLowerCase() ?? ''];
  const isSlip = written === meant || isSureSlip(written, meant);
  return [directFile !== undefined && isSlip ? asLikelyMistake(finding) : finding];
}
