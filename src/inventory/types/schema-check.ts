/**
 * Validates values with ajv. Each type is compiled to a JSON Schema once, and each error is mapped
 * back to its node and type. ajv checks structure, strings and counts. Keywords that need exact
 * numbers (`1.0` is not an integer, and integers can have any size) are replaced by versions that
 * inspect the nodes. Values that are not known yet pass; see `isOpen`.
 * Loads late: only inventories with declared types or exports need ajv.
 */
import { Ajv, type ErrorObject, type ValidateFunction } from 'ajv';
import type { ListNode, MapNode, Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { isMultiple } from './constraints.js';
import { isAmong, numberOf, repeatedItem } from './exact-values.js';
import { formats } from './formats.js';
import { compilePattern } from './pattern/pattern.js';
import { schemaWith, type JsonSchema } from './schema.js';
import { takesText } from './takes-text.js';
import type { Literal, Type } from './type.js';

/** The location of a type declaration, and its description in messages. */
export interface DeclarationSite {
  readonly label: string;
  readonly span: Span;
}

/** One validation error. */
export interface SchemaFault {
  /** The innermost value that the error concerns. */
  readonly node: Node;
  /** The key of that value, if it is in a map. */
  readonly key: Span | undefined;
  /** Keys and indexes from the checked value down to it. */
  readonly steps: readonly (string | number)[];
  /** The type that it should have. */
  readonly type: Type;
  /** The nearest declaration around that type. */
  readonly declared: DeclarationSite | undefined;
  /** The JSON Schema keyword that failed; `params` has ajv's details. */
  readonly keyword: string;
  readonly params: Readonly<Record<string, unknown>>;
}

type CheckedData =
  | string
  | number
  | boolean
  | symbol
  | null
  | CheckedData[]
  | { [key: string]: CheckedData };
type DataCollection = Extract<CheckedData, object>;

/** The signature of `fits`. It is passed in because `fits.ts` imports this module. */
export type Fits = (from: Type, to: Type) => boolean;

/** Lets custom keywords map the plain data back to nodes. */
interface CheckContext {
  readonly root: Node;
  readonly children: ReadonlyMap<DataCollection, Children>;
  readonly fits: Fits;
}

type Children = { readonly list: ListNode } | { readonly map: ReadonlyMap<string, Child> };
interface Child {
  readonly value: Node;
  readonly key: Span | undefined;
}

interface Compiled {
  readonly validate: ValidateFunction;
  readonly typeOf: ReadonlyMap<
    unknown,
    { readonly type: Type; readonly declared: DeclarationSite | undefined }
  >;
}

/** The placeholder for an unknown value in the plain data. */
const notKnown = Symbol('not known');

const compiled = new WeakMap<Type, Compiled>();

/** Whether a literal is a value of `type`. */
export function passes(literal: Literal, type: Type): boolean {
  const node = { ...literal, source: nowhere, start: 0, end: 0 };
  return findFaults(node, type, () => false).length === 0;
}

const nowhere = { path: '', name: '', text: '' };

/**
 * Returns every way in which `node` does not match `type`. A failed union counts as one error.
 * `fits` checks the types of values that are not known yet.
 */
export function findFaults(node: Node, type: Type, fits: Fits): SchemaFault[] {
  const { validate, typeOf } = compile(type);
  const children = new Map<DataCollection, Children>();
  const data = toPlain(node, children);
  const context: CheckContext = { root: node, children, fits };
  if (validate.call(context, data)) return [];
  const faults: SchemaFault[] = [];
  for (const error of validate.errors ?? []) {
    if (error.keyword === 'if' || /\/anyOf\/\d+\//.test(error.schemaPath)) continue;
    const expected = typeOf.get(error.parentSchema);
    if (expected !== undefined)
      faults.push({
        ...locateError(context, data, error),
        ...expected,
        keyword: error.keyword,
        params: error.params,
      });
  }
  return faults;
}

/**
 * Whether a value is accepted without checking its content: a template, which Ansible evaluates
 * later; an unset value; or an unknown value, whose type is checked separately. A vault value
 * decrypts to a string, so it is accepted if the type allows strings.
 */
function isOpen(node: Node, type: Type): boolean {
  switch (node.kind) {
    case 'string':
      return holdsTemplate(node.value);
    case 'vault':
      return takesText(type);
    case 'unset':
    case 'unknown':
      return true;
    default:
      return false;
  }
}

function compile(type: Type): Compiled {
  return memo(compiled, type, () => {
    const typeOf = new Map<unknown, { type: Type; declared: DeclarationSite | undefined }>();
    return { validate: validator().compile(buildSchema(type, undefined, typeOf)), typeOf };
  });
}

/** Builds the schema for ajv. At each level, values for which `isOpen` holds skip the checks. */
function buildSchema(
  type: Type,
  declared: DeclarationSite | undefined,
  typeOf: Map<unknown, { type: Type; declared: DeclarationSite | undefined }>,
): JsonSchema {
  const declaration =
    type.kind === 'named' && type.span !== undefined
      ? { label: `\`${type.shown}\``, span: type.span }
      : declared;
  const schema = schemaWith(
    type,
    (inner, field) =>
      buildSchema(
        inner,
        field?.span === undefined
          ? declaration
          : { label: `the field \`${field.name}\``, span: field.span },
        typeOf,
      ),
    { number: (value) => value, literal: (value) => value },
  );
  if (Object.keys(schema).length === 0) return schema;
  const guardedSchema = { mayHold: type, if: { isKnown: type }, then: schema };
  for (const jsonSchema of [schema, guardedSchema])
    typeOf.set(jsonSchema, { type, declared: declaration });
  return guardedSchema;
}

/**
 * An ajv instance retains everything it compiles, so it is replaced after this many types to bound
 * memory in the language server.
 */
const maxCompiled = 500;
let ajv: Ajv | undefined;
let count = 0;

/** The engine for `pattern`. ajv requires `code`, but uses it only for standalone validators. */
const patternEngine = Object.assign((text: string) => compilePattern(text), {
  code: 'compilePattern',
});

function validator(): Ajv {
  if (++count % maxCompiled === 0) ajv = undefined;
  return (ajv ??= makeValidator());
}

function makeValidator(): Ajv {
  const instance = new Ajv({
    allErrors: true,
    verbose: true,
    strict: false,
    meta: false,
    validateSchema: false,
    addUsedSchema: false,
    passContext: true,
    code: { optimize: false, regExp: patternEngine },
    ownProperties: true,
    logger: false,
    messages: false,
  });
  for (const [name, { accepts }] of formats)
    instance.addFormat(name, { type: 'string', validate: accepts });
  addExactKeywords(instance);
  return instance;
}

type Exact = number | bigint;

/** Where a value is in the data that ajv sees. */
interface ErrorLocation {
  readonly parentData: unknown;
  readonly parentDataProperty: unknown;
}

/** Registers the keywords that inspect nodes instead of plain data. */
function addExactKeywords(instance: Ajv): void {
  const exact = (
    keyword: string,
    type: 'number' | 'array' | undefined,
    accepts: (argument: never, node: Node, fits: Fits) => boolean,
  ): void => {
    instance.removeKeyword(keyword);
    instance.addKeyword({
      keyword,
      ...(type === undefined ? {} : { type }),
      validate(
        this: CheckContext,
        argument: unknown,
        ...[, , dataLocation]: [unknown, unknown, ErrorLocation?]
      ) {
        const node =
          dataLocation === undefined
            ? this.root
            : nodeAt(this, dataLocation.parentData, dataLocation.parentDataProperty);
        return accepts(argument as never, node, this.fits);
      },
    });
  };
  exact('isKnown', undefined, (type: Type, node) => !isOpen(node, type));
  exact(
    'mayHold',
    undefined,
    (type: Type, node, fits) =>
      node.kind !== 'unknown' ||
      node.isFailed ||
      (node.isText ? takesText(type) : fits(node.type as Type, type)),
  );
  exact('enum', undefined, (values: readonly Literal[], node) => isAmong(node, values));
  exact('minimum', 'number', (limit: Exact, node) => numberOf(node) >= limit);
  exact('maximum', 'number', (limit: Exact, node) => numberOf(node) <= limit);
  exact('exclusiveMinimum', 'number', (limit: Exact, node) => numberOf(node) > limit);
  exact('exclusiveMaximum', 'number', (limit: Exact, node) => numberOf(node) < limit);
  exact('multipleOf', 'number', (step: Exact, node) => isMultiple(numberOf(node), step));
  exact(
    'uniqueItems',
    'array',
    (isRequired: boolean, node) =>
      !isRequired || node.kind !== 'list' || repeatedItem(node) === undefined,
  );
}

function nodeAt({ root, children }: CheckContext, parent: unknown, key: unknown): Node {
  const members = children.get(parent as DataCollection);
  if (members === undefined) return root;
  return (
    ('list' in members ? members.list.items[Number(key)] : members.map.get(String(key))?.value) ??
    root
  );
}

/** Finds the node that an ajv error refers to, with its key and path. */
function locateError(
  { root, children }: CheckContext,
  data: CheckedData,
  { instancePath }: ErrorObject,
): Pick<SchemaFault, 'node' | 'key' | 'steps'> {
  let node = root;
  let key: Span | undefined;
  let currentData: CheckedData | undefined = data;
  const steps: (string | number)[] = [];
  for (const escaped of instancePath.split('/').slice(1)) {
    const step = escaped.replaceAll('~1', '/').replaceAll('~0', '~');
    const members = children.get(currentData as DataCollection);
    if (members === undefined) break;
    const child: Child | undefined =
      'list' in members
        ? { value: members.list.items[Number(step)] ?? root, key: undefined }
        : members.map.get(step);
    steps.push('list' in members ? Number(step) : step);
    currentData = (currentData as Readonly<Record<string, CheckedData>>)[step];
    if (child !== undefined) ({ value: node, key } = child);
  }
  return { node, key, steps };
}

/**
 * Converts a node to plain data. Numbers become 1 or 0.5, since their values are checked on the
 * nodes.
 */
function toPlain(node: Node, children: Map<DataCollection, Children>): CheckedData {
  switch (node.kind) {
    case 'string':
    case 'unsafe':
    case 'vault':
    case 'bool':
      return node.value;
    case 'int':
      return 1;
    case 'float':
      return 0.5;
    case 'null':
    case 'unset':
      return null;
    case 'unknown':
      return notKnown;
    case 'list': {
      const items = node.items.map((item) => toPlain(item, children));
      children.set(items, { list: node });
      return items;
    }
    case 'map':
      return mapToPlain(node, children);
  }
}

function mapToPlain({ entries }: MapNode, children: Map<DataCollection, Children>): CheckedData {
  const plain: Record<string, CheckedData> = {};
  const map = new Map<string, Child>();
  for (const entry of entries) {
    map.set(entry.key, { value: entry.value, key: entry });
    const data = toPlain(entry.value, children);
    if (entry.key === '__proto__')
      Object.defineProperty(plain, entry.key, { value: data, enumerable: true });
    else plain[entry.key] = data;
  }
  children.set(plain, { map });
  return plain;
}
