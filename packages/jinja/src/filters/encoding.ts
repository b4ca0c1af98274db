/** Filters that encode and decode values: JSON, base64, digests and UUIDs. */
import {
  namedOr,
  refusalOf,
  literalString,
  type BoundArguments,
  type Definition,
  type Definitions,
  type StaticCall,
} from '../bind.js';
import { truthy } from '../compare.js';
import { fail } from '../error.js';
import { digest } from '../hash.js';
import { dumpJson, parseJson, type DumpOptions } from '../json.js';
import { str } from '../repr.js';
import { items, type Run } from '../run.js';
import { isInt, typeName, type Value } from '../values.js';
import { expectedType } from '../problems.js';

const jsonOptions: readonly string[] = ['indent', 'sort_keys', 'separators', 'ensure_ascii'];

function jsonRefusal(names: ReadonlySet<string>): string | undefined {
  const unsupported = [...names].find((name) => !jsonOptions.includes(name));
  return (
    unsupported &&
    `the JSON option \`${unsupported}\` is not supported; expected one of ${jsonOptions.map((name) => `\`${name}\``).join(', ')}`
  );
}

/** Returns an error message if the call passes an unsupported encoding as a literal. */
function encodingRefusal(call: StaticCall): string | undefined {
  const encoding = literalString(call, 'encoding');
  return encoding === undefined
    ? undefined
    : refusalOf(() => decodeBytes(Buffer.from(''), encoding));
}

function jsonSettings(
  run: Run,
  args: BoundArguments,
  preset: { indent: string | undefined; sortKeys: boolean },
): DumpOptions {
  for (const key of args.named.keys()) {
    const refusal = jsonRefusal(new Set([key]));
    if (refusal !== undefined) fail('unsupported', refusal);
  }
  const indent = args.named.get('indent');
  const separators = namedOr(args, 'separators', null);
  const pair = separators === null ? undefined : items(run, separators);
  if (
    pair !== undefined &&
    (pair.length !== 2 || pair.some((separator) => typeof separator !== 'string'))
  )
    fail('type', '`separators` must be two strings');
  const [comma = ', ', colon = ': '] = (pair ?? []).map(String);
  return {
    indent: indent === undefined ? preset.indent : indentText(indent),
    sortKeys: truthy(namedOr(args, 'sort_keys', preset.sortKeys)),
    ascii: truthy(namedOr(args, 'ensure_ascii', true)),
    separators: pair === undefined ? undefined : [comma, colon],
  };
}

function indentText(value: Value): string | undefined {
  if (value === null) return undefined;
  if (typeof value === 'string') return value;
  return isInt(value)
    ? ' '.repeat(Math.max(0, Math.min(100, Number(value))))
    : fail('type', '`indent` must be an int or a str');
}

function toJson(run: Run, value: Value, args: BoundArguments): Value {
  return dumpJson(run, value, jsonSettings(run, args, { indent: undefined, sortKeys: false }));
}

function toNiceJson(run: Run, value: Value, args: BoundArguments): Value {
  const indent = args.passed('indent');
  const sortKeys = args.or('sort_keys', true);
  const settings = jsonSettings(run, args, {
    indent: indent === undefined ? '    ' : indentText(indent),
    sortKeys: truthy(sortKeys),
  });
  return dumpJson(run, value, { ...settings, separators: [',', ': '] });
}

function fromJson(run: Run, value: Value): Value {
  return typeof value === 'string'
    ? parseJson(run, value)
    : fail('type', `the JSON object must be str, bytes or bytearray, not ${typeName(value)}`, {
        problem: expectedType('a string', value),
      });
}

function bytes(text: string, encoding: string): Uint8Array {
  const name = encoding.toLowerCase().replace(/[-_]/g, '');
  if (name === 'utf8') return Buffer.from(text, 'utf8');
  if (name === 'utf16le') return Buffer.from(text, 'utf16le');
  if (name === 'ascii' || name === 'latin1' || name === 'iso88591') {
    const maxCode = name === 'ascii' ? 0x7f : 0xff;
    if (Array.from(text).some((char) => (char.codePointAt(0) ?? 0) > maxCode))
      return fail('value', `the text cannot be encoded as ${encoding}`);
    return Buffer.from(text, 'latin1');
  }
  return fail('unsupported', `the encoding \`${encoding}\` is not supported`);
}

