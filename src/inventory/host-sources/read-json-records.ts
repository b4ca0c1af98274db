/** Reads the records of a JSON document or of JSON Lines. Messages never quote the text. */
import { fail, ok, type Result } from '../../base/data/result.js';
import { whollySecret } from '../../base/secrecy/secret-sources.js';
import { startOf, type Source, type Span, type Spanned } from '../../base/source/source.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { readJson } from '../../formats/yaml/read/json.js';
import { knownNames } from '../../base/text/suggest.js';
import { createRecord, type Answer, type TextFault } from './answer.js';
import { writeKeyPath } from './key-path.js';
import { keyField, listEntries, listItems, valueField } from './list-records.js';
import { compileReader } from './pick-fields.js';
import { markSensitiveOutputs } from './state-secrets.js';

/** `picker` is the option `records`: an expression that gives the list or map of records. */
export function readJsonRecords(
  file: Source,
  picker: Spanned<string> | undefined,
): Result<Answer, TextFault> {
  const source = whollySecret(file);
  const documents = readDocuments(source);
  if (!documents.ok) return documents;
  const mayBeMarked = source.text.includes('"sensitive"');
  const roots = mayBeMarked ? documents.value.map(markSensitiveOutputs) : documents.value;
  const collections: Node[] = [];
  for (const root of roots) {
    const picked = picker === undefined ? ok(root) : pickCollection(root, picker);
    if (!picked.ok) return picked;
    collections.push(picked.value);
  }
  const [only, second] = collections;
  const place = (node: Span): Span =>
    node.source === source ? { source, start: node.start, end: node.start } : startOf(source);
  const isLine = picker === undefined && /\.(?:jsonl|ndjson)$/.test(source.path);
  if (only?.kind === 'map' && second === undefined && !isLine) {
    if (picker !== undefined || only.entries.every(({ value }) => value.kind === 'map'))
      return ok(listEntries(only, place));
    const fault = findWrappedList(only, source);
    if (fault !== undefined) return fail(fault);
    const isRecord = [keyField, valueField].some((key) => findEntry(only, key) !== undefined);
    const plainRecords = isRecord ? undefined : listEntries(only, place).plainRecords;
    return ok({ ...listItems([only], place), plainRecords });
  }
  const items = collections.flatMap((node) => (node.kind === 'list' ? node.items : [node]));
  return ok(listItems(items, place));
}

/** One document, or one for each line that is not empty. */
function readDocuments(source: Source): Result<Node[], TextFault> {
  if (source.text.trim() === '') return ok([]);
  const whole = readJson(source);
  if (whole.ok) return ok([whole.value]);
  const roots: Node[] = [];
  for (const { 0: line, index: start } of source.text.matchAll(/\S[^\r\n]*/g)) {
    const read = readJson({ ...source, text: line });
    if (!read.ok) {
      const at = start + read.error.span.start;
      const { span, message } =
        roots.length === 0 ? whole.error : { ...read.error, span: { source, start: at, end: at } };
      return fail({ span, message: `it is not valid JSON: ${message}` });
    }
    const end = start + line.length;
    const root = read.value;
    const items =
      root.kind === 'list' ? root.items.map((item) => ({ ...item, source, start, end })) : [];
    roots.push({ ...root, ...(root.kind === 'list' && { items }), source, start, end });
  }
  return ok(roots);
}

function pickCollection(root: Node, picker: Spanned<string>): Result<Node, TextFault> {
  const document = createRecord(0, root, root);
  const reader = compileReader(picker);
  const read = reader.read(root.kind === 'map' ? document : { ...document, whole: root });
  if (read.ok && (read.value.kind === 'list' || read.value.kind === 'map')) return read;
  if (!read.ok && read.error.kind === 'sensitive')
    return fail({
      span: picker.span,
      message: '`records` reads an output that is marked as sensitive',
      help: 'add an output without the secrets; a snapshot is not encrypted',
    });
  const reason =
    !read.ok && read.error.kind === 'failed'
      ? `cannot be evaluated: ${read.error.message}`
      : 'does not give a list or a map';
  return fail({
    span: picker.span,
    message: `\`records\` ${reason}`,
    help: knownNames(document.keys()),
  });
}

/** Recognizes an answer such as `{"count": 2, "results": [{…}, {…}]}`. Any other map is one record. */
function findWrappedList({ entries }: MapNode, source: Source): TextFault | undefined {
  const list = entries.find(({ value }) => value.kind === 'list' && value.items[0]?.kind === 'map');
  const nested = entries.find(({ value }) => value.kind === 'list' && value.items.length === 0);
  const wrapper = list ?? (entries.length === 1 ? nested : undefined);
  return (
    wrapper && {
      span: startOf(source),
      message: 'it is a map that contains a list, not a list of records',
      help: `add \`records: ${writeKeyPath([wrapper.key])}\` to the source`,
    }
  );
}
