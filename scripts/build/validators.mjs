/** The precompiled validators of the inventory's schema: `src/inventory/schema/*.generated.js` and their types. */
import { readFileSync } from 'node:fs';
import { common, fromRoot, importOrExplain, writeIfChanged } from './build-files.mjs';

/** The sections of most inventories. All others have a separate validator that loads late. */
const commonSections = [
  'plugin',
  'include',
  'hosts',
  'vars',
  'defaults',
  'tags',
  'services',
  'secret_sources',
  'ansible',
];

/**
 * Compiles the schema to two self-contained modules with type declarations. Files are only written
 * if they changed.
 *
 * `inventory-validator` exports `inventory` for a whole inventory, a validator for each definition
 * whose name ends in `_file`, `topLevelFields` with the fields of each, and `lateSections`, the
 * sections that they skip.
 * `sections-validator` exports `sections`, which checks those sections.
 */
export async function buildValidators(build) {
  const { definitions = {}, ...inventory } = withoutDescriptions(
    JSON.parse(readFileSync(fromRoot('src/inventory/schema/inventory.schema.json'), 'utf8')),
  );
  for (const [name, schema] of Object.entries(definitions))
    definitions[name] = withUntypedApart(schema);
  delete inventory.$schema; // only allowed at the root of a schema
  const files = [
    'inventory',
    ...Object.keys(definitions).filter(
      (name) => name.endsWith('_file') && definitions[name].properties,
    ),
  ];
  const late = Object.keys(inventory.properties ?? {}).filter(
    (name) => !commonSections.includes(name),
  );
  const sections = {
    type: 'object',
    properties: Object.fromEntries(late.map((name) => [name, inventory.properties[name]])),
  };
  const schemas = { ...definitions, inventory, sections };
  for (const name of files) schemas[name] = withUncheckedSections(schemas[name], late);
  return Promise.all([
    buildValidator(build, schemas, { module: 'inventory-validator', names: files, late }),
    buildValidator(build, schemas, { module: 'sections-validator', names: ['sections'] }),
  ]);
}

/**
 * Strips descriptions to save space: a validator embeds the schema of every map with many fields.
 */
function withoutDescriptions(schema) {
  return JSON.parse(JSON.stringify(schema), (key, value) => {
    if (typeof value === 'object' && typeof value?.description === 'string')
      delete value.description;
    return value;
  });
}

/**
 * ajv's `discriminator` needs a `type` in every variant. If one variant has none, it is split off, and
 * judges the maps that have no field of the other variants only.
 */
function withUntypedApart(schema) {
  const { oneOf = [], discriminator, ...rest } = schema;
  const untyped = oneOf.find(({ properties }) => properties.type === undefined);
  if (untyped === undefined) return schema;
  const typed = oneOf.filter((variant) => variant !== untyped);
  const fields = new Set(typed.flatMap(({ properties }) => Object.keys(properties)));
  const typedOnly = [...fields].filter((field) => !(field in untyped.properties));
  return {
    ...rest,
    if: { type: 'object', minProperties: 1, propertyNames: { not: { enum: typedOnly } } },
    // oxlint-disable-next-line unicorn/no-thenable -- a keyword of JSON Schema
    then: untyped,
    else: { required: ['type'], properties: { type: {} }, discriminator, oneOf: typed },
  };
}

/** The schema of a file, changed to accept any value for these sections. */
function withUncheckedSections(file, sections) {
  const properties = Object.entries(file.properties ?? {}).map(([name, value]) => [
    name,
    sections.includes(name) ? true : value,
  ]);
  return { ...file, ...(file.properties && { properties: Object.fromEntries(properties) }) };
}

/**
 * Writes a module that exports a validator for each of `names`, and `late` as `lateSections`. ajv's
 * messages are omitted, because the program has its own.
 */
async function buildValidator(build, definitions, { module, names, late }) {
  const { default: Ajv } = await importOrExplain('ajv');
  const { default: standaloneCode } = await importOrExplain('ajv/dist/standalone/index.js');
  const ajv = new Ajv({
    allErrors: true,
    discriminator: true,
    strict: true,
    allowUnionTypes: true,
    messages: false,
    code: { source: true, esm: true },
  });
  ajv.addSchema({ definitions }, 'all');
  const code = gatherInPlace(
    standaloneCode(
      ajv,
      Object.fromEntries(names.map((name) => [name, `all#/definitions/${name}`])),
    ),
  );
  const fields = Object.fromEntries(
    names.map((name) => [name, Object.keys(definitions[name].properties)]),
  );
  const sections =
    late === undefined
      ? ''
      : `export const lateSections = ${JSON.stringify(late)}, topLevelFields = ${JSON.stringify(fields)};\n`;
  const { outputFiles, metafile } = await build({
    ...common(),
    stdin: { contents: code + sections, resolveDir: fromRoot(), sourcefile: `${module}.js` },
    format: 'esm',
    minify: true,
  });
  const banner =
    '// Generated from inventory.schema.json by scripts/build/build.mjs. Do not edit.\n';
  const types =
    names.map((name) => `export declare const ${name}: Validator;\n`).join('') +
    (late === undefined
      ? ''
      : `export declare const lateSections: readonly string[];\nexport declare const topLevelFields: Readonly<Record<'${names.join("' | '")}', readonly string[]>>;\n`);
  const validator =
    'export interface Validator {\n  (data: unknown): boolean;\n  errors?: ErrorObject[] | null;\n}\n';
  const target = fromRoot(`src/inventory/schema/${module}.generated`);
  writeIfChanged(`${target}.js`, banner + outputFiles[0].text);
  writeIfChanged(
    `${target}.d.ts`,
    `${banner}import type { ErrorObject } from 'ajv';\n${validator}${types}`,
  );
  return { metafile };
}

/**
 * Patches the generated code to append errors in place. ajv copies all previous errors for each
 * invalid part, which takes quadratic time for thousands of invalid hosts.
 */
function gatherInPlace(code) {
  const gathered = code.replace(
    /vErrors === null \? (\w+\.errors) : vErrors\.concat\(\1\)/g,
    'appendErrors(vErrors, $1)',
  );
  if (/\bvErrors\.concat\(/.test(gathered))
    throw new Error('the generated code of ajv has changed: cannot find where it collects errors');
  return `${gathered}
function appendErrors(errors, added) {
  if (errors === null) return added;
  for (const error of added) errors.push(error);
  return errors;
}
`;
}
