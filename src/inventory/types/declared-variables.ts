/**
 * Parses the `variables` section, which declares types for paths of merged variables. Never fails:
 * an invalid path is reported and omitted, and a path that contradicts another declaration is
 * reported.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { anyOf, nearestKeyword, writeName } from '../../formats/yaml/advice.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import { findEntry, type Entry, type MapNode, type StringNode } from '../../formats/yaml/node.js';
import { pushAll } from '../../base/data/arrays.js';
import { parsePath, pathText } from '../../base/text/path-text.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { constraintEntry } from './constraints.js';
import { narrow } from './narrow.js';
import { isRefinement, parseDeclaredType, parseType } from './parse.js';
import { parseTypeText, type TypeScope } from './parse-text.js';
import { builtIn, typeText, type Type } from './type.js';

/** A declared path. */
export interface DeclaredVariable {
  /** The keys of the path, the variable itself first. */
  readonly keys: readonly [string, ...string[]];
  /** The path, formatted for messages. */
  readonly name: string;
  readonly type: Type;
  /** True if every host must have it, or the pattern of those that must. */
  readonly required: boolean | StringNode;
  /** The key that declares it. */
  readonly span: Span;
}

/** The parsed `variables` section. */
export interface DeclaredVariables {
  readonly variables: readonly DeclaredVariable[];
  /** The span of `"*": false`, which forbids undeclared variables. */
  readonly closedBy: Span | undefined;
}

/** The keys of a declaration that are not part of its type. */
const extraKeys = ['required'];

/** Parses the declarations in source order. If a path is declared twice, the first counts. */
export function parseVariables(
  entries: readonly Entry[],
  scope: TypeScope,
): Outcome<DeclaredVariables> {
  const diagnostics: Diagnostic[] = [];
  const variables = new Map<string, DeclaredVariable>();
  let closedBy: Span | undefined;
  for (const entry of entries) {
    if (entry.key === '*') {
      if (entry.value.kind === 'bool')
        closedBy = entry.value.value ? closedBy : (closedBy ?? entry);
      else
        diagnostics.push(
          diagnostic(
            'types/declaration',
            entry.value,
            `\`*\`: expected true or false, got ${describeNode(entry.value)}`,
            { help: 'write `"*": false` to forbid undeclared variables' },
          ),
        );
      continue;
    }
    const variable = parseVariable(entry, scope, diagnostics);
    if (variable === undefined) continue;
    const before = variables.get(variable.name);
    if (before === undefined) variables.set(variable.name, variable);
    else
      diagnostics.push(
        diagnostic(
          'check/duplicate-definition',
          entry,
          `the variable \`${variable.name}\` is declared twice`,
          { related: [{ span: before.span, message: 'first declared here' }] },
        ),
      );
  }
  for (const variable of variables.values()) pushAll(diagnostics, excludedBy(variable, variables));
  return { value: { variables: [...variables.values()], closedBy }, diagnostics };
}

/** Suggests how to write an invalid path. */
function pathHelp(key: string): string {
  return /\s/.test(key)
    ? `for a name with spaces, write \`${pathText([key])}\` and put the whole key in single quotes`
    : 'join keys with dots, and write keys that contain dots or spaces as `a["b.c"]`';
}

function parseVariable(
  entry: Entry,
  scope: TypeScope,
  diagnostics: Diagnostic[],
): DeclaredVariable | undefined {
  const keys = parsePath(entry.key);
  const [first, ...rest] = keys ?? [];
  if (first === undefined || (first === 'vars' && rest.length > 0)) {
    const help =
      first === 'vars'
        ? anyOf(`omit \`vars.\`: write \`${pathText(rest)}\``, writeName(entry.key, pathText(rest)))
        : pathHelp(entry.key);
    diagnostics.push(
      diagnostic('types/declaration', entry, `\`${entry.key}\` is not a variable path`, { help }),
    );
    return undefined;
  }
  const { value } = entry;
  const { value: type, diagnostics: typeDiagnostics } =
    value.kind === 'map' ? typeOf(value, entry, scope) : parseType(value, scope);
  for (const typeDiagnostic of typeDiagnostics)
    diagnostics.push(
      typeDiagnostic.span.start === typeDiagnostic.span.end
        ? { ...typeDiagnostic, span: spanOf(entry) }
        : typeDiagnostic,
    );
  return {
    keys: [first, ...rest],
    name: pathText([first, ...rest]),
    type,
    required: value.kind === 'map' && readRequired(value, scope, diagnostics),
    span: spanOf(entry),
  };
}

