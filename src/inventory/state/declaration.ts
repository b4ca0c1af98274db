/**
 * Where an inventory keeps its applied values: the `state` section with absolute paths, or the default. Only the
 * inventory itself declares this; inventories that use its exports do not repeat it.
 */
import { basename, dirname, extname, join } from 'node:path';
import type { FileDefinitions } from '../model/inventory.js';
import { pathFrom, resolveDeclared } from '../../base/source/path-from.js';
import type { Span } from '../../base/source/source.js';

export interface FileState extends Span {
  readonly type: 'file';
  /** Absolute. */
  readonly path: string;
  /** How many earlier versions are kept. */
  readonly history: number;
}

export interface S3State extends Span {
  readonly type: 's3';
  readonly bucket: string;
  readonly key: string;
  readonly region: string | undefined;
  /** A URL without a trailing slash; undefined for AWS. */
  readonly endpoint: string | undefined;
  readonly pathStyle: boolean | undefined;
  readonly profile: string | undefined;
  /** The key for server-side encryption; undefined for the default of the bucket. */
  readonly kmsKeyId?: string | undefined;
  readonly history: number;
}

export interface TerraformState extends Span {
  readonly type: 'terraform';
  /** Absolute. */
  readonly path: string;
}

/**
 * The location of a state. The span covers the `state` section or, if there is none, points to the
 * start of the inventory.
 */
export type StateDeclaration = FileState | S3State | TerraformState;

/** The default number of earlier versions to keep. */
const defaultHistory = 10;

/** The default state file of an inventory. Its name starts with a dot, so that Ansible never reads it. */
export function defaultStatePath(inventory: string): string {
  return join(dirname(inventory), `.${basename(inventory, extname(inventory))}.state.json`);
}

/**
 * Returns the state declaration of the inventory in `file`. `span` is used if there is no `state`
 * section. Returns undefined if the section is invalid, which `inventory/schema/` has reported.
 */
export function stateDeclarationOf(
  file: FileDefinitions,
  span: Span,
): StateDeclaration | undefined {
  const { path, state, stateKey } = file;
  const defaultPath = pathFrom(span.source, basename(defaultStatePath(path)));
  if (state === undefined)
    return stateKey === undefined
      ? {
          type: 'file',
          path: defaultPath,
          history: defaultHistory,
          source: span.source,
          start: span.start,
          end: span.end,
        }
      : undefined;
  const { source, start, end } = state;
  switch (state.type) {
    case 'file':
      return {
        type: 'file',
        path: state.file === undefined ? defaultPath : resolveDeclared(state.file),
        history: state.history ?? defaultHistory,
        source,
        start,
        end,
      };
    case 'terraform':
      return { type: 'terraform', path: resolveDeclared(state.file), source, start, end };
    case 's3': {
      const { region, pathStyle, profile, kmsKeyId } = state;
      return {
        type: 's3',
        bucket: state.bucket.value,
        key: state.key.value,
        region,
        endpoint: state.endpoint?.value.replace(/\/+$/, ''),
        pathStyle,
        profile,
        kmsKeyId,
        history: state.history ?? defaultHistory,
        source,
        start,
        end,
      };
    }
  }
}

/**
 * Formats the location for messages: an absolute path, or `s3://bucket/key` with any custom
 * endpoint.
 */
export function locationOfState(declaration: StateDeclaration): string {
  if (declaration.type !== 's3') return declaration.path;
  const { bucket, key, endpoint } = declaration;
  return `s3://${bucket}/${key}${endpoint === undefined ? '' : ` at ${endpoint}`}`;
}
