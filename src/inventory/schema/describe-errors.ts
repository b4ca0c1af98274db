/**
 * Turns ajv's errors into diagnostics at the offending key or value, with advice.
 * Loads late: a valid file needs neither these words nor the schema.
 */
import type { ErrorObject } from 'ajv';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import {
  suggestName,
  nearestKeyword,
  unknownKeywordHelp,
  writeText,
} from '../../formats/yaml/advice.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';
import { describeExpected, quoteHelp } from './describe.js';
import {
  fieldsOf,
  locate,
  schemaOf,
  variantNames,
  type FileKind,
  type DataLocation,
} from './locate.js';
import { findHostKey, habitFieldHelp, habitValueHelp, iniSectionHelp } from './ansible-habits.js';
import { fitsPointer } from './inline-text.js';
import { connectionTypeHelp, misnamedField, fieldAliasHelp } from './field-aliases.js';
import { missingFieldHelp, translateValue, shorthandHelp } from './shorthands.js';

/** Fields that are allowed in a service's declaration but not in its file. */
const declarationOnly = new Set(['order', 'file', 'services', 'name', 'tags', 'hosts']);

export function describeErrors(
  root: Node,
  kind: FileKind,
  errors: readonly ErrorObject[],
): Diagnostic[] {
  const reported = new Set(errors.map(keyOfError));
  return errors.flatMap((error) => {
    const { instancePath: pointer } = error;
    return describeError(error, { ...locate(root, kind, pointer), pointer }, kind, reported) ?? [];
  });
}

/** Returns a key for an error, used to check whether a related error was also reported. */
function keyOfError({ keyword, instancePath, params }: ErrorObject): string {
  const { missingProperty, additionalProperty } = params as Readonly<Record<string, string>>;
  return errorKey(keyword, instancePath, missingProperty ?? additionalProperty ?? '');
}

function errorKey(keyword: string, pointer: string, field: string): string {
  return `${keyword} ${pointer} ${field}`;
}

/** The location of a schema error, with its JSON pointer. */
interface ErrorLocation extends DataLocation {
  readonly pointer: string;
}

function describeError(
  error: ErrorObject,
  located: ErrorLocation,
  kind: FileKind,
  reported: ReadonlySet<string>,
): Diagnostic | undefined {
  if (located.node.kind === 'unknown') return undefined;
  const params = error.params as Record<string, unknown>;
  switch (error.keyword) {
    case 'additionalProperties':
      return unknownField(located, String(params.additionalProperty), kind);
    case 'required':
      return missingField(located, String(params.missingProperty), kind, reported);
    case 'discriminator':
      return unknownVariant(located, reported);
    case 'propertyNames':
    case 'if':
      return undefined;
    case 'pattern':
      return error.propertyName === undefined
        ? wrongValue(located)
        : badName(located, error.propertyName);
    case 'type':
      return wrongType(located);
    default:
      return wrongValue(located);
  }
}

function unknownField(located: ErrorLocation, field: string, kind: FileKind): Diagnostic {
  const { pointer } = located;
  const span = entrySpan(located, field);
  if (pointer === '' && kind === 'service_file' && declarationOnly.has(field)) {
    return diagnostic('check/service-file', span, `a service file cannot have \`${field}\``, {
      help: 'define one service per file, with these top-level fields: `binaries`, `configs`, `processes`',
    });
  }
  if (pointer === '' && kind === 'service_file' && isWrapper(located, field)) {
    return diagnostic(
      'check/service-file',
      span,
      `a service file cannot wrap the definition in \`${field}\``,
      {
        help: `remove \`${field}:\` and unindent what is below it`,
      },
    );
  }
  return diagnostic(
    'schema/unknown-field',
    span,
    `unknown field \`${field}\` ${describeLocation(located, pointer)}`,
    {
      help: unknownFieldHelp(located, field, kind),
    },
  );
}

/** Describes a field's location for a message. */
function describeLocation(located: DataLocation, pointer: string): string {
  if (located.key !== undefined) return `in \`${located.name ?? ''}\``;
  return pointer === '' ? 'at the top of this file' : 'here';
}