function base64Encode(run: Run, value: Value, args: BoundArguments): Value {
  const encoded = Buffer.from(bytes(str(run, value), args.text('encoding', 'utf-8'))).toString(
    'base64',
  );
  return args.flag('urlsafe') ? encoded.replaceAll('+', '-').replaceAll('/', '_') : encoded;
}

/** Like Python, ignores characters that are not in the alphabet, and requires the padding. */
function base64Decode(run: Run, value: Value, args: BoundArguments): Value {
  const encoded = str(run, value);
  const standard = args.flag('urlsafe')
    ? encoded.replaceAll('-', '+').replaceAll('_', '/')
    : encoded;
  const alphabet = standard.replace(/[^A-Za-z0-9+/=]/g, '');
  const data = alphabet.replace(/(?<!=)=+$/, '');
  if (data.includes('='))
    return fail('unsupported', 'base64 text with padding in the middle is not supported');
  const rest = data.length % 4;
  if (rest === 1)
    return fail(
      'value',
      'Invalid base64-encoded string: the number of data characters cannot be 1 more than a multiple of 4',
    );
  if (rest > 0 && alphabet.length - data.length < 4 - rest)
    return fail('value', 'Incorrect padding', { problem: 'the text is not Base64' });
  return decodeBytes(Buffer.from(data, 'base64'), args.text('encoding', 'utf-8'));
}

function decodeBytes(data: Buffer, encoding: string): string {
  const name = encoding.toLowerCase().replace(/[-_]/g, '');
  if (name === 'latin1' || name === 'iso88591') return data.toString('latin1');
  if (name === 'utf16le') return data.toString('utf16le');
  if (name !== 'utf8' && name !== 'ascii')
    return fail('unsupported', `the encoding \`${encoding}\` is not supported`);
  const text = data.toString('utf8');
  return text.includes('\ufffd') ? fail('unsupported', 'the decoded bytes are not text') : text;
}

function digestFilter(algorithm: string): Definition {
  return {
    signature: '',
    description: `the ${algorithm} digest`,
    run: (run, value) => digest(algorithm, str(run, value)) ?? '',
  };
}

function hash(run: Run, value: Value, args: BoundArguments): Value {
  const algorithm = args.text('hashtype', 'sha1');
  return (
    digest(algorithm, str(run, value)) ??
    fail('value', `unsupported hash type \`${algorithm}\``, { problem: 'there is no such hash' })
  );
}

const ansibleNamespace = '361E6D51-FAEC-444A-9079-341386DA8E2E';

function toUuid(run: Run, value: Value, args: BoundArguments): Value {
  const namespace = args.asText('namespace', ansibleNamespace);
  const hex = namespace.replace(/^(?:urn:)?(?:uuid:)?/, '').replace(/[-{}]/g, '');
  if (!/^[0-9a-fA-F]{32}$/.test(hex))
    return fail(
      'value',
      `Invalid value '${namespace}' for 'namespace': badly formed hexadecimal UUID string`,
    );
  const data = Buffer.concat([Buffer.from(hex, 'hex'), Buffer.from(str(run, value), 'utf8')]);
  const sha = digest('sha1', data) ?? '';
  const variant = ((parseInt(sha.slice(16, 18), 16) & 0x3f) | 0x80).toString(16);
  return `${sha.slice(0, 8)}-${sha.slice(8, 12)}-5${sha.slice(13, 16)}-${variant}${sha.slice(18, 20)}-${sha.slice(20, 32)}`;
}

export const encodingFilters: Definitions = {
  to_json: {
    signature: '**',
    description: 'as JSON',
    refusedCall: ({ names }) => jsonRefusal(names),
    run: toJson,
  },
  to_nice_json: {
    signature: 'indent? sort_keys? **',
    description: 'as indented JSON',
    refusedCall: ({ names }) => jsonRefusal(names),
    run: toNiceJson,
  },
  from_json: { signature: '', description: 'the value parsed from a JSON string', run: fromJson },
  b64encode: {
    signature: 'encoding? urlsafe?',
    description: 'as base64',
    refusedCall: encodingRefusal,
    run: base64Encode,
  },
  b64decode: {
    signature: 'encoding? urlsafe?',
    description: 'the text decoded from base64',
    refusedCall: encodingRefusal,
    run: base64Decode,
  },
  hash: { signature: 'hashtype?', description: 'a hash digest', run: hash },
  md5: digestFilter('md5'),
  sha1: digestFilter('sha1'),
  checksum: digestFilter('sha1'),
  to_uuid: { signature: 'namespace?', description: 'a UUID derived from the text', run: toUuid },
};
