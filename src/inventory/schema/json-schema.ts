/**
 * Generates a JSON Schema (draft 7) for any editor with YAML support. Unlike the internal schema,
 * it uses only standard keywords, accepts `${…}` wherever references are allowed, and can restrict
 * names to those that one inventory defines.
 */
import { summarizeCode } from '../../base/diagnostics/catalogue.js';
import { lintCodes } from '../../base/diagnostics/lint-codes.js';
import { schemaOf, type FileKind } from './locate.js';
import { builtIns } from '../types/type.js';
import { scannedInInventory, scannedInService, type Scanned } from './reference-fields.js';

/** The names that an inventory defines. */
export interface SchemaNames {
  readonly tags: readonly string[];
  readonly services: readonly string[];
  readonly binaries: readonly string[];
  readonly configs: readonly string[];
  readonly processes: readonly string[];
  /** Includes upstream types, by their qualified names such as `network.VpcId`. */
  readonly types: readonly string[];
  /** The path of each declared variable, with a description of its type. */
  readonly variables: readonly { readonly keys: readonly string[]; readonly description: string }[];
  /** If true, `${…}` is a reference. */
  readonly hasUpstreams: boolean;
  /** False if a file could not be read, so other names may be valid too. */
  readonly complete: boolean;
}

/** A mutable schema under construction. */
type SchemaDraft = Record<string, unknown>;

type Definitions = Record<string, SchemaDraft | undefined>;

/** Returns the schema for a kind of file. Without `names`, it is not specific to any inventory. */
export function jsonSchema(kind: FileKind, names?: SchemaNames): object {
  const root = structuredClone(schemaOf('inventory')) as SchemaDraft;
  const definitions = (root.definitions ??= {}) as Definitions;
  dropDiscriminators(root);
  if (names === undefined || names.hasUpstreams) {
    allowReferences(root, scannedInInventory, definitions, new Set());
    if (definitions.service_file !== undefined)
      allowReferences(definitions.service_file, scannedInService, definitions, new Set());
  }
  offerTypes(definitions, names?.types ?? []);
  offerCodes(definitions);
  if (names !== undefined) restrict(definitions, names);
  if (kind === 'inventory') return root;
  const { $schema, title } = root;
  return {
    $schema,
    title: `${String(title)}: ${kind === 'included_file' ? 'an included file' : 'a service file'}`,
    ...definitions[kind],
    definitions,
  };
}

/**
 * Removes `discriminator`, which is not a JSON Schema keyword and fails strict validators. A
 * nullable `oneOf` becomes `anyOf`, because null matches every variant.
 */
function dropDiscriminators(draft: SchemaDraft): void {
  delete draft.discriminator;
  if (draft.oneOf !== undefined && Array.isArray(draft.type) && draft.type.includes('null')) {
    draft.anyOf = draft.oneOf;
    delete draft.oneOf;
  }
  for (const value of Object.values(draft))
    if (typeof value === 'object' && value !== null) dropDiscriminators(value as SchemaDraft);
}

/**
 * Follows a `$ref`. Returns the definition itself rather than a copy, so changes apply to all its
 * uses.
 */
function resolveRef(schema: SchemaDraft, definitions: Definitions): SchemaDraft {
  const { $ref } = schema;
  return typeof $ref === 'string'
    ? (definitions[$ref.replace('#/definitions/', '')] ?? schema)
    : schema;
}

/**
 * Allows `${…}` in every field that may hold a reference. Unconstrained string fields need no
 * change.
 */
function allowReferences(
  schema: SchemaDraft,
  scanned: Scanned,
  definitions: Definitions,
  done: Set<SchemaDraft>,
): void {
  const targetSchema = resolveRef(schema, definitions);
  if (scanned === 'deep') return;
  if (scanned === 'field') {
    if (done.has(targetSchema)) return;
    done.add(targetSchema);
    if (
      targetSchema.anyOf !== undefined ||
      ([targetSchema.type].flat().includes('string') && targetSchema.pattern === undefined)
    )
      return;
    const { description, ...rest } = targetSchema;
    for (const key of Object.keys(targetSchema)) Reflect.deleteProperty(targetSchema, key);
    Object.assign(targetSchema, description === undefined ? {} : { description }, {
      anyOf: [rest, { type: 'string', pattern: '\\$\\{' }],
    });
    return;
  }
  for (const variant of [
    targetSchema,
    ...((targetSchema.oneOf ?? targetSchema.anyOf ?? []) as SchemaDraft[]),
  ]) {
    for (const [name, property] of Object.entries((variant.properties ?? {}) as Definitions)) {
      const scannedField = scanned.get(name) ?? scanned.get('*');
      if (scannedField !== undefined && property !== undefined)
        allowReferences(property, scannedField, definitions, done);
    }
    const wildcard = scanned.get('*');
    for (const childSchema of [variant.items, variant.additionalProperties]) {
      if (wildcard !== undefined && typeof childSchema === 'object')
        allowReferences(childSchema as SchemaDraft, wildcard, definitions, done);
    }
  }
}