/** Whether a key merely wraps fields that belong at the top level. */
function isWrapper({ node, schema }: DataLocation, field: string): boolean {
  const value = node.kind === 'map' ? findEntry(node, field)?.value : undefined;
  const fields = fieldsOf(schema, node);
  return value?.kind === 'map' && value.entries.some((entry) => fields.includes(entry.key));
}

function unknownFieldHelp(located: ErrorLocation, field: string, kind: FileKind): Help | undefined {
  const allowedFields = fieldsOf(located.schema, located.node);
  const fieldHelp =
    fieldAliasHelp(located, field, located.pointer) ??
    (kind === 'service_file' ? undefined : habitFieldHelp(located, field, located.pointer)) ??
    movedFieldHelp(located, field, kind) ??
    spacedHelp(field, allowedFields);
  if (fieldHelp !== undefined) return fieldHelp;
  const suggested = unknownKeywordHelp(field, allowedFields);
  if (typeof suggested === 'object' || !allowedFields.includes('vars')) return suggested;
  return [
    ...(suggested === undefined ? [] : [suggested]),
    'put it below `vars` if it is a variable',
  ].join('; ');
}

/** Help for a valid field in the wrong place. */
function movedFieldHelp(located: ErrorLocation, field: string, kind: FileKind): string | undefined {
  const { pointer } = located;
  const allowedFields = fieldsOf(located.schema, located.node);
  if (
    pointer === '' &&
    kind === 'included_file' &&
    Object.keys(schemaOf('inventory').properties ?? {}).includes(field)
  ) {
    return `move \`${field}\` into the inventory itself: an included file cannot have it`;
  }
  if (field === 'host' && /^\/(?:host_defaults|tags\/[^/]*)\/transport$/.test(pointer))
    return 'an address belongs to a single host: set it in the `transport` of that host';
  if (field === 'services' && allowedFields.includes('default_tags'))
    return "assign the service in one of the host's tags: only tags can assign services";
  if (pointer === '' && Object.hasOwn(ansibleFields, field))
    return `put it below \`ansible:\`${kind === 'inventory' ? '' : ' of the inventory itself'}`;
  const pluginHelp = pointer === '' ? pluginOptionHelp(field) : undefined;
  if (pluginHelp !== undefined) return pluginHelp;
  if (pointer === '/ansible' && Object.hasOwn(schemaOf('inventory').properties ?? {}, field))
    return `move \`${field}\` to the top of the file`;
  return undefined;
}

function pluginOptionHelp(field: string): string | undefined {
  return pluginOptions.find(([names]) => names.test(field))?.[1];
}

/** Help for `key:value` with no space after the colon. */
function spacedHelp(field: string, fields: readonly string[]): Help | undefined {
  const joined = fields.find((name) => field.startsWith(`${name}:`));
  return (
    joined &&
    writeText(`${joined}: ${field.slice(joined.length + 1)}`, {
      verb: 'put a space after the colon:',
      isCertain: true,
    })
  );
}

/** The options under `ansible:`. Ansible's own plugins take them at the top level. */
const ansibleFields = schemaOf('inventory').definitions?.ansible?.properties ?? {};

/** Options of Ansible's inventory plugins that are written differently here, or are unsupported. */
const pluginOptions: readonly (readonly [names: RegExp, help: string])[] = [
  [
    /^cache_(?:connection|plugin|prefix|timeout)$/,
    'write `cache: true` or `cache: {timeout: SECONDS}` below `ansible:`',
  ],
  [/^(?:default_value|trailing_separator)$/, 'put it into an item of `ansible.keyed_groups`'],
  [
    /^use_(?:extra_vars|vars_plugins)$/,
    'remove it; to use such variables in expressions, put those in a `constructed` file and pass it with a second `-i`',
  ],
];

/** Reports a missing field. If the field seems to be misnamed, reports only the wrong name. */
function missingField(
  located: ErrorLocation,
  field: string,
  kind: FileKind,
  reported: ReadonlySet<string>,
): Diagnostic | undefined {
  const misnamed =
    misnamedField(located, field, located.pointer) ??
    (fitsPointer('/hosts/*', located.pointer) ? findHostKey(located.node) : undefined);
  if (misnamed !== undefined)
    return reported.has(errorKey('additionalProperties', located.pointer, misnamed))
      ? undefined
      : unknownField(located, misnamed, kind);
  const suffix = located.key === undefined ? '' : ` in \`${located.name ?? ''}\``;
  return diagnostic(
    'schema/missing-field',
    located.key ?? firstOf(located.node),
    `missing field \`${field}\`${suffix}`,
    { help: missingFieldHelp(located, field, located.pointer) },
  );
}