/**
 * Parses a declaration written as a map. With `type` or `enum`, the map is a refinement. With only
 * `required` or `description`, it allows any value. Any other map is an object type.
 */
function typeOf(map: MapNode, entry: Entry, scope: TypeScope): Outcome<Type> {
  if (isRefinement(map) || lacksType(map, scope)) return parseDeclaredType(map, scope, extraKeys);
  if (!map.entries.some(isAboutType)) return parseType(map, scope);
  const stray = map.entries.find((entry) => !isAboutType(entry));
  const near = stray === undefined ? undefined : nearestKeyword(stray.key, ['type', 'enum']);
  return {
    value: builtIn('any'),
    diagnostics: [
      diagnostic(
        'types/declaration',
        near === undefined ? entry : (stray ?? entry),
        `missing \`type\` in the declaration of \`${entry.key}\``,
        {
          help: near ?? 'add `type: …`; the fields of an object type go below it',
        },
      ),
    ],
  };
}

/**
 * Whether an entry cannot be a field because its value is not a type: `required: true`,
 * `minimum: 1`.
 */
function isAboutType({ key, value }: Entry): boolean {
  return (
    (extraKeys.includes(key) || constraintEntry(key) !== undefined) &&
    (value.kind === 'bool' || value.kind === 'int' || value.kind === 'float')
  );
}

function lacksType({ entries }: MapNode, scope: TypeScope): boolean {
  return entries.every(
    (entry) =>
      (entry.key === 'required' && entry.value.kind === 'bool') ||
      (['description', 'required'].includes(entry.key) &&
        entry.value.kind === 'string' &&
        parseTypeText(entry.value.value, scope).faults.length > 0),
  );
}

function readRequired(
  map: MapNode,
  scope: TypeScope,
  diagnostics: Diagnostic[],
): DeclaredVariable['required'] {
  const value = findEntry(map, 'required')?.value;
  if (value?.kind === 'bool') return value.value;
  if (value === undefined || !(isRefinement(map) || lacksType(map, scope))) return false;
  if (value.kind === 'string') return value;
  diagnostics.push(
    diagnostic(
      'types/declaration',
      value,
      `\`required\`: expected true, false or a host pattern, got ${describeNode(value)}`,
    ),
  );
  return false;
}

/** Reports a path that does not exist in the type of its nearest declared ancestor. */
function excludedBy(
  { keys, span, name }: DeclaredVariable,
  variables: ReadonlyMap<string, DeclaredVariable>,
): Diagnostic[] {
  for (let length = keys.length - 1; length > 0; length--) {
    const ancestor = variables.get(pathText(keys.slice(0, length)));
    if (ancestor === undefined) continue;
    let { type } = ancestor;
    for (const key of keys.slice(length)) {
      const narrowed = narrow(type, { kind: 'key', name: key });
      if (!narrowed.ok) {
        return [
          diagnostic(
            'types/declaration',
            span,
            `\`${name}\` cannot be set: \`${ancestor.name}\` is of type \`${typeText(ancestor.type)}\``,
            {
              related: [{ span: ancestor.span, message: `\`${ancestor.name}\` is declared here` }],
              help: narrowed.error.help,
            },
          ),
        ];
      }
      type = narrowed.value;
    }
    return [];
  }
  return [];
}
