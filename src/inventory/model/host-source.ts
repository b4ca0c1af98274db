/** Host sources: their declarations, their records, and the entries of `hosts` that use them. */
import { basename, dirname, extname, join } from 'node:path';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { Source, Span, Spanned } from '../../base/source/source.js';
import type { MapNode, Node, StringNode, UnknownNode } from '../../formats/yaml/node.js';
import type { Type } from '../types/type.js';

/** A valid entry of `host_sources`. The span is its name. */
export interface HostSource extends Span {
  readonly name: string;
  readonly type: string;
  /** The whole declaration, in which each type of source finds its own options. */
  readonly options: MapNode;
  /** The CSV or JSON file that every command reads; undefined if the records are in a snapshot. */
  readonly directFile: Spanned<string> | undefined;
  /** The words of its `command` or `inventory`, some of which may be paths. */
  readonly words: readonly string[];
  readonly where: Spanned<string> | undefined;
  readonly fields: readonly SourceField[];
  /** True for `invalid: skip`. */
  readonly skipsInvalid: boolean;
  readonly minRecords: number;
  readonly maxLossPercent: number;
  readonly timeoutMilliseconds: number;
  /** Set for a live source, which Ansible fetches when its snapshot is older. */
  readonly maxAgeMilliseconds: number | undefined;
}

/** An entry of `fields`. The span is its name. */
export interface SourceField extends Span {
  readonly name: string;
  readonly type: Type;
  /** An expression over the record; undefined to read the key that has the field's name. */
  readonly from: Spanned<string> | undefined;
  /** The characters between the items of a list in a cell; undefined if the field has no `separator`. */
  readonly separators: readonly string[] | undefined;
}

/** A number is a position: the line of a CSV row, or an index in a JSON list. */
export type RecordId = string | number;

/** A record whose fields fit their types. The span is empty, and never shows the record's line. */
export interface HostRecord extends Span {
  readonly hostSource: HostSource;
  readonly id: RecordId;
  /** One value for each field of the source, in the same order. */
  readonly values: readonly Node[];
}

/** A source after its records were read. */
export interface LoadedSource {
  readonly hostSource: HostSource;
  /** The number of usable records; undefined if they could not be read. */
  readonly count: number | undefined;
  /** When the snapshot was fetched; undefined if none was read. */
  readonly time: string | undefined;
  /** The digest of the environment in which a live snapshot was fetched. */
  readonly environment?: string | undefined;
  /** True if the Terraform state in its `file` has moved on, and gives other records than the snapshot. */
  readonly isBehind?: boolean;
  /** The findings of `lint` about fields that are null in every record. */
  readonly nullFields?: readonly Diagnostic[] | undefined;
}

/** The host sources of an inventory. */
export interface HostSources {
  readonly sources: readonly LoadedSource[];
  /** The tags that data can select, whether or not a record does so now. */
  readonly selectableTags: readonly (Span & { readonly name: string })[];
  /** Maps the former names of hosts to their present ones, as the snapshots remember them. */
  readonly renames: ReadonlyMap<string, string>;
  /** False if some hosts are missing, because of an error or because there is no snapshot. */
  readonly isComplete: boolean;
}

/** How snapshots are treated while an inventory is loaded. */
export interface SnapshotOptions {
  /** True to check only the declaration of a source whose snapshot is missing or outdated. */
  readonly areOptional?: boolean | undefined;
  /** True to use outdated snapshots as far as they fit, to compare them with new ones. */
  readonly acceptsOutdated?: boolean | undefined;
  /** Texts to use instead of the files, by the name of the source. */
  readonly drafts?: ReadonlyMap<string, Source> | undefined;
  /** Where the snapshots of live sources are, if not in the user's cache. */
  readonly liveFolder?: string | undefined;
  /** The system that finds the user's cache, if that of the inventory may only read files. */
  readonly outside?: System | undefined;
}

/** What an entry of `hosts` with `each` or `amends` has besides the usual fields. */
export interface SourceEntry {
  readonly node: MapNode;
  readonly each: Spanned<string> | undefined;
  /** The source whose host it amends. */
  readonly amends: Spanned<string> | undefined;
  /** The span of `amends: true`, with which it amends a written host. */
  readonly amendsWritten: Span | undefined;
}

/** Stands for a string with references in an `each` entry, until a record supplies the values. */
export interface Placeholder extends UnknownNode {
  readonly written: StringNode;
}

export function isPlaceholder(node: Node): node is Placeholder {
  return node.kind === 'unknown' && 'written' in node;
}

/** The path of a snapshot to commit. The folder starts with a dot, so that Ansible never reads it. */
export function snapshotPath(inventory: string, sourceName: string): string {
  const stem = basename(inventory, extname(inventory));
  return join(dirname(inventory), `.${stem}.hosts`, `${sourceName}.json`);
}

/** Names a record in a message: "record `i-0abc` of `ec2`", "line 4 of `racks`". */
export function describeRecord({ hostSource, id }: Pick<HostRecord, 'hostSource' | 'id'>): string {
  const label = typeof id === 'string' ? `record \`${id}\`` : `${positionWord(hostSource)} ${id}`;
  return `${label} of \`${hostSource.name}\``;
}

function positionWord({ type }: HostSource): string {
  return type === 'csv' ? 'line' : 'record';
}