function unknownVariant(
  located: ErrorLocation,
  reported: ReadonlySet<string>,
): Diagnostic | undefined {
  const isReported =
    reported.has(errorKey('required', located.pointer, 'type')) ||
    reported.has(errorKey('type', `${located.pointer}/type`, ''));
  if (isReported || located.node.kind !== 'map') return undefined;
  const typeEntry = located.node.entries.find((entry) => entry.key === 'type');
  if (typeEntry?.value.kind !== 'string') return undefined;
  return diagnostic(
    'schema/invalid-value',
    typeEntry.value,
    `unknown type \`${typeEntry.value.value}\``,
    {
      help:
        connectionTypeHelp(located, typeEntry.value.value) ??
        valueHelp(typeEntry.value.value, variantNames(located.schema)),
    },
  );
}

/** Suggests the likely value, or lists the allowed ones. */
function valueHelp(value: string, allowed: readonly string[]): Help | undefined {
  const equivalent = translateValue(value, allowed);
  return equivalent === undefined
    ? unknownKeywordHelp(value, allowed)
    : suggestName(value, equivalent, { isCertain: true });
}

function badName(located: ErrorLocation, name: string): Diagnostic {
  return diagnostic(
    'schema/invalid-name',
    entrySpan(located, name),
    `\`${name}\` is not a valid name`,
    {
      help:
        (located.pointer === '/tags' ? iniSectionHelp(name) : undefined) ??
        'start with a letter or digit and use only letters, digits, `-` and `_` (all ASCII)',
    },
  );
}

function wrongType(located: ErrorLocation): Diagnostic {
  if (located.name === 'proxy_jump' && located.schema.type === 'null')
    return diagnostic(
      'schema/wrong-type',
      located.node,
      'only a transport for ssh has a jump host',
      {
        help: 'write `proxy_jump: null`; if the plugin can use a proxy, set its variable for that in `options`',
      },
    );
  const subject = located.key === undefined ? '' : `\`${located.name ?? ''}\`: `;
  return diagnostic(
    'schema/wrong-type',
    valueSpan(located),
    `${subject}expected ${describeExpected(located.schema)}, got ${describeNode(located.node)}`,
    {
      help:
        habitValueHelp(located, located.pointer) ??
        shorthandHelp(located, located.pointer) ??
        quoteHelp(located),
    },
  );
}

function wrongValue(located: DataLocation): Diagnostic {
  const subject = located.key === undefined ? '' : `\`${located.name ?? ''}\`: `;
  return diagnostic(
    'schema/invalid-value',
    valueSpan(located),
    `${subject}expected ${describeExpected(located.schema, located.node.kind === 'int')}, got ${describeNode(located.node)}`,
    { help: quoteHelp(located) ?? allowedHelp(located) },
  );
}

/** Suggests an allowed value for a misspelling or another tool's term. */
function allowedHelp({ node, schema }: DataLocation): Help | undefined {
  if (node.kind !== 'string') return undefined;
  const allowed = [schema.const, ...(schema.enum ?? [])].filter(
    (value) => typeof value === 'string',
  );
  const equivalent = translateValue(node.value, allowed);
  return equivalent === undefined
    ? nearestKeyword(node.value, allowed)
    : suggestName(node.value, equivalent, { isCertain: true });
}

/** Returns the value's span, or its key's if the value is empty. */
function valueSpan({ node, key }: DataLocation): Span {
  return node.start === node.end && key !== undefined ? key : node;
}

function entrySpan({ node }: DataLocation, field: string): Span {
  return (node.kind === 'map' ? findEntry(node, field) : undefined) ?? node;
}

/** Returns the span at which to report a missing field: the map's first key. */
function firstOf(node: Node): Span {
  return (
    (node.kind === 'map' ? node.entries[0] : undefined) ?? {
      source: node.source,
      start: node.start,
      end: node.start,
    }
  );
}
