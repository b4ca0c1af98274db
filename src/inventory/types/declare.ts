/**
 * Resolves the definitions under `types`, which may refer to each other in any order. A cycle is
 * reported once, with all its names. Cyclic and invalid parts of a type become the unknown type.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Entry } from '../../formats/yaml/node.js';
import { parseType } from './parse.js';
import { noTypes, type TypeScope } from './parse-text.js';
import { isBuiltIn, unknownType, type Type } from './type.js';

/** The types of one inventory, as a scope in which type names can be looked up. */
export interface DeclaredTypes extends TypeScope {
  readonly types: ReadonlyMap<string, Type>;
}

interface DeclarationContext {
  readonly entries: ReadonlyMap<string, Entry>;
  readonly outer: TypeScope;
  readonly names: () => readonly string[];
  readonly types: Map<string, Type>;
  /** The types that are being read, outermost first. */
  readonly open: string[];
  readonly diagnostics: Diagnostic[];
}

const maxDepth = 100;
const maxSize = 10_000;

/**
 * Declares the types in `entries`. If a name is repeated, its first definition is used. `outer`
 * provides the upstream types.
 */
export function declareTypes(
  entries: readonly Entry[],
  outer: TypeScope = noTypes,
): Outcome<DeclaredTypes> {
  const first = new Map<string, Entry>();
  for (const entry of entries) if (!first.has(entry.key)) first.set(entry.key, entry);
  let names: readonly string[] | undefined;
  const context: DeclarationContext = {
    entries: first,
    outer,
    names: () => (names ??= [...first.keys(), ...outer.names()]),
    types: new Map(),
    open: [],
    diagnostics: [],
  };
  for (const name of first.keys()) find(context, name);
  const { types, diagnostics } = context;
  const value: DeclaredTypes = {
    types,
    find: (name) => types.get(name) ?? outer.find(name),
    names: context.names,
  };
  return { value, diagnostics };
}

function find(context: DeclarationContext, name: string): Type | undefined {
  const { entries, outer, types, open } = context;
  const entry = entries.get(name);
  if (entry === undefined) return outer.find(name);
  const cached = types.get(name);
  if (cached !== undefined) return cached;
  if (open.includes(name)) return reportCycle(context, name);
  if (isBuiltIn(name) || name === 'list' || name === 'map') {
    context.diagnostics.push(
      diagnostic('types/reserved-name', entry, `\`${name}\` is a built-in type`, {
        help: 'choose another name',
      }),
    );
  }
  open.push(name);
  const type =
    open.length > maxDepth
      ? tooLarge(context, entry, `nested more than ${maxDepth} levels deep`)
      : read(context, name, entry);
  open.pop();
  types.set(name, type);
  return type;
}

function read(context: DeclarationContext, name: string, entry: Entry): Type {
  const scope: TypeScope = {
    find: (typeName) => find(context, typeName),
    names: context.names,
  };
  const { value, diagnostics } = parseType(entry.value, scope);
  for (const diagnostic of diagnostics)
    context.diagnostics.push(
      diagnostic.span.start === diagnostic.span.end
        ? { ...diagnostic, span: keyOf(entry) }
        : diagnostic,
    );
  if (value.kind === 'unknown-type') return unknownType;
  const { size, depth } = measure(value);
  if (depth > maxDepth) return tooLarge(context, entry, `nested more than ${maxDepth} levels deep`);
  if (size > maxSize) return tooLarge(context, entry, `made of more than ${maxSize} types`);
  return { kind: 'named', name, shown: name, type: value, span: keyOf(entry) };
}

function keyOf({ source, start, end }: Entry): Pick<Entry, 'source' | 'start' | 'end'> {
  return { source, start, end };
}

function tooLarge({ diagnostics }: DeclarationContext, entry: Entry, problem: string): Type {
  diagnostics.push(diagnostic('types/syntax', entry, `the type \`${entry.key}\` is ${problem}`));
  return unknownType;
}

/** Reports a cycle at the definition of its first type. */
function reportCycle({ open, entries, diagnostics }: DeclarationContext, name: string): Type {
  const names = open.slice(open.indexOf(name));
  const [firstEntry] = names.flatMap((name) => entries.get(name) ?? []);
  if (firstEntry !== undefined) {
    const path = [...names, name].map((typeName) => `\`${typeName}\``).join(' → ');
    const [, ...otherEntries] = names.flatMap((name) => entries.get(name) ?? []);
    diagnostics.push(
      diagnostic(
        'types/cycle',
        firstEntry,
        names.length === 1
          ? `the type \`${name}\` contains itself`
          : `types contain each other: ${path}`,
        {
          related: otherEntries.map((entry) => ({
            span: entry,
            message: `\`${entry.key}\` is declared here`,
          })),
          help: 'replace one type in the cycle with `any`; recursive types are not supported',
        },
      ),
    );
  }
  return unknownType;
}

const measured = new WeakMap<Type, { readonly size: number; readonly depth: number }>();

/**
 * Returns the nesting depth of a type and the number of its parts, counting each use separately.
 */
function measure(type: Type): { readonly size: number; readonly depth: number } {
  let cached = measured.get(type);
  if (cached === undefined) {
    let [size, depth] = [1, 0];
    for (const inner of partsOf(type)) {
      const part = measure(inner);
      size += part.size;
      depth = Math.max(depth, part.depth);
    }
    measured.set(type, (cached = { size, depth: depth + 1 }));
  }
  return cached;
}

function partsOf(type: Type): readonly Type[] {
  switch (type.kind) {
    case 'list':
      return [type.item];
    case 'map':
      return [type.value];
    case 'object':
      return type.fields.map((field) => field.type);
    case 'union':
      return type.members;
    case 'refined':
      return [type.base];
    case 'named':
      return [type.type];
    case 'built-in':
    case 'enum':
    case 'unknown-type':
      return [];
  }
}

/** Qualifies the display names in a type with `upstream`: `VpcId` becomes `network.VpcId`. */
export function throughUpstream(type: Type, upstream: string): Type {
  const inner = (part: Type): Type => throughUpstream(part, upstream);
  switch (type.kind) {
    case 'named':
      return {
        ...type,
        shown: type.shown.includes('.') ? type.shown : `${upstream}.${type.shown}`,
        type: inner(type.type),
      };
    case 'list':
      return { ...type, item: inner(type.item) };
    case 'map':
      return { ...type, value: inner(type.value) };
    case 'object':
      return {
        ...type,
        fields: type.fields.map((field) => ({ ...field, type: inner(field.type) })),
      };
    case 'union':
      return { ...type, members: type.members.map(inner) };
    case 'refined':
      return { ...type, base: inner(type.base) };
    case 'built-in':
    case 'enum':
    case 'unknown-type':
      return type;
  }
}