const constraintNames = [
  'pattern',
  'minLength',
  'maxLength',
  'minimum',
  'maximum',
  'minItems',
  'maxItems',
];

/** Suggests type names in type expressions, without restricting their shape. */
function offerTypes(definitions: Definitions, names: readonly string[]): void {
  const typeNames = [...names, ...Object.keys(builtIns), 'list<string>', 'map<string>'];
  definitions.type_expression = {
    anyOf: [
      { type: 'string', enum: typeNames },
      { type: ['string', 'null'] },
      { type: 'object', properties: { type: { $ref: '#/definitions/type_expression' } } },
    ],
  };
  const expression = { $ref: '#/definitions/type_expression' };
  const constraints = Object.fromEntries(constraintNames.map((name) => [name, {}]));
  const declaration = {
    type: 'object',
    properties: {
      type: expression,
      required: {
        description: 'Whether every host must have it, or the pattern of those that must.',
        type: ['boolean', 'string'],
      },
      description: { type: 'string' },
      enum: { type: 'array' },
      ...constraints,
    },
  };
  if (definitions.types !== undefined) definitions.types.additionalProperties = expression;
  if (definitions.variables !== undefined)
    definitions.variables.additionalProperties = {
      anyOf: [
        declaration,
        { type: 'string', enum: typeNames },
        { type: ['string', 'boolean', 'null'] },
      ],
    };
  const type = propertiesOf(definitions.export).type;
  if (type !== undefined) Object.assign(type, { anyOf: [expression] });
}

/**
 * Suggests the codes that `ansible.lint` can configure. The program itself reports unknown ones.
 */
function offerCodes(definitions: Definitions): void {
  const { lint } = propertiesOf(definitions.ansible);
  if (lint !== undefined)
    lint.properties = Object.fromEntries(
      lintCodes().map((code) => [
        code,
        { description: summarizeCode(code), enum: ['off', 'hint', 'warning', 'error', false] },
      ]),
    );
}

/**
 * Restricts fields that name a tag, service or component to the names that the inventory defines.
 */
function restrict(definitions: Definitions, names: SchemaNames): void {
  const { complete } = names;
  const nameSchema = (allowedNames: readonly string[]): SchemaDraft => {
    if (!complete)
      return allowedNames.length === 0
        ? { type: 'string' }
        : { anyOf: [{ type: 'string', enum: allowedNames }, { type: 'string' }] };
    return allowedNames.length === 0
      ? { type: 'string', not: {} }
      : { type: 'string', enum: allowedNames };
  };
  const restrictList = (
    definition: string,
    property: string,
    allowedNames: readonly string[],
  ): void => {
    const list = propertiesOf(definitions[definition])[property];
    if (list === undefined) return;
    const { description } = list;
    for (const key of Object.keys(list)) Reflect.deleteProperty(list, key);
    Object.assign(list, { description, type: ['array', 'null'], items: nameSchema(allowedNames) });
  };
  restrictList('host', 'tags', names.tags);
  restrictList('host_defaults', 'tags', names.tags);
  restrictList('tag', 'includes', names.tags);
  const triggers = [
    ...names.binaries.map((name) => `binary.${name}`),
    ...names.configs.map((name) => `config.${name}`),
  ];
  restrictList('process', 'restart_on', triggers);
  restrictList('process', 'reload_on', triggers);
  restrictList('process', 'after', names.processes);
  const assigned = propertiesOf(definitions.tag).services;
  if (assigned !== undefined) {
    assigned.properties = Object.fromEntries(
      names.services.map((name) => [name, { $ref: '#/definitions/assignment' }]),
    );
    if (complete) assigned.additionalProperties = false;
  }
  describeVariables(definitions, names.variables);
}

/** Suggests the declared variables in every `vars` map. */
function describeVariables(definitions: Definitions, variables: SchemaNames['variables']): void {
  const { vars } = definitions;
  if (vars === undefined || variables.length === 0) return;
  for (const { keys, description } of variables) {
    let schema: SchemaDraft = vars;
    for (const key of keys) {
      const properties = (schema.properties ??= Object.create(null)) as Definitions;
      schema = properties[key] ??= {};
    }
    schema.description ??= description;
  }
}

function propertiesOf(definition: SchemaDraft | undefined): Definitions {
  return (definition?.properties ?? {}) as Definitions;
}
