/**
 * Explains why a field or `where` cannot read a value. Names where the secret comes from, and never the secret.
 * Loads late: only this error needs it.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { describeRecord, type HostSource } from '../model/host-source.js';
import type { Answer, RawRecord } from './answer.js';
import { followKeys } from './key-path.js';
import type { RecordReader } from './record-reader.js';

/** A field or `where`, while it reads the records of an answer. */
export interface Reading {
  readonly name: string;
  readonly span: Span;
  readonly reader: RecordReader;
  readonly answer: Answer;
}

export function reportSensitive(
  hostSource: HostSource,
  record: RawRecord,
  { name, span, reader, answer }: Reading,
): Diagnostic {
  const place = describeRecord({ hostSource, id: record.id });
  const ownResource = String(record.id).replace(/\[[^[]*\]$/, '');
  const origin = reader.paths
    .flatMap(([key, ...steps]) =>
      listSensitiveTexts(followKeys(record.get(key), steps) ?? record.get(key)),
    )
    .map((text) => answer.findSecretOrigin?.(text))
    .find((address) => address !== undefined && address !== ownResource);
  if (origin === undefined)
    return diagnostic(
      'source/sensitive',
      span,
      `\`${name}\` reads a value that is marked as sensitive, or a copy of one, in ${place}`,
      { help: 'read only the other values; a snapshot is not encrypted' },
    );
  return diagnostic(
    'source/sensitive',
    span,
    `\`${name}\` reads a copy of a value that is marked as sensitive in \`${origin}\`, in ${place}`,
    {
      help: `if that value is no secret, add \`not_secret: [${JSON.stringify(origin)}]\` to the source; otherwise read only the other values, because a snapshot is not encrypted`,
    },
  );
}

function listSensitiveTexts(node: Node | undefined): string[] {
  if (node?.kind === 'list') return node.items.flatMap(listSensitiveTexts);
  if (node?.kind === 'map') return node.entries.flatMap(({ value }) => listSensitiveTexts(value));
  return node?.kind === 'string' && isSensitive(node) ? [node.value] : [];
}
