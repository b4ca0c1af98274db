/**
 * Reads and writes the JSON document of a state, without loss. A newer format is rejected, and a
 * missing required field is reported with its location.
 *
 * {"format": 2, "lineage", "serial", "time", "user", "tool", "source",
 * "exports": {NAME: {"type", "value", "sensitive"?, "origin"}}}
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { jsonObject, nodeToJson, type JsonStyle } from '../model/json.js';
import { readConcealed } from '../../base/secrecy/secret-sources.js';
import { readJson } from '../../formats/yaml/read/json.js';
import { refuseTooLarge } from '../../formats/yaml/read/too-large.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import { startOf, type Source } from '../../base/source/source.js';
import { typeFromData, typeToData } from '../types/data.js';
import { markSecrets } from '../types/sensitive-fields.js';
import {
  countField,
  fieldOf,
  flagField,
  mapOf,
  MalformedDocumentError,
  textField,
  optionalTextField,
} from './fields.js';
import { valuesOf, type AppliedExport, type State } from './state.js';

/** The format that is written, and the newest that can be read. Format 1 has no `user`. */
const stateFormat = 2;

const style: JsonStyle = { unit: '  ', redact: false, markTemplates: false };

/** The content of a state without its positions in a file. */
export type StateContent = Omit<State, 'source' | 'exports'> & {
  readonly exports: ReadonlyMap<string, ExportContent>;
};
export type ExportContent = Pick<AppliedExport, 'value' | 'type' | 'sensitive' | 'origin'>;

/** Serializes a state, with exports in code point order and a final line break. */
export function envelopeText({
  lineage,
  serial,
  time,
  user,
  tool,
  sourceDigest,
  exports,
}: StateContent): string {
  const text = (value: string): string => JSON.stringify(value);
  const names = [...exports.keys()].sort(byCodePoint);
  const exportFields = names.map((name): [string, string] => [name, exportText(exports.get(name))]);
  const fields: [string, string][] = [
    ['format', String(stateFormat)],
    ['lineage', text(lineage)],
    ['serial', String(serial)],
    ...(time === undefined ? [] : [['time', text(time)] satisfies [string, string]]),
    ...(user === undefined ? [] : [['user', text(user)] satisfies [string, string]]),
    ['tool', text(tool)],
    ...(sourceDigest === undefined
      ? []
      : [['source', text(sourceDigest)] satisfies [string, string]]),
    ['exports', jsonObject(exportFields, style, '  ')],
  ];
  return `${jsonObject(fields, style, '')}\n`;
}

function exportText(content: ExportContent | undefined): string {
  if (content === undefined) return '{}';
  const inner = '    ';
  const type = JSON.stringify(typeToData(content.type));
  const fields: [string, string][] = [
    ['type', type],
    ['value', nodeToJson(content.value, style, inner + style.unit)],
    ...(content.sensitive ? [['sensitive', 'true'] satisfies [string, string]] : []),
    ['origin', JSON.stringify(content.origin)],
  ];
  return jsonObject(fields, style, inner);
}

/**
 * Parses the state in `source`, or reports why it is invalid. Diagnostics never show its values,
 * since they may be secret.
 */
export function readEnvelope(source: Source): Result<State, Diagnostic> {
  return readConcealed(source, readDocument, valuesOf);
}

function readDocument(source: Source): Result<State, Diagnostic> {
  const tooLarge = refuseTooLarge(source);
  if (tooLarge !== undefined) return fail(tooLarge);
  const read = readJson(source);
  if (!read.ok)
    return fail(
      invalid(
        source,
        `\`${source.name}\` is not a valid state file: ${read.error.message}`,
        read.error.span,
      ),
    );
  try {
    const root = read.value;
    const newer = newerFormat(root);
    if (newer !== undefined) return fail(newer);
    return ok(buildState(source, root));
  } catch (error) {
    if (!(error instanceof MalformedDocumentError)) throw error;
    if (isTerraform(read.value)) return fail(foreignStateError(source));
    return fail(
      invalid(source, `\`${source.name}\` is not a valid state file: ${error.message}`, error.span),
    );
  }
}

function invalid(source: Source, message: string, span = startOf(source)): Diagnostic {
  return diagnostic('state/invalid', span, message, {
    help: 'restore an earlier version with `state rollback SERIAL` (`state history` lists them) or a backup with `state push`; otherwise remove the file and run `apply` again with the same `--set` values',
  });
}

function isTerraform(root: Node): boolean {
  return (
    root.kind === 'map' &&
    (findEntry(root, 'terraform_version') ?? findEntry(root, 'outputs')) !== undefined
  );
}

function foreignStateError(source: Source): Diagnostic {
  return diagnostic(
    'state/invalid',
    startOf(source),
    `\`${source.name}\` is a Terraform or OpenTofu state, not an inventory-script state`,
    {
      help: 'set `type: terraform` in the `state` section of the inventory, or choose another `file` there',
    },
  );
}

function newerFormat(root: Node): Diagnostic | undefined {
  const map = mapOf(root, 'the document');
  const format = fieldOf(map, 'format');
  const version = countField(map, 'format');
  if (version >= 1 && version <= stateFormat) return undefined;
  if (version < 1) throw new MalformedDocumentError(`unknown format ${version}`, format);
  return diagnostic(
    'state/newer-format',
    format,
    `\`${format.source.name}\` has format ${version}; this version reads formats up to ${stateFormat}`,
    {
      help: 'use the version of inventory-script that wrote the state, or a newer one',
    },
  );
}

function buildState(source: Source, root: Node): State {
  const map = mapOf(root, 'the document');
  const exports = mapOf(fieldOf(map, 'exports'), '`exports`');
  const applied = exports.entries.map(buildExport).sort((a, b) => byCodePoint(a.name, b.name));
  return {
    source,
    lineage: textField(map, 'lineage'),
    serial: countField(map, 'serial'),
    time: textField(map, 'time'),
    user: optionalTextField(map, 'user'),
    tool: textField(map, 'tool'),
    sourceDigest: textField(map, 'source'),
    exports: new Map(applied.map((entry) => [entry.name, entry])),
  };
}

function buildExport({ key: name, value: node, source, start, end }: Entry): AppliedExport {
  const map = mapOf(node, `export \`${name}\``);
  const typeNode = fieldOf(map, 'type');
  const type = typeFromData(plain(typeNode));
  if (type === undefined)
    throw new MalformedDocumentError(`the type of export \`${name}\` is not valid`, typeNode);
  const origin = textField(map, 'origin');
  if (origin !== 'declared' && origin !== 'given')
    throw new MalformedDocumentError(
      `expected \`origin\` of export \`${name}\` to be \`declared\` or \`given\``,
      fieldOf(map, 'origin'),
    );
  const sensitive = flagField(map, 'sensitive');
  return {
    name,
    value: markSecrets(fieldOf(map, 'value'), { type, sensitive }),
    type,
    sensitive,
    origin,
    source,
    start,
    end,
  };
}

/** Converts a node to plain data. Its source was already parsed, so it is valid JSON. */
function plain({ source, start, end }: Node): unknown {
  return JSON.parse(source.text.slice(start, end)) as unknown;
}
